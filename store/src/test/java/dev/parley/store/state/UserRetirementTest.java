package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.plan;
import static dev.parley.store.state.ConfigProposalFixtures.put;
import static dev.parley.store.state.ConfigProposalFixtures.release;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Permissions;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.LockName;
import dev.parley.store.rollout.Audience;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposals;
import dev.parley.store.view.Locks;
import dev.parley.store.view.Protections;
import dev.parley.store.view.References;
import dev.parley.store.view.Review;
import dev.parley.store.view.Reviews;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing passes from a deleted user or role to a later one of the same name. Each test begins at the format level before that rule. */
final class UserRetirementTest {
    private static final ProtectedScope PROD = ProtectedScope.prefix("orders/prod/");
    private static final ConfigCommand.Propose CHANGE = release(put("orders/prod/pool", "2"));
    private static final LockName SEMAPHORE = new LockName(LockName.Kind.SEMAPHORE, "printers");

    private final StateScript script = new StateScript();
    private long epoch;

    @BeforeEach
    void start() {
        epoch = script.leadUpgraded();
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_PLANS - 1));
        admin(role("writers", "read config *", "write config *", "write key *"));
        admin(role("leads"));
        admin(new AccessCommand.PutUser("admin", List.of(Access.ROOT), ""));
        Stream.of("dora", "deploy", "lea", "leo").forEach(this::create);
        admin(new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));
        protect();
    }

    private static Command role(String name, String... permissions) {
        return new AccessCommand.PutRole(
                name,
                new Permissions(Stream.of(permissions)
                        .map(text -> PermissionText.parse(text).orElseThrow())
                        .toList()));
    }

    private void protect(String... approverRoles) {
        admin(new ProtectionCommand.Protect(
                new ProtectedScope.Selection(List.of(PROD)),
                new ProtectionPolicy(2, List.of(approverRoles), List.of("deploy"), Duration.ZERO)));
    }

    private void upgrade() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_PLANS));
    }

    private Outcome as(String user, Command command) {
        return script.run(Submission.of(command).by(user));
    }

    private void admin(Command command) {
        Outcome outcome = as(Submission.OPERATOR, command);
        assertInstanceOf(Outcome.Done.class, outcome, outcome::toString);
    }

    private void create(String user) {
        Outcome stored = as(Submission.OPERATOR, new AccessCommand.PutUser(user, List.of("writers"), ""));
        long revision =
                Access.user(script.map, user, script.revision()).orElseThrow().revision();
        assertEquals(new Outcome.AccessStored(revision, true), stored);
    }

    private void replace(String user, boolean isDeletedBeforeUpgrade) {
        if (!isDeletedBeforeUpgrade) {
            upgrade();
        }
        admin(new AccessCommand.DeleteUser(user));
        upgrade();
        create(user);
    }

    private long open(String author) {
        var change = new ConfigCommand.ProposeChecked(CHANGE, Optional.empty(), Optional.empty(), 0);
        return assertInstanceOf(Outcome.ReviewStored.class, as(author, new ReviewCommand.OpenReview(change)))
                .review();
    }

    private Outcome approve(String user, long review) {
        return as(user, new ReviewCommand.ApproveReview(review, 0, 5_000));
    }

    private Review review(long id) {
        return Reviews.find(script.map, script.revision(), id).orElseThrow();
    }

    private List<String> exemptUsers() {
        return Protections.all(script.map, script.revision())
                .getFirst()
                .policy()
                .exemptUsers();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anExemptionEnds(boolean isDeletedBeforeUpgrade) {
        replace("deploy", isDeletedBeforeUpgrade);
        assertInstanceOf(Outcome.NeedsReview.class, as("deploy", CHANGE));
        assertEquals(List.of(), exemptUsers());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anApprovalEnds(boolean isDeletedBeforeUpgrade) {
        long id = open("dora");
        approve("lea", id);
        replace("lea", isDeletedBeforeUpgrade);
        assertEquals(new Outcome.ReviewStored(id), approve("leo", id));
        assertEquals(List.of("leo"), review(id).approvers());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void openReviewsCloseAndNoReviewBelongsToTheNewUser(boolean isDeletedBeforeUpgrade) {
        long withdrawn = open("dora");
        as("dora", new ReviewCommand.RejectReview(withdrawn, "typo"));
        long waiting = open("dora");
        long other = open("leo");
        replace("dora", isDeletedBeforeUpgrade);

        assertEquals(new Outcome.ReviewClosed(waiting), approve("lea", waiting));
        assertEquals("dora (deleted)", review(waiting).author());
        assertEquals("dora (deleted)", review(withdrawn).author());
        assertEquals(
                new Review.Status.Rejected("dora", "typo"), review(withdrawn).status());
        assertEquals(new Outcome.ReviewStored(other), approve("lea", other));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRolloutLosesItsExemptionEvenIfTheNewUserGetsOne(boolean isDeletedBeforeUpgrade) {
        var start = new RolloutCommand.ProposeRollout(CHANGE, plan(1, new Audience(10, List.of())));
        long id = assertInstanceOf(Outcome.Proposed.class, as("deploy", start)).proposal();
        replace("deploy", isDeletedBeforeUpgrade);
        protect();

        assertEquals(
                Rollout.State.PAUSED,
                Rollouts.find(script.map, id).orElseThrow().state());
        assertInstanceOf(
                Outcome.NeedsReview.class,
                as("deploy", new RolloutCommand.SteerRollout(id, RolloutCommand.Wish.FINISH, "")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"dora", "leo"})
    void aVoteEndsWithItsAuthorOrApprover(String user) {
        for (int i = 2; i <= 3; i++) {
            script.run(
                    new MemberCommand.RegisterMember("n" + i, new UUID(i, i), "http://n" + i, EntryCodec.FORMAT_LEVEL));
        }
        long id = open("dora");
        approve("lea", id);
        long proposal =
                assertInstanceOf(Outcome.Proposed.class, approve("leo", id)).proposal();
        replace(user, false);

        assertInstanceOf(
                ConfigProposal.Verdict.Aborted.class,
                ConfigProposals.find(script.map, proposal).orElseThrow().verdict());
        assertEquals(user.equals("dora"), review(id).isClosed());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRememberedAnswerIsOnlyRepeatedToItsOwnUser(boolean isAnsweredBeforeUpgrade) {
        var once = Optional.of(new Submission.Idempotency("key", Bytes.utf8("request")));
        Submission write = new Submission(StateScript.put("a", "1"), "", once, List.of()).by("dora");
        if (!isAnsweredBeforeUpgrade) {
            upgrade();
        }
        script.run(write);
        upgrade();
        assertInstanceOf(Outcome.Replayed.class, script.run(write));

        replace("dora", false);
        assertInstanceOf(Outcome.Stored.class, script.run(write));
        assertInstanceOf(Outcome.Replayed.class, script.run(write));
    }

    @Test
    void beforeTheUpgradeADeletionChangesNothingElse() {
        open("deploy");
        long before = script.revision();
        admin(new AccessCommand.DeleteUser("deploy"));
        create("deploy");
        assertEquals(before + 2, script.revision());
        assertEquals(List.of("deploy"), exemptUsers());
    }

    private String refusal(String user, Command command) {
        return assertInstanceOf(Outcome.AccessRefused.class, as(user, command)).toString();
    }

    @Test
    void aRoleOfApproversCannotBeDeleted() {
        upgrade();
        protect("leads");
        admin(role("staff", "manage access *"));
        admin(new AccessCommand.PutUser("sam", List.of("staff"), ""));
        var delete = new AccessCommand.DeleteRole("leads");

        assertTrue(refusal("admin", delete).contains("the protection of the prefix orders/prod/"));
        assertTrue(refusal("sam", delete).contains("a prefix that you may not read"));
        admin(role("leads", "read config *"));
        protect();
        admin(delete);
    }

    @Test
    void aNewRoleDoesNotApproveInPlaceOfOneThatWasDeletedBeforeTheUpgrade() {
        protect("leads");
        admin(new AccessCommand.DeleteRole("leads"));
        upgrade();

        assertTrue(refusal("admin", role("leads")).contains("orders/prod/"));
        protect(Access.ROOT);
        admin(role("leads"));
    }

    @Test
    void theReferencesToAnApplicationAreThoseAtTheRevision() {
        admin(role("app", "read secret orders/prod/*"));
        admin(role("neighbours", "read config orders*", "read key orders/*"));
        admin(new AccessCommand.PutUser("orders", List.of("app"), ""));
        admin(new ConfigCommand.PutSchema(Key.of("orders/dev/"), Bytes.utf8("{}"), 0));
        long before = script.revision();
        admin(new AccessCommand.DeleteUser("orders"));

        assertEquals(
                List.of("SCHEMA orders/dev/", "PROTECTION orders/prod/", "ROLE app", "USER orders"),
                References.toApplication(script.map, before, "orders").stream()
                        .map(reference -> reference.kind() + " " + reference.name())
                        .toList());
        assertEquals(
                3,
                References.toApplication(script.map, script.revision(), "orders")
                        .size());
    }

    @Test
    void aFreePermitSkipsAllWaitersOfADeletedUser() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_WORKERS));
        admin(role("writers", "write lock *"));
        assertInstanceOf(Outcome.LockGranted.class, as("lea", acquire("holder", 1)));
        // The head of the queue needs both permits, so it keeps the free one from the later waiters.
        assertInstanceOf(Outcome.LockQueued.class, as("dora", acquire("head", 2)));
        assertInstanceOf(Outcome.LockQueued.class, as("dora", acquire("second", 1)));
        assertInstanceOf(Outcome.LockQueued.class, as("leo", acquire("successor", 1)));
        long before = script.revision();

        admin(new AccessCommand.DeleteUser("dora"));

        // Watchers would also see a grant that the same command releases again.
        Set<String> everHeld = LongStream.rangeClosed(before, script.revision())
                .boxed()
                .flatMap(revision -> Locks.holders(script.map, SEMAPHORE, revision).stream())
                .map(holder -> holder.claim().owner())
                .collect(Collectors.toSet());
        assertEquals(Set.of("holder", "successor"), everHeld);
    }

    private static Command acquire(String owner, int permits) {
        var lease = new Command.LeaseChoice.Own(Duration.ofMinutes(1));
        return new LockCommand.Acquire(SEMAPHORE, owner, lease, permits, 2, Bytes.EMPTY, true);
    }

    @Test
    void aDeletedUserLeavesTheQueueOfEveryLock() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_WORKERS));
        admin(role("writers", "write lock *"));
        var lease = new Command.LeaseChoice.Own(Duration.ofMinutes(1));
        var locks = List.of(new LockName(LockName.Kind.LOCK, "a"), new LockName(LockName.Kind.LOCK, "b".repeat(128)));
        for (LockName lock : locks) {
            var acquire = new LockCommand.Acquire(lock, "owner", lease, 1, 1, Bytes.EMPTY, true);
            as("lea", acquire);
            assertInstanceOf(Outcome.LockQueued.class, as("dora", acquire));
        }
        admin(new AccessCommand.DeleteUser("dora"));
        for (LockName lock : locks) {
            assertEquals(List.of(), Locks.find(script.map, lock).orElseThrow().waiters());
        }
    }

    @Test
    void anExemptRolloutPausesAsSoonAsItsAuthorIsDeleted() {
        upgrade();
        var start = new RolloutCommand.ProposeRollout(CHANGE, plan(1, new Audience(10, List.of())));
        long id = assertInstanceOf(Outcome.Proposed.class, as("deploy", start)).proposal();
        admin(new AccessCommand.DeleteUser("deploy"));
        assertEquals(
                Rollout.State.PAUSED,
                Rollouts.find(script.map, id).orElseThrow().state());
    }

    @Test
    void closingTheReviewOfADeletedAuthorRaisesAnEvent() {
        upgrade();
        open("dora");
        admin(new AccessCommand.DeleteUser("dora"));
        assertEquals(
                "review_rejected", ClusterEvents.from(script.map, 0).getLast().name());
    }
}
