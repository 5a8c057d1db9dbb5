package dev.parley.http.node.integrity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.node.history.HistoryReport;
import dev.parley.http.node.peer.PeerClient;
import dev.parley.http.server.LocalNode;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.proof.HistoryChain;
import dev.parley.store.replica.SingleNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Two clusters of one stand for two nodes that should hold the same. */
final class DigestWatchTest {
    private final SingleNode mine = SingleNode.start();
    private final LocalNode other = new LocalNode();
    private final List<String> told = new ArrayList<>();
    private final List<UUID> given = new ArrayList<>();
    private UnaryOperator<String> freshness = url -> freshnessOf("parley", url.substring("http://".length()));

    @AfterEach
    void stop() {
        mine.close();
        other.close();
    }

    private static void submit(SingleNode node, Command command) {
        node.replica().submit(Submission.of(command), Duration.ofSeconds(10));
    }

    private void put(String key, String mineHas, String otherHas) {
        submit(mine, put(key, mineHas));
        other.submit(put(key, otherHas));
    }

    private static Command put(String key, String value) {
        return new Command.Put(
                Key.of(key), Bytes.utf8(value), "", new Command.LeaseChoice.None(), Command.Precondition.NONE);
    }

    private List<String> look() {
        for (String name : List.of("n2", "n3")) {
            submit(
                    mine,
                    new MemberCommand.RegisterMember(
                            name, new UUID(1, EntryCodec.FORMAT_LEVEL), "http://" + name, EntryCodec.FORMAT_LEVEL));
        }
        return new DigestWatch("parley", "n1", mine.replica(), this::answer, told::add, (of, why) -> given.add(of))
                .look();
    }

    private PeerClient.Reply answer(String url, PeerClient.Question question) {
        try {
            JsonNode content = new ObjectMapper()
                    .readTree(
                            question.equals(PeerClient.Question.FRESHNESS)
                                    ? freshness.apply(url)
                                    : other.get(question.path()));
            assertTrue(question.isAnswer().test(content), content::toString);
            return new PeerClient.Reply.Answer(content);
        } catch (JacksonException malformed) {
            throw new IllegalStateException(malformed);
        }
    }

    private static String freshnessOf(String cluster, String node) {
        var report = new HistoryReport(
                new HistoryReport.Sender(cluster, node, "", ""),
                HistoryReport.Phase.JOINED,
                "",
                List.of(),
                HistoryReport.VoterList.NONE,
                0,
                HistoryChain.EMPTY);
        return "{\"cluster\":\"" + cluster + "\",\"follows_log\":true,\"history\":\"" + report.encode() + "\"}";
    }

    @Test
    void onlyTheMembersThemselvesOutvoteANode() {
        put("k", "v", "another");

        freshness = url -> freshnessOf("staging", url.substring("http://".length()));
        assertEquals(List.of(), look());
        freshness = url -> freshnessOf("parley", "n2");
        assertEquals(1, look().size());
        assertEquals(List.of(), given);

        freshness = url -> freshnessOf("parley", url.substring("http://".length()));
        assertEquals(2, look().size());
        assertEquals(1, given.size());
    }

    @Test
    void nodesWithTheSameStateHaveNothingToSay() {
        for (int i = 0; i < 50; i++) {
            put("k" + i, "v" + i, "v" + i);
        }
        assertEquals(List.of(), look());
        assertEquals(List.of(), given);
    }

    @Test
    void aDifferenceIsLocatedAndAMajorityMakesTheNodeGiveUpItsTables() {
        for (int i = 100; i < 300; i++) {
            put("k" + i, "v", i == 217 ? "damaged" : "v");
        }
        List<String> differences = look();
        assertEquals(2, differences.size(), differences::toString);
        assertEquals(differences, told);
        String sentence = differences.getFirst();
        assertTrue(sentence.startsWith("the live state of n1 and n2 differs at revision 200, between"), sentence);
        String low = sentence.replaceAll(".*keys \"([^\"]*)\".*", "$1");
        String high = sentence.replaceAll(".*and \"([^\"]*)\"$", "$1");
        assertTrue("k217".compareTo(low) >= 0 && "k217".compareTo(high) < 0, sentence);
        assertTrue(low.compareTo("k205") > 0 && high.compareTo("k230") < 0, "not narrowed down: " + sentence);
        assertEquals(List.of(mine.replica().view().orElseThrow().store()), given);
    }
}
