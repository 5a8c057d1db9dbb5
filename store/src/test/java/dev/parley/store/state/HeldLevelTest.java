package dev.parley.store.state;

import static dev.parley.store.state.TeamCluster.USERS;
import static dev.parley.store.state.TeamCluster.once;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.OutcomeCodec;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.merkle.Sha256;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** During a rolling upgrade, and while the format level is held, full limits must be decided exactly as version 1.4 decides them. */
final class HeldLevelTest {
    private TeamCluster cluster;
    private final MessageDigest seen = Sha256.begin();
    private int requests;

    /** @param ofRelease what the classes of version 1.4 compute here. The cells include the digest of the keys and the tree of revisions. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        "21, 73b45a709ba9284ea3ef93e433500a8be94a1801f2712f8aaf5e4b859738a9be",
        "22, 75681742c879ef4c037a0fe08d3b6a4c20e307f9a6853fbc18038860dff449d1"
    })
    void fullLimitsLeadToTheOutcomesAndCellsOfTheRelease(int level, String ofRelease) {
        cluster = new TeamCluster(level, level);
        cluster.operate(StateScript.put("large", "x".repeat(250_000)));
        cluster.closedReview("ann");
        cluster.finishedRollout("ann");
        for (int i = 0; i < 205; i++) {
            cluster.closedReview("greedy");
            cluster.finishedRollout("greedy");
        }
        for (int i = 0; i < 1_000; i++) {
            send("greedy", TeamCluster.role("r" + i));
        }
        SystemKeys.putNumber(cluster.script.map, SystemKeys.accessCount("user"), 9_990);
        SystemKeys.putNumber(cluster.script.map, SystemKeys.accessCount("token"), 119_990);
        SystemKeys.putNumber(cluster.script.map, SystemKeys.LEASE_COUNT, 999_950);

        var random = new Random(22);
        for (int step = 1; step <= 2_000; step++) {
            String user = random.nextInt(8) == 0 ? "admin" : USERS.get(random.nextInt(USERS.size()));
            switch (random.nextInt(10)) {
                case 0 -> send(user, TeamCluster.role("s" + step));
                case 1 -> send(user, new AccessCommand.PutUser("u" + step, List.of(), ""));
                case 2 -> send(user, new AccessCommand.PutToken("t" + step, user, Bytes.EMPTY, 0));
                case 3 -> send(user, new LeaseCommand.GrantLease(Duration.ofHours(1)));
                case 4, 5 -> send(user, TeamCluster.review("path" + step));
                default -> send(user, TeamCluster.read("large"));
            }
            if (step % 200 == 0) {
                send("bob", new AccessCommand.DeleteUser("bob"));
                cluster.addUser("bob");
                cluster.tick(8);
                addCells();
            }
        }
        assertEquals(ofRelease, Sha256.hex(seen));
    }

    private void send(String user, Command command) {
        seen.update(OutcomeCodec.encode(cluster.script.run(once(user, "k" + requests++, command)))
                .unsafeArray());
    }

    private void addCells() {
        cluster.script.map.cells(Bytes.EMPTY, (name, content) -> {
            seen.update(name.unsafeArray());
            seen.update(Bytes.utf8(Integer.toString(content.size())).unsafeArray());
            // A remembered response is large, and its outcome has been added already.
            seen.update(content.unsafeArray(), 0, Math.min(content.size(), 4_096));
            return true;
        });
    }
}
