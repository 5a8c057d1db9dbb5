package dev.parley.coordination.zookeeper.server;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import dev.parley.coordination.zookeeper.server.MembershipStore.Agreement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Interrupts each kind of voter change on each server at each step that the server stores. The servers run in this JVM, so a kill is
 * simulated: the thread that stores the step fails, and the server is closed. Server 1 founds each ensemble and leads it.
 */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
final class InterruptedVoterChangeTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    private final List<Machine> machines = new ArrayList<>();
    private final List<String> acknowledged = new ArrayList<>();

    enum Change {
        ONE_TO_TWO(2, Set.of(1), Set.of(1, 2)),
        TWO_TO_THREE(3, Set.of(1, 2), Set.of(1, 2, 3)),
        THREE_TO_TWO(3, Set.of(1, 2, 3), Set.of(1, 2)),
        THREE_TO_TWO_WITHOUT_THE_LEADER(3, Set.of(1, 2, 3), Set.of(2, 3)),
        REPLACE_THE_ONLY_VOTER(2, Set.of(1), Set.of(2));

        final int servers;
        final Set<Integer> before;
        final Set<Integer> after;

        Change(int servers, Set<Integer> before, Set<Integer> after) {
            this.servers = servers;
            this.before = before;
            this.after = after;
        }
    }

    enum Step {
        AFTER_STORING_THE_PROPOSAL,
        BEFORE_STORING_THE_COMMIT,
        AFTER_STORING_THE_COMMIT
    }

    static Stream<Arguments> interruptions() {
        return Stream.of(Change.values()).flatMap(change -> IntStream.rangeClosed(1, change.servers)
                .boxed()
                .flatMap(victim -> Stream.of(Step.values()).map(step -> Arguments.of(change, victim, step))));
    }

    @AfterEach
    void stop() {
        machines.forEach(Machine::stop);
    }

    @ParameterizedTest(name = "{0}, server {1} is killed {2}")
    @MethodSource("interruptions")
    void theEnsembleSurvivesAKill(Change change, int victim, Step step) {
        form(change);
        interrupt(change, machine(victim), step);

        List<Machine> others =
                machines.stream().filter(machine -> machine != machine(victim)).toList();
        if (hasMajorityWithout(victim, change.before) && hasMajorityWithout(victim, change.after)) {
            write(others.getFirst());
        } else if (hasMajorityWithout(victim, change.before)) {
            // The others need the victim only if one of them has learned of the change.
            await(
                    "a write without the victim",
                    () -> !others.stream().allMatch(other -> other.knowsOnly(change.before))
                            || tryWrite(others.getFirst()));
        }
        machine(victim).start();
        finish(change);
    }

    /** A leader sends a transaction to its followers before it logs the transaction itself. */
    @ParameterizedTest
    @EnumSource(names = {"ONE_TO_TWO", "REPLACE_THE_ONLY_VOTER"})
    void theNewVoterMayHaveLoggedMoreThanTheKilledLeader(Change change) throws IOException {
        form(change);
        Path data = machine(1).config.dataDir().resolve("version-2");
        Path earlier = Files.createDirectory(directory.resolve("earlier"));
        try (Stream<Path> files = Files.list(data)) {
            for (Path file : files.toList()) {
                Files.copy(file, earlier.resolve(file.getFileName()));
            }
        }
        interrupt(change, machine(1), Step.BEFORE_STORING_THE_COMMIT);
        Files.move(data, directory.resolve("later"));
        Files.move(earlier, data);

        machine(1).start();
        finish(change);
    }

    @Test
    void theNewVoterMayBeKilledBetweenItsCopyOfTheDataAndItsEpoch() throws IOException {
        form(Change.ONE_TO_TWO);
        machine(2).stop();
        Files.writeString(machine(2).config.dataDir().resolve("version-2/currentEpoch"), "0");
        write(machine(1));

        machine(2).start();
        finish(Change.ONE_TO_TWO);
    }

    /** Grows the ensemble from a standalone server, as a cluster does. */
    private void form(Change change) {
        TestServers.ensemble(directory, 3).stream()
                .limit(change.servers)
                .forEach(config -> machines.add(new Machine(config)));
        Machine founder = machine(1);
        founder.start();
        write(founder);
        // The founder is killed when it has stored its first membership, and restarts as an ensemble of one.
        founder.stop();
        founder.save(Agreement.of(Membership.ofOnly(founder.peer, 0)));
        machines.forEach(machine -> machine.save(founder.load().orElseThrow()));
        machines.forEach(Machine::start);
        changeTo(change.before);
        write(founder);
    }

    private void interrupt(Change change, Machine victim, Step step) {
        victim.killAt = Optional.of(step);
        await("the step at which the server is killed", () -> {
            if (!victim.killed) {
                propose(change.after);
            }
            return victim.killed;
        });
        victim.stop();
    }

    /** Repeats the change as an operator would, and checks that every server takes writes and has lost none. */
    private void finish(Change change) {
        changeTo(change.after);
        for (Machine machine : machines) {
            write(machine);
            await(
                    "a read",
                    () -> machine.call(client -> {
                        client.sync("/");
                        List<String> stored = client.getChildren("/", false);
                        assertTrue(stored.containsAll(acknowledged), stored + " lacks some of " + acknowledged);
                    }));
        }
    }

    private void changeTo(Set<Integer> voters) {
        await("the voters " + voters, () -> {
            propose(voters);
            return machines.stream().allMatch(machine -> machine.serves() && machine.knowsOnly(voters));
        });
    }

    private void propose(Set<Integer> voters) {
        List<Peer> peers = voters.stream().map(id -> machine(id).peer).toList();
        for (Machine machine : machines) {
            Agreement known = machine.load().orElseThrow();
            Optional<ServingMember> leader =
                    machine.server.flatMap(EmbeddedZooKeeper::serving).filter(ServingMember::isLeader);
            if (leader.isPresent()
                    && known.proposed().isEmpty()
                    && !machine.knowsOnly(voters)
                    && machines.stream().allMatch(Machine::serves)) {
                machine.call(client -> {
                    client.exists("/", false);
                    leader.get()
                            .reconfigure(
                                    client.getSessionId(), known.committed().version(), peers);
                });
            }
        }
    }

    private void write(Machine machine) {
        await("a write through server " + machine.peer.id(), () -> tryWrite(machine));
    }

    private boolean tryWrite(Machine machine) {
        return machine.call(client -> acknowledged.add(client.create(
                        "/write-" + acknowledged.size() + "-",
                        new byte[0],
                        ZooDefs.Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT_SEQUENTIAL)
                .substring(1)));
    }

    private static boolean hasMajorityWithout(int victim, Set<Integer> voters) {
        return voters.stream().filter(id -> id != victim).count() > voters.size() / 2;
    }

    private Machine machine(int id) {
        return machines.get(id - 1);
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .dontCatchUncaughtExceptions()
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    private interface ClientCall {
        void run(ZooKeeper client) throws KeeperException, InterruptedException;
    }

    /** A server with its stored membership and a client. */
    private static final class Machine implements MembershipStore {
        final Peer peer;
        final EmbeddedConfig config;
        volatile Optional<EmbeddedZooKeeper> server = Optional.empty();
        volatile Optional<Step> killAt = Optional.empty();
        volatile boolean killed;
        private volatile Optional<Agreement> stored = Optional.empty();
        private volatile Optional<ZooKeeper> client = Optional.empty();

        Machine(EmbeddedConfig member) {
            peer = member.peers().get(member.myId() - 1);
            config = EmbeddedConfig.of(peer.id(), List.of(peer), peer.host(), member.clientPort(), member.dataDir());
        }

        @Override
        public Optional<Agreement> load() {
            return stored;
        }

        @Override
        public void save(Agreement state) {
            if (state.proposed().isPresent()) {
                stored = killed ? stored : Optional.of(state);
                reach(Step.AFTER_STORING_THE_PROPOSAL);
            } else {
                reach(Step.BEFORE_STORING_THE_COMMIT);
                stored = Optional.of(state);
                // A server that misses the proposal learns of the change only from the commit.
                reach(Step.AFTER_STORING_THE_PROPOSAL);
                reach(Step.AFTER_STORING_THE_COMMIT);
            }
        }

        private void reach(Step step) {
            if (killed || killAt.equals(Optional.of(step))) {
                killed = true;
                throw new IllegalStateException("the test kills server " + peer.id());
            }
        }

        boolean knowsOnly(Set<Integer> voters) {
            return stored.filter(state -> state.proposed().isEmpty()
                            && state.committed().ids().equals(voters))
                    .isPresent();
        }

        boolean serves() {
            return server.flatMap(EmbeddedZooKeeper::serving)
                    .filter(ServingMember::acceptsSessions)
                    .isPresent();
        }

        /** Returns whether the call succeeded. */
        boolean call(ClientCall call) {
            if (!serves()) {
                return false;
            }
            try {
                if (client.filter(open -> open.getState().isConnected()).isEmpty()) {
                    closeClient();
                    client = Optional.of(new ZooKeeper(peer.host() + ":" + config.clientPort(), 10_000, event -> {}));
                }
                call.run(client.orElseThrow());
                return true;
            } catch (KeeperException unavailable) {
                return false;
            } catch (IOException | InterruptedException unexpected) {
                throw new AssertionError(unexpected);
            }
        }

        void start() {
            killAt = Optional.empty();
            killed = false;
            var opening = EmbeddedZooKeeper.open(config, this, QuorumCheck.NONE, false, Optional.empty(), fault -> {});
            server = Optional.of(assertInstanceOf(EmbeddedZooKeeper.Opening.Started.class, opening)
                    .server());
        }

        void stop() {
            server.ifPresent(EmbeddedZooKeeper::close);
            server = Optional.empty();
            closeClient();
        }

        /** Closing a client without a connection would wait for its next attempt to connect. */
        private void closeClient() {
            client.ifPresent(open -> open.getTestable().injectSessionExpiration());
            client = Optional.empty();
        }
    }
}
