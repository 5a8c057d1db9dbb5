package dev.parley.coordination.config.service;

import static dev.parley.coordination.config.service.ServiceFixture.TERMS;
import static dev.parley.coordination.config.service.ServiceFixture.change;
import static dev.parley.coordination.config.service.ServiceFixture.done;
import static dev.parley.coordination.config.service.ServiceFixture.refused;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.change.Agreed;
import dev.parley.coordination.config.change.ChangeEffect;
import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.change.ChangeResult;
import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.change.Doubts;
import dev.parley.coordination.config.change.DryRun;
import dev.parley.coordination.config.change.Flaw;
import dev.parley.coordination.config.change.Release;
import dev.parley.coordination.config.change.Released;
import dev.parley.coordination.config.change.ShownValue;
import dev.parley.coordination.config.intent.EditEntries;
import dev.parley.coordination.config.intent.Intent;
import dev.parley.coordination.config.intent.IntentPlan;
import dev.parley.coordination.config.intent.Promote;
import dev.parley.coordination.config.intent.Rollback;
import dev.parley.coordination.config.intent.Undo;
import dev.parley.coordination.config.review.ReviewRequest;
import dev.parley.coordination.config.service.ServiceFixture.Call;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules of a change, without a server. */
class ConfigServiceTest {
    private static final String LAYER = "orders/prod/";
    private static final String POOL = LAYER + "pool";
    private static final String PASSWORD = LAYER + "password";

    private final ServiceFixture node = new ServiceFixture();
    private final ConfigService service = node.service;
    private final Call call = node.call();

    @AfterEach
    void close() {
        node.close();
    }

    private ChangeResult<Released> commit(String path, String json) {
        return service.commit(call.context(), node.release(change(path, json)));
    }

    private ChangeResult<IntentPlan> plan(Intent intent) {
        return service.plan(call.context(), intent, TERMS, true);
    }

    private ChangeResult<Released> carryOut(IntentPlan plan) {
        IntentPlan.Planned planned = plan.release().orElseThrow();
        return service.commit(
                call.context(), done(service.prepare(call.context(), planned.changes(), planned.terms())));
    }

    private static Rollback rollback(long revision) {
        return new Rollback(ConfigScope.prefix(Bytes.utf8(LAYER)), revision, false);
    }

    private enum Way {
        COMMIT,
        PREVIEW,
        PLAN,
        ROLLBACK,
        REVIEW
    }

    /** Tries to give {@link #PASSWORD} the plain text that it had at the revision. */
    private ChangeResult<?> unseal(Way way, long plainAt) {
        Release release = node.release(change(PASSWORD, "\"plain\""));
        return switch (way) {
            case COMMIT -> service.commit(call.context(), release);
            case PREVIEW -> service.preview(call.context(), release, DryRun.Detail.VALIDITY);
            case PLAN -> plan(new Intent.Entries(release.changes()));
            case ROLLBACK -> service.rollBack(call.context(), rollback(plainAt), TERMS, false);
            case REVIEW -> service.openReview(call.context(), new ReviewRequest(Optional.of(release), List.of(), ""));
        };
    }

    @ParameterizedTest
    @EnumSource
    void everyWayToChangeRefusesADoubtAfterThePermissionsAndUnlessItIsAllowed(Way way) {
        long plainAt = node.set(PASSWORD, "\"plain\"");
        String sealed = node.sealed(LAYER, "secret");
        node.set(PASSWORD, sealed);

        call.permits = need -> false;
        refused(ChangeRefusal.Denied.class, unseal(way, plainAt));
        call.permits = need -> true;
        ChangeRefusal.Doubtful doubtful = refused(ChangeRefusal.Doubtful.class, unseal(way, plainAt));
        assertEquals(Doubt.WOULD_UNSEAL, doubtful.doubt());
        assertEquals(PASSWORD, doubtful.path());
        assertEquals(Optional.of(sealed), node.valueOf(PASSWORD));

        call.allowed = Set.of(Doubt.WOULD_UNSEAL);
        if (way == Way.REVIEW) {
            // The review reaches the state machine, which wants access control for it.
            assertEquals(
                    Optional.of(new Outcome.NotEnforced()),
                    refused(ChangeRefusal.NotCommitted.class, unseal(way, plainAt))
                            .outcome());
        } else {
            done(unseal(way, plainAt));
        }
        assertEquals(
                Optional.of(way == Way.COMMIT || way == Way.ROLLBACK ? "\"plain\"" : sealed), node.valueOf(PASSWORD));
    }

    @Test
    void aCheckThatHasABugOrLacksMemoryLetsTheChangePass() {
        call.hasMemory = false;
        List<Runnable> obstructed =
                List.of(() -> call.context().reserve(1), () -> List.of().getFirst());
        obstructed.forEach(
                check -> assertDoesNotThrow(() -> Doubts.unlessAllowed(call.context(), Doubt.WOULD_UNSEAL, check)));
    }

    @Test
    void aChangeThatBecomesDoubtfulBeforeItsCommitIsCheckedAgain() {
        String sealed = node.sealed(LAYER, "secret");
        call.meanwhile = () -> node.setElsewhere(PASSWORD, sealed);
        refused(ChangeRefusal.Doubtful.class, commit(PASSWORD, "\"plain\""));
        assertEquals(Optional.of(sealed), node.valueOf(PASSWORD));
    }

    @Test
    void aRepeatedRequestGetsItsFirstResultEvenIfItIsDoubtfulByNow() {
        call.idempotencyKey = Optional.of("once");
        Agreed first = done(commit(PASSWORD, "\"plain\"")).agreed();
        String sealed = node.sealed(LAYER, "secret");
        node.set(PASSWORD, sealed);

        Agreed second = done(commit(PASSWORD, "\"plain\"")).agreed();
        assertFalse(first.replayed());
        assertTrue(second.replayed());
        assertEquals(first.revision(), second.revision());
        assertEquals(Optional.of(sealed), node.valueOf(PASSWORD));
    }

    @Test
    void aPlanChangesNothingAndItsReleaseDoesWhatItShows() {
        node.set("orders/test/pool", "20");
        node.set(POOL, "10");

        IntentPlan plan = done(plan(new Promote("orders", "test", "prod", List.of("pool"), false)));
        ChangeEffect effect =
                plan.release().orElseThrow().assessment().orElseThrow().effect().orElseThrow();
        assertEquals(
                List.of(new ChangeEffect.Value(
                        "pool", new ShownValue.Present(Bytes.utf8("10")), new ShownValue.Present(Bytes.utf8("20")))),
                effect.affected().stream()
                        .flatMap(target -> target.values().orElseThrow().stream())
                        .toList());
        assertEquals(Optional.of("10"), node.valueOf(POOL));

        done(carryOut(plan));
        assertEquals(Optional.of("20"), node.valueOf(POOL));
    }

    @Test
    void theReleaseOfAnOutdatedPlanIsRefused() {
        node.set(POOL, "10");
        IntentPlan plan = done(plan(new Intent.Remove("orders")));
        node.set(LAYER + "host", "\"db\"");
        assertInstanceOf(
                Outcome.ConfigChanged.class,
                refused(ChangeRefusal.NotCommitted.class, carryOut(plan))
                        .outcome()
                        .orElseThrow());
        assertEquals(Optional.of("10"), node.valueOf(POOL));
    }

    @Test
    void aWriterWhoMayNotReadLearnsNothingFromAPlan() {
        node.set(POOL, "10");
        call.permits = need -> need instanceof Need.Of of && of.verb() == Verb.WRITE;
        IntentPlan plan = done(plan(new Intent.Entries(change(POOL, "20"))));
        assertEquals(List.of(), plan.entries());
        assertEquals(Optional.empty(), plan.release().orElseThrow().assessment());
    }

    @Test
    void aSchemaIsRevealedOnlyToAWriter() {
        done(service.putSchema(
                call.context(), Key.of(POOL), Bytes.utf8("{\"type\":\"integer\"}"), Precondition.NONE, false));
        assertEquals(
                Key.of(POOL),
                refused(ChangeRefusal.Rejected.class, commit(POOL, "\"many\""))
                        .faults()
                        .getFirst()
                        .path());
        call.permits = need -> false;
        refused(ChangeRefusal.Denied.class, commit(POOL, "\"many\""));
    }

    @Test
    void anUndoKeepsALaterChange() {
        node.set(POOL, "10");
        long undone = node.set(POOL, "20");
        assertEquals(
                change(POOL, "10"),
                done(plan(new Undo(undone, "", false))).release().orElseThrow().changes());
        node.set(POOL, "30");
        assertEquals(
                Key.of(POOL),
                refused(ChangeRefusal.ChangedAgain.class, plan(new Undo(undone, "", false)))
                        .path());
    }

    @Test
    void aRollbackRestoresItsRevisionOnce() {
        long good = node.set(POOL, "10");
        node.set(POOL, "20");
        assertEquals(
                change(POOL, "10"),
                done(service.rollBack(call.context(), rollback(good), TERMS, false))
                        .changes());
        assertEquals(List.of("rolls back", "committed"), call.audit);
        assertEquals(
                Optional.empty(),
                done(service.rollBack(call.context(), rollback(good), TERMS, false))
                        .release());
        assertInstanceOf(
                ChangeRefusal.RevisionAhead.class,
                refused(
                                ChangeRefusal.FoundAt.class,
                                service.rollBack(call.context(), rollback(good + 100), TERMS, false))
                        .cause());
    }

    @Test
    void aFreezeIsNamedAndYieldsOnlyToAnEmergencyWithAReason() {
        done(service.submit(
                call.context(),
                new ProtectionCommand.Freeze(
                        new ProtectedScope.Selection(List.of(ProtectedScope.profile("prod"))), "")));
        assertInstanceOf(
                Outcome.Frozen.class,
                refused(ChangeRefusal.Restricted.class, commit(POOL, "10"))
                        .obstacles()
                        .getFirst());
        call.emergency = Optional.of("false");
        assertEquals(
                Flaw.BAD_PARAMETER,
                refused(ChangeRefusal.Invalid.class, commit(POOL, "10")).flaw());
        call.emergency = Optional.of("the pool is exhausted");
        done(commit(POOL, "10"));
        assertEquals(List.of("emergency", "committed"), call.audit);
    }

    @Test
    void aLackOfMemoryRefusesAPlanThatNeedsTheLayerButOnlyShortensAnEffect() {
        node.set(POOL, "10");
        call.hasMemory = false;
        refused(ChangeRefusal.Denied.class, plan(new EditEntries(change(POOL, "20"))));
        DryRun.Preview preview =
                done(service.preview(call.context(), node.release(change(POOL, "20")), DryRun.Detail.EFFECT));
        ChangeEffect effect = preview.assessment().effect().orElseThrow();
        assertEquals(List.of(), effect.affected());
        assertTrue(effect.omitted() > 0);
    }
}
