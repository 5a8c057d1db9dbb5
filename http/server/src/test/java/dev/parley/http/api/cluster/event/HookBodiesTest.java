package dev.parley.http.api.cluster.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.event.Event;
import dev.parley.http.message.JsonReader;
import dev.parley.store.command.HookFormat;
import dev.parley.store.data.Bytes;
import dev.parley.store.view.ClusterEvents;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

final class HookBodiesTest {
    private static final List<String> PIECES = List.of(
            "<!channel>",
            "<users/all>",
            "<@U1>",
            "<at>ann</at>",
            "@everyone",
            "[a](b)",
            "https://a",
            "example.org",
            "10.0.0.1",
            "*",
            "_",
            "__",
            "~",
            "`",
            "||",
            "\\",
            "&lt;",
            "# ",
            "- ",
            "> ",
            "1. ",
            "$",
            ":100:",
            ":fire:",
            "{{DATE(",
            "\n",
            "\u202e",
            " ",
            "a",
            "7",
            "\"",
            "😀");

    /** What at least one of the chats turns into a mention, a link or formatting. */
    private static final Pattern ACTIVE =
            Pattern.compile("[<>@\\[\\]*`~|\\\\&\\n\\u202e]|://|example\\.org|10\\.0\\.0\\.1"
                    + "|\\b_|_\\b|__|^\\s|^[#+-]|^\\d+[.)]|\\$.*\\$|:(100|fire):(?!\\d)|\\{\\{");

    private static Event event(String name, Map<String, String> fields) {
        List<ClusterEvents.Field> data = fields.entrySet().stream()
                .map(field -> new ClusterEvents.Field(field.getKey(), field.getValue()))
                .toList();
        return Event.of(new ClusterEvents.ClusterEvent(1, 1, name, "", 0, 1, 7, "", data));
    }

    private static String body(HookFormat format, String address, Event event) {
        return HookBodies.of(format, event, ConsoleLink.of(address, event)).utf8();
    }

    @Test
    void eachChatGetsTheFieldsThatItDocuments() {
        Event event = event("review_opened", Map.of("review", "7", "paths", "a/prod/max_size"));
        Map<HookFormat, String> expected = Map.of(
                HookFormat.SLACK, "{'text':'TEXT\\n<ESCAPED|Open review 7>','unfurl_links':false}",
                HookFormat.MATTERMOST, "{'text':'TEXT\\n<URL|Open review 7>','unfurl_links':false}",
                HookFormat.GOOGLE_CHAT, "{'text':'TEXT\\n<URL|Open review 7>'}",
                HookFormat.DISCORD,
                        "{'content':'TEXT\\n[Open review 7](URL)','allowed_mentions':{'parse':[]},'flags':4}",
                HookFormat.TEAMS,
                        "{'type':'message','attachments':[{'contentType':'application/vnd.microsoft.card.adaptive',"
                                + "'content':{'$schema':'http://adaptivecards.io/schemas/adaptive-card.json',"
                                + "'type':'AdaptiveCard','version':'1.2',"
                                + "'body':[{'type':'TextBlock','text':'TEXT','wrap':true}],"
                                + "'actions':[{'type':'Action.OpenUrl','title':'Open review 7','url':'URL'}]}}]}");
        expected.forEach((format, json) -> assertEquals(
                JsonReader.stored(Bytes.utf8(json.replace('\'', '"')
                        .replace("TEXT", "Review 7 of a/prod/max_size is waiting for approval.")
                        .replace("ESCAPED", "https://parley.example/console/config?view=reviews&amp;review=7")
                        .replace("URL", "https://parley.example/console/config?view=reviews&review=7"))),
                JsonReader.stored(Bytes.utf8(body(format, "https://parley.example/console/", event)))));
    }

    @ParameterizedTest
    @EnumSource(HookFormat.class)
    void onlyAProgramGetsAReasonThatAProgramWrote(HookFormat format) {
        for (Event event : List.of(
                event("rollout_stopped", Map.of("rollout", "6", "reason", "web-1 rejected it: hunter2")),
                event("process_failed", Map.of("name", "sync", "reason", "hunter2")))) {
            assertEquals(
                    format == HookFormat.JSON, body(format, "http://n1", event).contains("hunter2"));
        }
    }

    @ParameterizedTest
    @EnumSource(value = HookFormat.class, names = "JSON", mode = EnumSource.Mode.EXCLUDE)
    @Tag("slow")
    void usersTextStaysTextAndFitsTheChat(HookFormat format) {
        String address = "https://" + "h".repeat(253) + ":65535/" + "p".repeat(200);
        assertTrue(ConsoleLink.isAddress(address));
        Random random = new Random(65);
        for (int round = 0; round < 1_000; round++) {
            boolean isLong = round % 20 == 0;
            String text = random.ints(isLong ? 400 : 1 + random.nextInt(6), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining());
            Event event = event(
                    "review_rejected",
                    Map.of(
                            "review",
                            "" + Long.MAX_VALUE,
                            "user",
                            text,
                            "paths",
                            text,
                            "comment",
                            text,
                            "reason",
                            text));
            Bytes body = Bytes.utf8(body(format, address, event));
            JsonNode json = JsonReader.stored(body);
            String message = json.findPath(format == HookFormat.DISCORD ? "content" : "text")
                    .asString();
            assertTrue(message.length() <= 2_000 && body.size() < 28_000, message);
            String sentence = format == HookFormat.TEAMS ? message : message.substring(0, message.lastIndexOf('\n'));
            assertFalse(ACTIVE.matcher(sentence).find(), sentence);
            String readable = Normalizer.normalize(sentence, Normalizer.Form.NFKC);
            assertTrue(isLong || readable.contains(text.replaceAll("[\n\u202e]+", " ")), sentence);
        }
    }
}
