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
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
