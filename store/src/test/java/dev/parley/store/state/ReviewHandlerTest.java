package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.plan;
import static dev.parley.store.state.ConfigProposalFixtures.put;
import static dev.parley.store.state.ConfigProposalFixtures.release;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.Propose;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.RolloutCommand.Wish;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.command.Submission;
import dev.parley.store.command.WithCensus;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Dora opens reviews, and Lea and Leo decide on them. {@link ProtectionTest} covers who may approve. */
final class ReviewHandlerTest {
    private static final Key PREFIX = Key.of("orders/prod/");
    private static final Bytes SCHEMA = Bytes.utf8("{}");
    private static final SchemaEdit PUT_SCHEMA = new SchemaEdit(PREFIX, Optional.of(SCHEMA), false);
    private static final SchemaEdit DELETE_SCHEMA = new SchemaEdit(PREFIX, Optional.empty(), false);
    private static final Propose CHANGE = release(put("orders/prod/pool", "2"));
    private static final RolloutPlan CANARY = plan(1, new Audience(10, List.of()));

    private final StateScript script = new StateScript();

    @BeforeEach
    void start() {
        script.run(new LeaderCommand.RaiseFormatLevel(script.leadUpgraded(), EntryCodec.FORMAT_LEVEL));
        List.of("dora", "lea", "leo").forEach(user -> admin(new AccessCommand.PutUser(user, List.of(Access.ROOT), "")));
        admin(new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));
    }

    private Outcome as(String user, Command command) {
        return script.run(Submission.of(command).by(user));
    }

    private Outcome admin(Command command) {
        Outcome outcome = as(Submission.OPERATOR, command);
        return assertInstanceOf(Outcome.Done.class, outcome, outcome::toString);
    }

    private List<String> eventsFrom(long sequence) {
        return ClusterEvents.from(script.map, sequence).stream()
                .map(ClusterEvents.ClusterEvent::name)
                .toList();
    }

    private Outcome open(Optional<ProposeChecked> entries, SchemaEdit... schemas) {
        var effect = new ReviewedChange.Effect(Bytes.utf8("digest"), script.revision());
        return as(
                "dora",
                new ReviewCommand.OpenReviewOfEffect(
                        new ReviewedChange(entries, List.of(schemas), "", Optional.of(effect)), 0));
    }

    private Outcome open(Propose proposal) {
        return open(Optional.of(new ProposeChecked(proposal, Optional.empty(), Optional.empty(), 0)));
    }

    private Outcome open(SchemaEdit schema) {
        return open(Optional.empty(), schema);
    }

    private static long reviewOf(Outcome outcome) {
        return assertInstanceOf(Outcome.ReviewStored.class, outcome).review();
    }

    private Outcome approve(String user, long review) {
        return as(user, new ReviewCommand.ApproveReview(review, script.revision(), 5_000));
    }

    private long rollOutWith(SchemaEdit schema) {
        var entries = new ProposeChecked(CHANGE, Optional.of(CANARY), Optional.empty(), 0);
        long review = reviewOf(open(Optional.of(entries), schema));
        return assertInstanceOf(Outcome.Proposed.class, approve("lea", review)).proposal();
    }

    private boolean hasSchema(Key prefix) {
        return script.map
                .liveAt(Keyspace.CONFIG_SCHEMA, prefix, script.revision())
                .isPresent();
    }

    @Test
    void aChangeThatCannotBeAppliedIsRefusedBeforeAnyoneReviewsIt() {
        assertEquals(new Outcome.SchemaUnknown(PREFIX), open(DELETE_SCHEMA));
        var twoVotes =
                new Propose(CHANGE.changes(), new Propose.Quorum.Exactly(2), Command.Precondition.NONE, "", 5_000);
        assertEquals(new Outcome.QuorumImpossible(2, 1), open(twoVotes));
        admin(CHANGE);
        assertInstanceOf(Outcome.PathConflict.class, open(release(put("orders/prod/pool/size", "1"))));
    }

    @Test
    void aRunningRolloutBlocksBothOpeningAndApprovingAReviewOfItsSchema() {
        long review = reviewOf(open(PUT_SCHEMA));
        admin(new RolloutCommand.ProposeRollout(CHANGE, CANARY));
        assertInstanceOf(Outcome.InRollout.class, open(PUT_SCHEMA));
        assertInstanceOf(Outcome.InRollout.class, approve("lea", review));
    }

    @Test
    void aCheckedApprovalReleasesAChangeToAnApplicationWithASchema() {
        admin(new ProposeChecked(
                release(put("orders/_schema", "{}")), Optional.empty(), Optional.empty(), script.revision()));
        assertInstanceOf(Outcome.Proposed.class, approve("lea", reviewOf(open(CHANGE))));
    }

    @Test
    void aRolloutAddsASchemaAtItsStartButDeletesOneOnlyWhenItFinishes() {
        long adding = rollOutWith(PUT_SCHEMA);
        assertTrue(hasSchema(PREFIX));
        admin(new RolloutCommand.SteerRollout(adding, Wish.FINISH, ""));

        long deleting = rollOutWith(DELETE_SCHEMA);
        assertTrue(hasSchema(PREFIX));
        long before = script.revision();
        admin(new RolloutCommand.SteerRollout(deleting, Wish.FINISH, ""));
        assertFalse(hasSchema(PREFIX));
        assertTrue(script.map.revision(before + 1).orElseThrow().changes().stream()
                .anyMatch(change -> change.keyspace() == Keyspace.CONFIG_SCHEMA));
    }

    @Test
    void aRolloutDoesNotDeleteASchemaThatWasReplacedAfterItsStart() {
        Key prefix = Key.of("orders/dev/");
        admin(new ConfigCommand.PutSchema(prefix, SCHEMA, 0));
        long rollout = rollOutWith(new SchemaEdit(prefix, Optional.empty(), false));
        admin(new ConfigCommand.PutSchema(prefix, Bytes.utf8("true"), 0));
        admin(new RolloutCommand.SteerRollout(rollout, Wish.FINISH, ""));
        assertTrue(hasSchema(prefix));
    }

    @Test
    void aReviewKeepsTheCensusThatItWasOpenedWith() {
        var census = new Census(List.of(), true, 0, "");
        var opening = new ReviewCommand.OpenReview(new ProposeChecked(CHANGE, Optional.empty(), Optional.empty(), 0));
        long review = reviewOf(as("dora", new WithCensus(census, List.of(), opening)));
        assertEquals(Optional.of(census), Rollouts.census(script.map, review));
    }

    @Test
    void everyStepOfAReviewRaisesAnEvent() {
        admin(new ProtectionCommand.Protect(
                new ProtectedScope.Selection(List.of(ProtectedScope.profile("prod"))),
                new ProtectionPolicy(2, List.of(), List.of(), Duration.ZERO)));
        long first = ClusterEvents.next(script.map);
        as("lea", new ReviewCommand.RejectReview(reviewOf(open(PUT_SCHEMA)), "too early"));
        long review = reviewOf(open(PUT_SCHEMA));
        approve("lea", review);
        approve("leo", review);
        assertEquals(
                List.of("review_opened", "review_rejected", "review_opened", "review_approved", "review_approved"),
                eventsFrom(first));
    }
}
