package dev.parley.consistency.scenario;

import dev.parley.consistency.client.Api;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.run.TestContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A round of soaks that can share a cluster; two of {@code flips}, as each round damages another kind of file. */
@Tag("extended")
@Tag("exhaustive")
class SharedSoakProcessTest {
    /** Enough to lose some, where writes are not what makes the round hard. */
    private static final int FEW_WRITES = 40;

    /** Rounds of several soaks on one cluster, since starting one takes longer than most rounds. */
    private record Shared(
            Set<String> soaks,
            int rate,
            int valueBytes,
            Function<Path, Map<String, String>> settings,
            Function<Path, List<Round>> rounds) {

        SoakCase asCase() {
            String name = String.join(" ", soaks.stream().sorted().toList());
            return new SoakCase(
                    new Soak(name, name, 1, Ability.PROCESS, valueBytes, bed -> {
                        Path reports = bed.directory().getParent().toAbsolutePath();
                        return new Soak.Start(bed.nodes(3, settings.apply(reports)), new InTurn(rounds.apply(reports)));
                    }),
                    rounds.apply(Path.of("")).size(),
                    rate);
        }
    }

    private static final Shared SINGLETONS = new Shared(
            Set.of("singletons", "singletons-join", "singletons-pause"),
            FEW_WRITES,
            100,
            reports -> SingletonPauseRound.settings(reports.resolve("clocks")),
            reports -> {
                SingletonGroup group = new SingletonGroup(60, Duration.ofMillis(500));
                // The time says nothing on a machine that runs other tests as well. The full soak judges it.
                return List.of(
                        new SingletonKillRound(group, Duration.ofMinutes(2)),
                        new SingletonJoinRound(group),
                        new SingletonPauseRound(group, reports.resolve("clocks")));
            });

    private static final Shared RESTARTS = new Shared(
            Set.of("restart", "wiped-ensemble-member", "config-watch", "config-applied", "rollout", "chat"),
            FEW_WRITES,
            100,
            reports -> Map.of("PARLEY_ZOOKEEPER_SESSION_TIMEOUT", "4s"),
            // The first one counts the starts of nodes.
            reports -> List.of(
                    new RestartRound(),
                    new WipedMemberRound(Duration.ofSeconds(8)),
                    new ConfigWatchRound(),
                    new ConfigAppliedRound(),
                    new RolloutRound(200, Duration.ofMinutes(1)),
                    new ChatRound(reports.resolve("chat"))));

    private static final Shared DAMAGE = new Shared(
            Set.of("flips", "watches", "etcd-watches"),
            SoakCase.RATE,
            2_500,
            reports -> Map.of("PARLEY_STORAGE_FLUSH_INTERVAL", "500ms", "PARLEY_STORAGE_MEMTABLE_BYTES", "1MiB"),
            reports -> {
                Round flips = new FileDamageRound();
                // Its watchers use both APIs.
                Round watches = new WatchRound(List.of(Api.ETCD, Api.PARLEY), reports.resolve("watches"));
                return List.of(flips, flips, watches);
            });

    private static final List<Shared> SHARED = List.of(RESTARTS, DAMAGE, SINGLETONS);

    private static final class InTurn implements Round {
        private final List<Round> rounds;
        private int performed;

        InTurn(List<Round> rounds) {
            this.rounds = rounds;
        }

        @Override
        public String perform(TestContext context, int number) throws InterruptedException {
            performed = number;
            return current().perform(context, Collections.frequency(rounds.subList(0, number), current()));
        }

        private Round current() {
            return rounds.get(performed - 1);
        }

        @Override
        public void verify(TestContext context) {
            current().verify(context);
        }
    }

    @TempDir
    private Path directory;

    /** The others are run by {@link WatchesAndDamageProcessTest} and {@link LostSingletonsProcessTest}, in other processes. */
    @Test
    void everythingAcknowledgedIsThereOnceAfterRestarts() throws InterruptedException {
        RESTARTS.asCase().mustBeValid(directory);
    }

    static SoakCase damage() {
        return DAMAGE.asCase();
    }

    static SoakCase singletons() {
        return SINGLETONS.asCase();
    }

    static boolean has(Soak soak) {
        return SHARED.stream().anyMatch(shared -> shared.soaks().contains(soak.name()));
    }
}
