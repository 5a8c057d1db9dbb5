package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.message.JsonReader;
import dev.parley.http.message.Percent;
import dev.parley.http.server.HttpReply;
import dev.parley.store.data.Bytes;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** How the warnings of a change reach its author, and what they reveal. {@code EffectCheckTest} has the rules. */
final class WarningsTest {
    private static final String ELEMENT = "{'changes':[{'path':'shop/prod/hosts[0]','value':'x'}]}";

    private final EnforcedServer server = new EnforcedServer();

    @BeforeEach
    void fill() {
        set("shop/_base/hosts", "['alpha','beta']");
        set("shop/prod/pool", "20");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpReply send(String method, String target, String json, String... headers) {
        return server.server().send(method, "/v1/" + target, json.replace('\'', '"'), headers);
    }

    private JsonNode post(String route, String json, String... headers) {
        HttpReply reply = send("POST", route, json, headers);
        assertEquals(2, reply.status() / 100, reply::body);
        return reply.json();
    }

    private JsonNode set(String path, String json, String... headers) {
        HttpReply reply = send(
                "PUT",
                "config/" + Percent.encode(path),
                json,
                headers.length > 0 ? headers : new String[] {server.root()});
        assertEquals(2, reply.status() / 100, reply::body);
        return reply.json();
    }

    private static List<String> types(JsonNode response) {
        return response.path("warnings").findValuesAsString("type");
    }

    @Test
    void aUserWhoMayOnlyWriteLearnsOnlyWhatFollowsFromThePath() {
        String writer = server.user("walt", "write config *");

        JsonNode plan = post("config-plans", ELEMENT, writer);
        assertEquals(List.of(), types(plan));
        assertEquals(
                "{\"complete\":false,\"reason\":\"permission\",\"prefixes\":[]}",
                plan.path("checked").toString());
        assertEquals(List.of(), types(post("config-releases", ELEMENT, writer)));
        assertEquals(List.of(), types(set("shop/prod/pool", "'many'", writer)));
        assertEquals(List.of(), types(set("shop//pool", "1", writer)));
        assertEquals(List.of(), types(set("shop/prdo/pool", "1", writer)));
        HttpReply deletion = send("DELETE", "config/" + Percent.encode("shop/_base/hosts[1]"), "", writer);
        assertEquals(204, deletion.status());
        assertTrue(deletion.header("Parley-Warnings").isEmpty());

        assertEquals(List.of("misses-service"), types(set("/shop/prod/pool", "1", writer)));
        assertEquals(List.of("misses-service"), types(set("/unknown/prod/pool", "1", writer)));
    }

    @Test
    void anInheritedLayerCountsOnlyIfTheCallerMayReadIt() {
        String ofProd = server.user("pam", "read config shop/prod/*", "write config shop/prod/*");
        String ofShop = server.user("sam", "read config shop/*", "write config shop/prod/*");

        JsonNode partial = post("config-releases?dry_run=true", ELEMENT, ofProd);
        assertEquals(List.of(), types(partial));
        assertEquals("permission", partial.at("/checked/reason").asString());

        // The shared layers are empty, and so need no permission.
        JsonNode whole = post("config-releases?dry_run=true", ELEMENT, ofShop);
        assertEquals(List.of("drops-values"), types(whole));
        assertEquals(
                "{\"complete\":true,\"prefixes\":[\"shop/_base/\",\"shop/prod/\"]}",
                whole.path("checked").toString());
        assertFalse(whole.toString().contains("beta"));

        assertEquals(List.of(), types(post("config-releases", ELEMENT, ofProd)));
    }

    @Test
    void theDryRunOfARolloutWarnsLikeThatOfARelease() {
        String rollout = ELEMENT.substring(0, ELEMENT.length() - 1) + ",'stages':[{'percent':100,'for':'1h'}]}";

        assertEquals(List.of("drops-values"), types(post("config-rollouts?dry_run=true", rollout, server.root())));
    }

    @Test
    void theCheckedPrefixesGuardAReleaseAgainstAChangeOfWhatItInherits() {
        String flag = "{'changes':[{'path':'shop/prod/enabled','value':'false'}]";
        JsonNode plan = post("config-plans", flag + "}", server.root());
        assertEquals(List.of(), types(plan));

        set("application/_base/enabled", "true");

        String guarded = flag + ",'unchanged':{'since':" + plan.path("revision") + ",'prefixes':"
                + plan.at("/checked/prefixes") + "}}";
        assertEquals(
                412, send("POST", "config-releases", guarded, server.root()).status());
    }

    @Test
    void aRepeatedRequestGetsTheSameWarnings() {
        JsonNode first = set("shop/prod/pool", "'many'", server.root(), "Idempotency-Key: k");

        assertEquals(List.of("changes-type"), types(first));
        assertEquals(
                first.path("warnings"),
                set("shop/prod/pool", "'many'", server.root(), "Idempotency-Key: k")
                        .path("warnings"));
    }

    @Test
    void filesAndRestoredValuesNameWholeLists() {
        assertEquals(List.of(), types(post("config-plans", ELEMENT, server.root(), "Parley-Source: files")));
        assertEquals(List.of(), types(post("config-releases", ELEMENT, server.root(), "Parley-Source: files")));

        JsonNode undo = post(
                "config-plans",
                "{'undo':{'revision':" + set("shop/prod/pool", "'many'").path("revision") + "}}",
                server.root());
        assertEquals(List.of(), types(undo));
        assertEquals(
                List.of(), types(post("config-releases", undo.path("release").toString(), server.root())));
    }

    @Test
    void theHeaderOfADeletionIsAsciiJson() {
        set("shop/prod/größe", "{'max':1}");

        HttpReply reply = send("DELETE", "config/" + Percent.encode("shop/prod/größe.max"), "", server.root());

        assertEquals(204, reply.status());
        String header = reply.header("Parley-Warnings").orElseThrow();
        assertTrue(header.chars().allMatch(unit -> unit <= '~'), header);
        assertTrue(
                JsonReader.stored(Bytes.utf8(header))
                        .at("/0/message")
                        .asString()
                        .contains("the entry shop/prod/größe"),
                header);
        assertTrue(send("DELETE", "config/shop/prod/pool", "", server.root())
                .header("Parley-Warnings")
                .isEmpty());
    }
}
