package dev.parley.coordination.config.service;

import static dev.parley.coordination.config.service.ServiceFixture.TERMS;
import static dev.parley.coordination.config.service.ServiceFixture.change;
import static dev.parley.coordination.config.service.ServiceFixture.done;
import static dev.parley.coordination.config.service.ServiceFixture.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.change.ChangeResult;
import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.change.Released;
import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** That a change is completed and judged in the state in which it is committed. {@code EffectCheckTest} has the rules. */
final class SlipsOfChangesTest {
    private static final String HOSTS = "shop/prod/hosts";

    private final ServiceFixture node = new ServiceFixture();
    private final ServiceFixture.Call call = node.call();

    @AfterEach
    void stop() {
        node.close();
    }

    private ChangeResult<Released> commit(String path, String json, ReleaseTerms terms) {
        return node.service.commit(
                call.context(), done(node.service.prepare(call.context(), change(path, json), terms)));
    }

    private ChangeResult<Released> commit(String path, String json) {
        return commit(path, json, TERMS);
    }

    private void permitOnly(String prefix) {
        call.permits = need -> need instanceof Need.Of of && of.range().start().startsWith(Bytes.utf8(prefix));
    }

    /** The first change is committed between the check and the proposal of the second. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
        shop/prod/version   | "1.9"   | shop/prod/version   | 1.10    | SPELLED_TYPE
        shop/prod/version   | 1.10    | shop/prod/version   | "1.9"   | SPELLED_TYPE
        shop/prod/db/on     | true    | shop/prod/db.on     | "false" | SPELLED_TYPE
        shop/_base/on       | true    | shop/prod/on        | "false" | SPELLED_TYPE
        shop/_base/hosts    | [1,2,3] | shop/prod/hosts[1]  | 9       | LIST_ELEMENT
        shop/prod/x         | 1       | shop/production/x   | 2       | STRAY_PATH
        shop/production/x   | 1       | shop/prod/x         | 2       | STRAY_PATH
        shop/canary/x       | 1       | shop/cannary/y      | 2       | STRAY_PATH
        shop/EU_West/x      | 1       | shop/eu-west/y      | 2       | STRAY_PATH
        mail/canary/x       | 1       | shop/cannary/y      | 2       | STRAY_PATH
        orders/prod/x       | 1       | ordres/prod/x       | 2       | STRAY_PATH
        shop/prod/max-rate  | "1.9"   | shop/prod/maxRate   | 1.10    | SPELLED_TYPE
        """)
    void twoRacingChangesCannotPassWhatIsRefusedAfterTheOther(
            String first, String firstJson, String second, String secondJson, Doubt doubt) {
        node.set("shop/_base/owner", "1");
        call.meanwhile = () -> node.setElsewhere(first, firstJson);

        assertEquals(
                doubt,
                refused(ChangeRefusal.Doubtful.class, commit(second, secondJson))
                        .doubt());
        assertEquals(Optional.of(firstJson), node.valueOf(first));
        assertNotEquals(Optional.of(secondJson), node.valueOf(second));
    }

    @Test
    void anOrdinaryChangeIsNotHeldUpByItsNeighbours() {
        long before = node.set("shop/prod/ratio", "0.5");
        call.meanwhile = () -> node.setElsewhere("shop/prod/ratio", "0.6");

        // Each proposal takes two revisions, also if it is overtaken.
        assertEquals(before + 4, done(commit("shop/prod/ratio", "0.7")).agreed().revision());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
        shop/prod/DB_POOL  | 1          | shop/prod/db/pool  | 2
        shop/prod/db/pool  | 1          | shop/prod/DB_POOL  | 2
        shop/prod/max-size | 1          | shop/prod/maxSize  | 2
        shop/prod/db       | {"pool":1} | shop/prod/DB_POOL  | {"pool":2}
        """)
    void theLaterOfTwoNewSpellingsWritesBoth(String first, String firstJson, String second, String expected) {
        node.set("shop/prod/owner", "1");
        call.meanwhile = () -> node.setElsewhere(first, firstJson);

        done(commit(second, "2"));
        assertEquals(Optional.of(expected), node.valueOf(first));
    }

    @Test
    void aNewMemberOfAnObjectIsANewSpelling() {
        node.set("shop/prod/db", "{\"host\":1}");
        call.meanwhile = () -> node.setElsewhere("shop/prod/DB_POOL", "1");

        done(commit("shop/prod/db", "{\"host\":1,\"pool\":2}"));
        assertEquals(Optional.of("2"), node.valueOf("shop/prod/DB_POOL"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        shop/prod/key1         | shop/prod/key2
        shop/prod/key          | shop/prod/key
        shop/prod/db/pool      | shop/test/DB_POOL
        shop/preview-1001/x    | shop/preview-1002/x
        shop/prod-eu/x         | shop/prod-us/x
        billing/prod/x         | shipping/production/x
        service1/canary/x      | service2/canary/x
        service-a/_base/x      | service-b/_base/x
        """)
    void newNamesThatCannotBeConfusedDoNotOvertakeEachOther(String first, String second) {
        node.set("shop/_base/owner", "1");
        call.meanwhile = () -> node.setElsewhere(first, "1");

        done(commit(second, "2"));
        assertEquals(1, call.submitted.size());
    }

    /** All changes are checked before the first one is proposed. */
    @ParameterizedTest
    @ValueSource(strings = {"shop/prod/key-%d", "shop/preview-%d/pool", "service-%d/prod/pool"})
    void fiftyConcurrentNewNamesTakeOneAttemptEach(String pattern) throws InterruptedException, ExecutionException {
        var checked = new Phaser(50);
        List<Callable<Integer>> changes = IntStream.range(0, 50)
                .<Callable<Integer>>mapToObj(number -> () -> {
                    ServiceFixture.Call own = node.call();
                    own.meanwhile = checked::arriveAndAwaitAdvance;
                    try {
                        done(node.service.commit(own.context(), node.release(change(pattern.formatted(number), "1"))));
                    } finally {
                        checked.forceTermination();
                    }
                    return own.submitted.size();
                })
                .toList();

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Integer> attempts : threads.invokeAll(changes)) {
                assertEquals(1, attempts.get());
            }
        }
    }

    @Test
    void aNewValueForAnExistingNameCarriesNoGuard() {
        node.set("shop/prod/pool", "1");

        done(commit("shop/prod/pool", "2"));
        assertEquals(
                Optional.empty(),
                assertInstanceOf(ConfigCommand.ProposeChecked.class, call.submitted.getFirst())
                        .unchanged());
    }

    @Test
    void aNewNameCarriesNoGuardWhileOlderNodesMayRun() {
        try (var older = new ServiceFixture(EntryCodec.LEVEL_OF_INTENDED_CONFIG - 1)) {
            older.set("shop/prod/pool", "1");
            assertEquals(Optional.of("1"), older.valueOf("shop/prod/pool"));
        }
    }

    @Test
    void aRivalThatTheCallerMayNotReadRefusesNothing() {
        permitOnly("ordres/");
        call.meanwhile = () -> node.setElsewhere("orders/prod/x", "1");

        assertEquals(List.of(), done(commit("ordres/prod/x", "2")).warnings());
    }

    @Test
    void anEditOfAListKeepsAConcurrentOneAndIsNotRepeated() {
        node.set(HOSTS, "[1,2,3]");
        call.idempotencyKey = Optional.of("once");
        call.meanwhile = () -> node.setElsewhere(HOSTS, "[7,2,3]");

        Released first = done(commit(HOSTS + "[1]", "9"));
        assertEquals(Optional.of("[7,9,3]"), node.valueOf(HOSTS));

        node.set(HOSTS, "[0,0]");
        Released second = done(commit(HOSTS + "[1]", "9"));
        assertTrue(second.agreed().replayed());
        assertEquals(first.changes(), second.changes());
        assertEquals(Optional.of("[0,0]"), node.valueOf(HOSTS));
    }

    @Test
    void theConditionOfTheRequesterStillHolds() {
        long revision = node.set(HOSTS, "[1,2,3]");
        ReleaseTerms terms = TERMS.onlyIf(Optional.of(new UnchangedSince(List.of(Bytes.utf8("mail/")), revision)));
        call.meanwhile = () -> node.setElsewhere("mail/prod/x", "1");

        for (int attempt = 0; attempt < 2; attempt++) {
            Optional<Outcome> outcome = refused(ChangeRefusal.NotCommitted.class, commit(HOSTS + "[1]", "9", terms))
                    .outcome();
            assertInstanceOf(Outcome.ConfigChanged.class, outcome.orElseThrow());
            call.meanwhile = () -> {};
        }
        assertEquals(Optional.of("[1,2,3]"), node.valueOf(HOSTS));
    }

    @Test
    void allSpellingsGetTheValueUnlessOneMayNotBeWrittenOrTheAuthorInsists() {
        String variable = "shop/prod/DB_POOL";
        node.set(variable, "1");
        done(commit("shop/prod/db/pool", "2"));
        assertEquals(Optional.of("2"), node.valueOf(variable));

        Need forbidden = Need.of(Verb.WRITE, AccessKind.CONFIG, Key.of(variable));
        call.permits = need -> !need.equals(forbidden);
        assertEquals(
                Doubt.OTHER_SPELLING,
                refused(ChangeRefusal.Doubtful.class, commit("shop/prod/db/pool", "3"))
                        .doubt());

        call.permits = need -> true;
        call.allowed = Set.of(Doubt.OTHER_SPELLING);
        done(commit("shop/prod/db/pool", "3"));
        assertEquals(Optional.of("2"), node.valueOf(variable));
    }

    @Test
    void aNewLayerPassesIfASlowPeerMayHaveItsReaders() {
        node.set("shop/prod/x", "1");
        refused(ChangeRefusal.Doubtful.class, commit("shop/production/x", "2"));

        node.peersRespond = false;
        done(commit("shop/production/x", "2"));
    }

    @Test
    void aNewLayerPassesIfAnInstanceOfItsServiceReadsIt() {
        node.set("shop/prod/x", "1");
        List<Sighting> reader = List.of(new Sighting("web-1", List.of(), List.of("production"), "n1", 0, null));

        node.instances = Map.of("mail", reader);
        refused(ChangeRefusal.Doubtful.class, commit("shop/production/x", "2"));
        node.instances = Map.of("shop", reader);
        done(commit("shop/production/x", "2"));
    }

    @Test
    void aLayerThatTheCallerMayNotReadIsNeverSuggested() {
        node.set("shop/prod/x", "1");
        permitOnly("shop/production/");

        done(commit("shop/production/x", "2"));
    }

    @Test
    void aStrayPathThatTheCallerMayNotReadPasses() {
        node.set("shop/prod/x", "1");
        call.permits = need -> need instanceof Need.Of of && of.verb() == Verb.WRITE;

        done(commit("/shop/prod/x", "2"));
    }

    /** The state machine would refuse a condition on a layer that its author may not read. */
    @Test
    void theGuardNamesOnlyWhatTheCallerMayRead() {
        node.set("shop/prod/ratio", "1");
        permitOnly("shop/prod/");

        done(commit("shop/prod/ratio", "0.5"));
        var command = assertInstanceOf(ConfigCommand.ProposeChecked.class, call.submitted.getFirst());
        assertEquals(
                Set.of(Bytes.utf8("shop/prod/ratio")),
                Set.copyOf(command.unchanged().orElseThrow().prefixes()));
    }

    @Test
    void anElementDoesNotChangeAListThatTheCallerMayNotWrite() {
        node.set(HOSTS, "[1,2,3]");
        call.permits = need -> !need.equals(Need.of(Verb.WRITE, AccessKind.CONFIG, Key.of(HOSTS)));

        refused(ChangeRefusal.Doubtful.class, commit(HOSTS + "[1]", "9"));
        call.allowed = Set.of(Doubt.LIST_ELEMENT, Doubt.OTHER_SPELLING);
        done(commit(HOSTS + "[1]", "9"));
        assertEquals(Optional.of("[1,2,3]"), node.valueOf(HOSTS));
    }

    @Test
    void anEditOfAnObjectForAnotherSpellingKeepsAConcurrentOne() {
        node.set("shop/prod/db", "{\"pool\":1,\"host\":1}");
        call.meanwhile = () -> node.setElsewhere("shop/prod/db", "{\"pool\":1,\"host\":7}");

        done(commit("shop/prod/DB_POOL", "2"));
        assertEquals(Optional.of("{\"pool\":2,\"host\":7}"), node.valueOf("shop/prod/db"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPreconditionHoldsAlthoughOtherSpellingsAreWrittenToo(boolean isRacing) {
        node.set("shop/prod/DB_POOL", "1");
        long revision = node.set("shop/prod/db/pool", "1");
        var ifMatch =
                new Precondition(new Precondition.Match.OneOf(List.of(revision)), new Precondition.Match.Absent());
        Runnable other = () -> node.setElsewhere("shop/prod/db/pool", "7");
        if (isRacing) {
            call.meanwhile = other;
        } else {
            other.run();
        }

        refused(
                ChangeRefusal.Foreseen.class,
                commit("shop/prod/db/pool", "2", ReleaseTerms.of(TERMS.quorum(), TERMS.appliedBy(), ifMatch, "")));
        assertEquals(Optional.of("7"), node.valueOf("shop/prod/DB_POOL"));
    }

    @Test
    void anOutdatedViewIsReportedBeforeASlip() {
        long revision = node.set("shop/prod/owner", "1");
        node.set("shop/prod/on", "true");
        ReleaseTerms terms = TERMS.onlyIf(Optional.of(new UnchangedSince(List.of(Bytes.utf8("shop/")), revision)));

        assertInstanceOf(
                Outcome.ConfigChanged.class,
                refused(ChangeRefusal.NotCommitted.class, commit("shop/prod/on", "\"false\"", terms))
                        .outcome()
                        .orElseThrow());
    }

    @Test
    void aNameThatIsTooDeepForItsListIsRefused() {
        node.set("a/b/h", "[1]");

        assertEquals(
                Doubt.LIST_ELEMENT,
                refused(ChangeRefusal.Doubtful.class, commit("a/b/h[1]" + ".a".repeat(505), "1"))
                        .doubt());
        done(commit("a/b/h[1]" + ".a".repeat(31), "1"));
        assertEquals(Optional.of("[1," + "{\"a\":".repeat(31) + "1" + "}".repeat(31) + "]"), node.valueOf("a/b/h"));
    }

    @Test
    void withoutMemoryForTheCheckOnlyALoneElementIsRefused() {
        node.set("shop/prod/on", "true");
        call.hasMemory = false;

        done(commit("shop/prod/on", "\"false\""));
        assertEquals(
                Doubt.LIST_ELEMENT,
                refused(ChangeRefusal.Doubtful.class, commit(HOSTS + "[1]", "9"))
                        .doubt());
    }
}
