package dev.parley.http.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.zookeeper.voters.VoterChange;
import dev.parley.coordination.zookeeper.voters.VoterCount;
import dev.parley.http.api.cluster.TestFacts;
import dev.parley.http.api.cluster.Voters;
import dev.parley.http.api.cluster.Voters.ChangeResult;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class MemberCallsTest {
    private final Set<String> voting = new ConcurrentSkipListSet<>(Set.of("n1"));
    private volatile ChangeResult result = new ChangeResult.Committed();

    private final Voters ensemble = new Voters() {
        @Override
        public Optional<VoterCount> count() {
            return Optional.of(new VoterCount(voting.stream()
                    .map(node -> new VoterCount.Seat(node.hashCode(), node, true))
                    .toList()));
        }

        @Override
        public boolean haveChanged() {
            return !voting.equals(Set.of("n1"));
        }

        @Override
        public ChangeResult change(VoterChange change, Duration timeout) {
            if (result instanceof ChangeResult.Committed) {
                change.promoted().ifPresent(voting::add);
                change.demoted().ifPresent(voting::remove);
            }
            return result;
        }
    };

    private final TestFacts facts = new TestFacts() {
        @Override
        public Voters voters() {
            return ensemble;
        }
    };

    private final TestServer server = TestServer.start(facts);

    @BeforeEach
    void join() {
        server.node().useNewestFormat();
        var join = new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", EntryCodec.FORMAT_LEVEL);
        server.node().replica().submit(Submission.of(join), Duration.ofSeconds(10));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private JsonNode call(String name) {
        return server.post("/v3/cluster/member/" + name, "{\"ID\":\"" + Headers.idOf("n2") + "\"}")
                .json();
    }

    private static List<String> members(JsonNode response) {
        List<String> members = new ArrayList<>();
        for (JsonNode member : response.path("members")) {
            members.add(
                    member.get("name").asString() + (member.path("isLearner").asBoolean() ? " learns" : ""));
        }
        return members;
    }

    @Test
    void aLearnerIsPromotedAndLosesItsVoteWhenItIsRemoved() {
        assertEquals(List.of("n1", "n2 learns"), members(call("list")));
        assertEquals(List.of("n1", "n2"), members(call("promote")));
        assertEquals(
                "etcdserver: can only promote a learner member",
                call("promote").get("message").asString());
        assertEquals(List.of("n1"), members(call("remove")));
        assertEquals(Set.of("n1"), voting);
    }

    @Test
    void aMemberStaysWhenItsVoteCannotBeTaken() {
        call("promote");
        result = new ChangeResult.Refused("another change is in progress");
        assertEquals(9, call("remove").get("code").asInt());
        result = new ChangeResult.Unknown("the leader has not confirmed it");
        assertEquals(
                "etcdserver: request timed out", call("remove").get("message").asString());
        assertEquals(List.of("n1", "n2"), members(call("list")));
    }

    @Test
    void theStatusSaysWhetherThisNodeIsALearner() {
        voting.add("n2");
        voting.remove("n1");
        assertTrue(server.post("/v3/maintenance/status", "{}")
                .json()
                .path("isLearner")
                .asBoolean());
    }
}
