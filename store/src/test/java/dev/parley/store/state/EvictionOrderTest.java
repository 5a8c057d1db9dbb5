package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.OutcomeCodec;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.view.Access;
import dev.parley.store.view.ConfigAck;
import dev.parley.store.view.HookBacklog;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.LimitCheck;
import dev.parley.store.view.RememberedAnswers;
import dev.parley.store.view.Review;
import dev.parley.store.view.Reviews;
import dev.parley.store.view.RolloutAuthors;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Overfills every limit that evicts stored items with seeded traffic, of which the part of {@code ann} may come without enforcement. */
@Tag("slow")
final class EvictionOrderTest {
    private static final List<String> USERS = List.of("ann", "bob", "cem");
    private static final int HOOKS = 7;
    private static final int ROUNDS = 24;

    /** Ann's name sorts first, as nobody's does, so that ties end alike. */
    @Test
    @Tag("shift-7")
    void theSameItemsSurviveWhetherOrNotAccessControlWasEnforcedForThem() {
        var enforced = new Traffic(EntryCodec.FORMAT_LEVEL, EntryCodec.FORMAT_LEVEL, true);
        var mixed = new Traffic(EntryCodec.FORMAT_LEVEL, EntryCodec.FORMAT_LEVEL, false);
        for (int round = 0; round < ROUNDS; round++) {
            enforced.round();
            mixed.round();
            if (round % 6 == 5) {
                assertSameSurvivors(enforced, mixed);
            }
        }
        enforced.assertOverfilled();
    }

    /** The checksums are those of version 1.5.0. They cover every outcome and every cell, and so the digest of the state. */
    @ParameterizedTest
    @CsvSource({"22, 4129419364", "23, 1849587080"})
    void earlierLevelsKeepTheirOutcomesAndTheirState(int level, long checksum) {
        var traffic = new Traffic(level, EntryCodec.LEVEL_OF_SHARES, false);
        IntStream.range(0, ROUNDS).forEach(round -> traffic.round());

        assertEquals(checksum, traffic.checksum.getValue());
    }

    /** Nothing is full before the raise, so from then on the order is the same as if access control had always been enforced. */
    @Test
    void itemsFromBeforeTheRaiseAreEvictedLikeLaterOnes() {
        var enforced = new Traffic(EntryCodec.LEVEL_OF_SHARES, EntryCodec.FORMAT_LEVEL, true);
        var mixed = new Traffic(EntryCodec.LEVEL_OF_SHARES, EntryCodec.FORMAT_LEVEL, false);
        for (int round = 0; round < ROUNDS; round++) {
            for (Traffic traffic : List.of(enforced, mixed)) {
                if (round == 4) {
                    traffic.cluster.raise(EntryCodec.FORMAT_LEVEL);
                }
                traffic.round();
            }
            if (round % 6 == 5) {
                assertSameSurvivors(enforced, mixed);
            }
        }
        mixed.assertOverfilled();
    }

    private static void assertSameSurvivors(Traffic expected, Traffic actual) {
        Map<CountedLimit, List<?>> survivors = actual.survivors();
        expected.survivors()
                .forEach((limit, items) -> assertTrue(items.equals(survivors.get(limit)), limit.text() + " differ"));
    }

    private static final class Traffic {
        final TeamCluster cluster;
        final CRC32C checksum = new CRC32C();
        private final StateScript script;
        private final boolean isAlwaysEnforced;
        private final Random random = new Random(125);
        private final List<String> idempotencyKeys = new ArrayList<>();

        Traffic(int level, int readLevel, boolean isAlwaysEnforced) {
            this.cluster = new TeamCluster(level, readLevel);
            this.script = cluster.script;
            this.isAlwaysEnforced = isAlwaysEnforced;
            USERS.forEach(user -> cluster.operate(new AccessCommand.PutUser(user, List.of(Access.ROOT), "")));
            cluster.operate(StateScript.put("large", "x".repeat(250_000)));
            for (int i = 0; i < HOOKS; i++) {
                cluster.done(USERS.get(i % 5 % 3), new HookCommand.PutHook("h" + i, "*", "http://pager/", 0));
            }
        }

        void round() {
            for (String user : USERS) {
                int weight = user.equals("cem") ? 1 : 5;
                int reviews = random.nextInt(3 * weight);
                // Reviews cannot be opened without enforcement.
                IntStream.range(0, reviews).forEach(i -> cluster.closedReview(user));
                // Both kinds of traffic switch the mode equally often, so that their revisions and events are the same.
                cluster.setMode(Access.Mode.OBSERVE);
                boolean isEnforced = isAlwaysEnforced || !user.equals("ann");
                if (!isEnforced) {
                    act(user, weight);
                }
                cluster.setMode(Access.Mode.ENFORCE);
                if (isEnforced) {
                    act(user, weight);
                }
            }
            cluster.tick(1);
            script.map.cells(Bytes.EMPTY, (name, content) -> {
                checksum.update(name.unsafeArray());
                checksum.update(content.unsafeArray());
                return true;
            });
        }

        private void act(String user, int weight) {
            send(random.nextInt(4 * weight), i -> {
                String key = "k" + idempotencyKeys.size();
                idempotencyKeys.add(Submission.keyOf(user, key));
                return TeamCluster.once(user, key, TeamCluster.read("large"));
            });
            // Some reports replace an earlier one, which may be another holder's.
            send(random.nextInt(150 * weight), i -> Submission.of(report("c" + random.nextInt(60_000)))
                    .by(user));
            IntStream.range(0, random.nextInt(3 * weight)).forEach(i -> cluster.finishedRollout(user));
            addEvents(random.nextInt(20 * weight));
            deliver("h" + random.nextInt(HOOKS));
        }

        private Command report(String client) {
            return new ConfigCommand.ReportConfig(
                    client, ConfigScope.prefix(Bytes.utf8("app/")), random.nextInt(10), true, "");
        }

        private void addEvents(int count) {
            var run = new BatchContext(
                    script.map, script.index, "n1", script.clockMillis, script.clockMillis, new ApplyCache());
            IntStream.range(0, count).forEach(i -> run.addEvent("config_frozen", "", LivenessCommand.Origin.NONE));
            run.end();
        }

        private void deliver(String id) {
            Hooks.Hook hook = Hooks.find(script.map, id, script.revision()).orElseThrow();
            Hooks.nextEvent(script.map, hook, Hooks.notified(script.map, id))
                    .map(event -> new LeaderCommand.HookNotified(cluster.epoch(), id, hook.created(), event.sequence()))
                    .ifPresent(notified -> send(1, i -> Submission.of(notified)));
        }

        private void send(int count, IntFunction<Submission> submission) {
            if (count > 0) {
                script.answers(IntStream.range(0, count).mapToObj(submission).toArray(Submission[]::new))
                        .forEach(answer -> checksum.update(
                                OutcomeCodec.encode(answer.outcome()).unsafeArray()));
            }
        }

        Map<CountedLimit, List<?>> survivors() {
            Map<CountedLimit, List<?>> survivors = new EnumMap<>(CountedLimit.class);
            survivors.put(
                    CountedLimit.REMEMBERED_RESPONSE_BYTES,
                    idempotencyKeys.stream()
                            .filter(key -> RememberedAnswers.has(script.map, key))
                            .toList());
            List<String> clients = new ArrayList<>();
            script.map.scan(
                    Keyspace.CONFIG_ACK,
                    KeyRange.ALL,
                    script.revision(),
                    false,
                    (key, live) -> clients.add(ConfigAck.of(live).client()));
            survivors.put(CountedLimit.REPORTS, clients);
            survivors.put(
                    CountedLimit.LISTED_ROLLOUTS,
                    List.copyOf(
                            RolloutAuthors.all(script.map, script.revision()).values()));
            survivors.put(
                    CountedLimit.KEPT_REVIEWS,
                    Reviews.all(script.map, script.revision()).stream()
                            .map(Review::id)
                            .toList());
            survivors.put(
                    CountedLimit.HOOK_BACKLOG,
                    IntStream.range(0, HOOKS)
                            .mapToObj(i -> HookBacklog.of(script.map, "h" + i))
                            .toList());
            return survivors;
        }

        void assertOverfilled() {
            var limits = new LimitCheck(script.map, script.revision());
            for (CountedLimit limit : survivors().keySet()) {
                long used = limits.used(limit).orElseThrow();
                assertTrue(used <= limit.max() && used > limit.max() * 0.99, limit.text() + " has " + used);
            }
            assertNotEquals(idempotencyKeys, survivors().get(CountedLimit.REMEMBERED_RESPONSE_BYTES));
        }
    }
}
