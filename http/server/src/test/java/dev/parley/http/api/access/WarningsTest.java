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

/** How the warnings and the doubts about a change reach its author, and what they reveal. {@code EffectCheckTest} has the rules. */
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

    /** Returns the problem's detail. */
    private String assertDoubted(String kind, HttpReply reply) {
        assertEquals("doubtful-change", reply.problem(), reply::body);
        assertEquals(kind, reply.json().path("allow").asString());
        return reply.json().path("detail").asString();
    }

    @Test
    void aUserWhoMayOnlyWriteLearnsNothingAndIsRefusedOnlyALoneElement() {
        String writer = server.user("walt", "write config *");

        JsonNode plan = post("config-plans", ELEMENT, writer);
        assertEquals(List.of(), types(plan));
        assertEquals(
                "{\"complete\":false,\"reason\":\"permission\",\"prefixes\":[]}",
                plan.path("checked").toString());
        assertEquals(
                assertDoubted("list-element", send("POST", "config-releases", ELEMENT, writer))
                        .replace("hosts", "other"),
                assertDoubted(
                        "list-element", send("POST", "config-releases", ELEMENT.replace("hosts", "other"), writer)));
        assertDoubted("list-element", send("DELETE", "config/" + Percent.encode("shop/_base/hosts[1]"), "", writer));
        assertEquals(List.of(), types(post("config-releases?allow=list-element", ELEMENT, writer)));
        for (String path :
                List.of("shop/prod/pool", "shop//pool", "shop/prdo/pool", "/shop/prod/pool", "shop/prod/pages[404]")) {
            assertEquals(List.of(), types(set(path, "'30'", writer)));
        }
    }

    @Test
    void anInheritedLayerCountsOnlyIfTheCallerMayReadIt() {
        String ofProd = server.user("pam", "read config shop/prod/*", "write config shop/prod/*");
        String ofShop = server.user("sam", "read config shop/*", "write config shop/prod/*");
        set("shop/_base/open", "true");
        String flag = "{'changes':[{'path':'shop/prod/open','value':'false'}]}";

        assertEquals(
                "permission",
                post("config-releases?dry_run=true", flag, ofProd)
                        .at("/checked/reason")
                        .asString());
        assertFalse(assertDoubted("list-element", send("POST", "config-releases", ELEMENT, ofProd))
                .contains("_base"));

        assertDoubted("spelled-type", send("POST", "config-releases?dry_run=true", flag, ofShop));
        HttpReply refusal = send("POST", "config-releases", ELEMENT, ofShop);
        assertTrue(assertDoubted("list-element", refusal).contains("shop/_base/hosts"));
        assertEquals("shop/prod/hosts", refusal.json().path("meant").asString());
        assertFalse(refusal.body().contains("beta"));

        // The shared layers are empty, and so need no permission.
        assertEquals(
                "{\"complete\":true,\"prefixes\":[\"shop/_base/\",\"shop/prod/\"]}",
                post("config-releases?dry_run=true&allow=list-element", ELEMENT, ofShop)
                        .path("checked")
                        .toString());
    }

    @Test
    void aConditionOnAnElementOrASpellingStillHolds() {
        String element = "config/" + Percent.encode("shop/_base/hosts[1]");
        assertEquals(
                412,
                send("PUT", element, "'x'", server.root(), "If-Match: \"1\"").status());
        assertEquals(
                "1",
                send("DELETE", element, "", server.root())
                        .header("Parley-Deleted")
                        .orElseThrow());
        assertEquals(
                "[\"alpha\"]",
                send("GET", "config/shop/_base/hosts", "", server.root()).body());

        String current = "If-Match: \"" + set("shop/prod/POOL", "25").path("revision") + "\"";
        assertEquals(
                200,
                send("PUT", "config/shop/prod/pool", "30", server.root(), current)
                        .status());
        assertEquals(
                412,
                send("PUT", "config/shop/prod/pool", "40", server.root(), current)
                        .status());
        assertEquals(
                "30", send("GET", "config/shop/prod/POOL", "", server.root()).body());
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
    void theReleaseOfARenameBringsBackWhatWasAccepted() {
        set("application/_base/open", "true");
        assertEquals(
                201,
                send("PUT", "config/shop/prod/open?allow=spelled-type", "'false'", server.root())
                        .status());

        JsonNode plan = post("config-plans", "{'rename':{'application':'shop','to':'store'}}", server.root());
        assertEquals("stored", plan.at("/release/source").asString());
        assertDoubted(
                "spelled-type",
                send("POST", "config-releases", "{'changes':" + plan.at("/release/changes") + "}", server.root()));
        post("config-releases", plan.path("release").toString(), server.root());
    }

    @Test
    void theHeaderOfADeletionIsAsciiJson() {
        set("shop/_base/größe", "1");
        set("application/prod/größe", "{'max':1}");
        set("shop/prod/größe", "2");

        HttpReply reply = send("DELETE", "config/" + Percent.encode("shop/prod/größe"), "", server.root());

        assertEquals(204, reply.status());
        String header = reply.header("Parley-Warnings").orElseThrow();
        assertTrue(header.chars().allMatch(unit -> unit <= '~'), header);
        assertTrue(
                JsonReader.stored(Bytes.utf8(header))
                        .at("/0/message")
                        .asString()
                        .contains("takes away shop/prod/größe"),
                header);
        assertTrue(send("DELETE", "config/shop/prod/pool", "", server.root())
                .header("Parley-Warnings")
                .isEmpty());
    }
}
