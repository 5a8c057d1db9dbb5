package dev.parley.store.state;

import static dev.parley.store.state.TeamCluster.USERS;
import static dev.parley.store.state.TeamCluster.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.Tier;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.OutcomeCodec;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.StateMap;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.LimitCheck;
import dev.parley.store.view.RememberedAnswers;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Remembered responses in a cluster that several users share. Each test begins one level below the shares. */
final class SharedAnswersTest {
    private static final Command SMALL = StateScript.delete("missing");
    private static final Command LARGE = TeamCluster.read("large");

    /** More large responses than the cluster remembers. */
    private static final int FLOOD = 300;

    /** The fingerprint with its length, and the revision. */
    private static final int BYTES_BESIDE_OUTCOME = 11;

    private final TeamCluster cluster = new TeamCluster(EntryCodec.LEVEL_OF_SHARES - 1, EntryCodec.FORMAT_LEVEL);
    private final StateScript script = cluster.script;
    private int keys;

    @BeforeEach
    void storeLargeValue() {
        cluster.operate(StateScript.put("large", "x".repeat(250_000)));
    }

    private void upgrade() {
        cluster.raise(EntryCodec.FORMAT_LEVEL);
    }

    private void flood(String user) {
        for (int i = 0; i < FLOOD; i++) {
            assertInstanceOf(Outcome.TransactionDone.class, script.run(once(user, "k" + keys++, LARGE)));
        }
    }

    private boolean isRemembered(String user, String key) {
        return RememberedAnswers.has(script.map, Submission.keyOf(user, key));
    }

    private LimitCheck limits() {
        return new LimitCheck(script.map, script.revision());
    }

    private List<String> answerCells() {
        return script.map.cellNames().stream()
                .filter(name -> name.startsWith("answer/") || name.startsWith("answered/") || name.startsWith("share"))
                .toList();
    }

    @Test
    void aFloodCostsOnlyItsSenderResponses() {
        upgrade();
        Submission payment = once("ann", "pay", StateScript.put("balance", "100"));
        script.run(payment);
        flood("greedy");

        assertInstanceOf(Outcome.Replayed.class, script.run(payment));
        assertFalse(isRemembered("greedy", "k0"));
        assertTrue(isRemembered("greedy", "k" + (FLOOD - 1)));
    }

    @Test
    void withoutEnforcementTheOldestResponseGoes() {
        upgrade();
        cluster.setMode(Access.Mode.OBSERVE);
        script.run(once("ann", "pay", SMALL));
        flood("greedy");

        assertFalse(isRemembered("ann", "pay"));
    }

    @Test
    void atLevel23AFloodTakesNoResponseFromBeforeTheUpgrade() {
        flood("ann");
        script.answers(Submission.of(cluster.raising(EntryCodec.LEVEL_OF_SHARES)), once("ann", "last", SMALL));
        List<String> before = answerCells();
        assertTrue(before.stream().noneMatch(name -> name.startsWith("share")), "the raising batch follows level 22");

        flood("greedy");
        assertTrue(answerCells().containsAll(before));
        assertInstanceOf(Outcome.Replayed.class, script.run(once("ann", "last", SMALL)));

        cluster.tick(61);
        assertEquals(List.of(), answerCells());
    }

    @Test
    void twoFullOrdersShrinkToOneLimitByAFewResponsesForEachCommand() {
        flood("ann");
        cluster.raise(EntryCodec.LEVEL_OF_SHARES);
        flood("greedy");
        upgrade();
        CountedLimit limit = CountedLimit.REMEMBERED_RESPONSE_BYTES;
        assertTrue(limits().used(limit).orElseThrow() > 1.99 * limit.max());

        for (int i = 0; i < FLOOD; i++) {
            long before = limits().used(CountedLimit.REMEMBERED_RESPONSES).orElseThrow();
            script.run(once("bob", "k" + i, LARGE));
            assertTrue(limits().used(CountedLimit.REMEMBERED_RESPONSES).orElseThrow() >= before - 2);
        }
        assertTrue(limits().used(limit).orElseThrow() <= limit.max());
        assertTrue(isRemembered("ann", "k" + (FLOOD - 1)));

        cluster.tick(61);
        assertEquals(List.of(), answerCells());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 50})
    void withoutEnforcementAWriteTouchesNoMoreCellsThanAtLevel23(int batchSize) {
        cluster.raise(EntryCodec.LEVEL_OF_SHARES);
        cluster.setMode(Access.Mode.OFF);
        CellAccess before = cellAccessOfPuts(batchSize);
        upgrade();
        CellAccess besideFormerAnswers = cellAccessOfPuts(batchSize);
        cluster.tick(61);
        CellAccess after = cellAccessOfPuts(batchSize);

        for (CellAccess access : List.of(besideFormerAnswers, after)) {
            assertTrue(access.reads() <= before.reads() && access.writes() <= before.writes(), access + " " + before);
        }
    }

    private record CellAccess(long reads, long writes) {}

    /** Of the second of two batches, because the first one fills the cache. */
    private CellAccess cellAccessOfPuts(int count) {
        List<String> calls = new ArrayList<>();
        var counting = (StateMap) Proxy.newProxyInstance(
                StateMap.class.getClassLoader(), new Class<?>[] {StateMap.class}, (proxy, method, arguments) -> {
                    calls.add(method.getName());
                    return method.invoke(script.map, arguments);
                });
        for (int batch = 0; batch < 2; batch++) {
            calls.clear();
            List<Submission> puts = IntStream.range(0, count)
                    .mapToObj(i -> new Submission.Idempotency("k" + keys++, Bytes.utf8("f")))
                    .map(key -> new Submission(StateScript.put("a", "1"), "", Optional.of(key), List.of()))
                    .toList();
            script.applyTo(counting, new LogEntry.Batch(script.writer, ++script.batches, script.clockMillis, puts));
        }
        return new CellAccess(
                calls.stream().filter(name -> name.startsWith("cell")).count(),
                calls.stream().filter(name -> name.endsWith("Cell")).count());
    }

    @Test
    void aResponseFromBeforeUsersHadIdentitiesSurvivesAnUpgradeToTheShares() {
        var old = new TeamCluster(EntryCodec.LEVEL_OF_PLANS - 1, EntryCodec.FORMAT_LEVEL);
        old.script.run(once("ann", "pay", SMALL));
        old.raise(EntryCodec.FORMAT_LEVEL);

        assertInstanceOf(Outcome.Replayed.class, old.script.run(once("ann", "pay", SMALL)));
    }

    @Test
    void theLargestResponseOfAllIsRememberedToo() {
        upgrade();
        cluster.operate(StateScript.put("larger", "x".repeat(260_000)));
        for (int i = 0; i < FLOOD; i++) {
            cluster.addUser("u" + i);
            script.run(once("u" + i, "k", LARGE));
        }
        script.run(once("ann", "k", TeamCluster.read("larger")));

        assertTrue(isRemembered("ann", "k"));
    }

    @Test
    void aUserCreatedAnewGetsNeitherTheFormerResponsesNorANewShare() {
        upgrade();
        script.run(once("ann", "pay", LARGE));
        flood("greedy");
        script.run(once("greedy", "farewell", new AccessCommand.DeleteUser("greedy")));
        cluster.addUser("greedy");

        assertFalse(isRemembered("greedy", "k" + (FLOOD - 1)));
        assertFalse(isRemembered("greedy", "farewell"));
        assertEquals(
                List.of("greedy", "ann"),
                limits().largestHolders(CountedLimit.REMEMBERED_RESPONSE_BYTES, 5).stream()
                        .map(Holding::user)
                        .toList());
        flood("greedy");
        assertTrue(isRemembered("ann", "pay"));
    }

    @Test
    void aBatchThatFailsHalfwayLeavesNothingInTheCache() {
        upgrade();
        script.run(once("ann", "first", SMALL));
        Submission[] submissions = {
            once("ann", "second", SMALL),
            Submission.of(StateScript.put("a", "1")).by("ann")
        };
        StateMap scratch = script.map.copy();
        var failing = (StateMap) Proxy.newProxyInstance(
                StateMap.class.getClassLoader(), new Class<?>[] {StateMap.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("put")) {
                        throw new IllegalStateException("damaged tables");
                    }
                    return method.invoke(scratch, arguments);
                });
        var batch = new LogEntry.Batch(script.writer, script.batches + 1, script.clockMillis, List.of(submissions));
        assertThrows(IllegalStateException.class, () -> script.applyTo(failing, batch));
        script.index--;
        script.answers(submissions);

        assertEquals(List.of(new Holding("ann", 2)), limits().largestHolders(CountedLimit.REMEMBERED_RESPONSES, 5));
    }

    static IntStream seeds() {
        return IntStream.range(0, Tier.seeds(8));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    @Tag("shift-2")
    void randomTrafficIsRememberedAsInTheModel(int seed) {
        var random = new Random(seed);
        var model = new Model();
        model.send("ann", "early", 100, SMALL);
        model.send("bob", "early", FLOOD, LARGE);
        cluster.raise(EntryCodec.LEVEL_OF_SHARES);
        model.hasShares = true;
        model.send("greedy", "early", 95_000, SMALL);
        for (int step = 0; step < 60; step++) {
            if (step == seed % 4 * 12) {
                upgrade();
                model.shared.takeOver(model.common);
                model.hasOneOrder = true;
            }
            String user = USERS.get(random.nextInt(1 + random.nextInt(USERS.size())));
            String prefix = "p" + random.nextInt(20);
            switch (random.nextInt(14)) {
                case 0 -> cluster.tick(random.nextInt(40));
                case 1 -> {
                    cluster.createAnew(user);
                    model.generations.merge(user, 1, Integer::sum);
                }
                case 2 -> {
                    model.hasShares = random.nextInt(3) > 0;
                    cluster.setMode(model.hasShares ? Access.Mode.ENFORCE : Access.Mode.OBSERVE);
                }
                case 3 -> {
                    RestoreCleanup.begin(script.map);
                    script.open(StateScript.NODE);
                    cluster.lead(EntryCodec.FORMAT_LEVEL);
                }
                case 4 -> script.elsewhere(() -> model.send(user, prefix, 500, SMALL));
                case 5, 6, 7, 8 -> model.send(user, prefix + "-large", random.nextInt(150), LARGE);
                default -> model.send(user, prefix, random.nextInt(8_000), SMALL);
            }
            model.expireAndCompareGauges();
        }
        model.compareResponses();
        cluster.tick(61);
        assertEquals(List.of(), answerCells());
    }

    private final class Model {
        private record Sent(String user, String key) {}

        final NaiveAnswers shared = new NaiveAnswers();
        final NaiveAnswers common = new NaiveAnswers();
        final Map<String, Integer> generations = new HashMap<>();
        final List<Sent> sent = new ArrayList<>();
        boolean hasShares;
        boolean hasOneOrder;

        String idOf(String user, String key) {
            return user + "/" + generations.getOrDefault(user, 0) + "/" + key;
        }

        boolean has(String user, String key) {
            return shared.has(idOf(user, key)) || common.has(idOf(user, key));
        }

        /** A prefix that comes again repeats its requests. */
        void send(String user, String prefix, int count, Command command) {
            long age = ClusterClock.ageMillis(script.map);
            for (int from = 0; from < count; from += 1_000) {
                List<String> batch = IntStream.range(from, Math.min(from + 1_000, count))
                        .mapToObj(i -> prefix + "-" + i)
                        .toList();
                var answers = script.answers(
                        batch.stream().map(key -> once(user, key, command)).toArray(Submission[]::new));
                for (int i = 0; i < batch.size(); i++) {
                    String key = batch.get(i);
                    Outcome outcome = answers.get(i).outcome();
                    assertEquals(has(user, key), outcome instanceof Outcome.Replayed, () -> idOf(user, key));
                    if (!has(user, key)) {
                        int bytes = BYTES_BESIDE_OUTCOME
                                + OutcomeCodec.encode(outcome).size();
                        (hasShares || hasOneOrder ? shared : common)
                                .add(hasShares ? user : "", idOf(user, key), age, bytes);
                        sent.add(new Sent(user, key));
                    }
                }
            }
        }

        void expireAndCompareGauges() {
            shared.expire(ClusterClock.ageMillis(script.map));
            common.expire(ClusterClock.ageMillis(script.map));
            for (var limit : List.of(CountedLimit.REMEMBERED_RESPONSES, CountedLimit.REMEMBERED_RESPONSE_BYTES)) {
                assertEquals(
                        shared.used(limit.unit()) + common.used(limit.unit()),
                        limits().used(limit).orElseThrow());
                assertEquals(
                        shared.holdings(limit.unit()).stream()
                                .filter(holding -> !holding.user().isEmpty())
                                .toList(),
                        limits().largestHolders(limit, USERS.size()));
            }
        }

        void compareResponses() {
            sent.forEach(each ->
                    assertEquals(has(each.user(), each.key()), isRemembered(each.user(), each.key()), each::toString));
        }
    }
}
