package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.delete;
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
import dev.parley.store.command.ComputedChange;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.EmergencyOverride;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.MemberCommand;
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
import dev.parley.store.config.ArchivedHistory;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.view.Access;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.Clearance;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposals;
import dev.parley.store.view.ConfigSchemas;
import dev.parley.store.view.Reviews;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Protections, reviews and freezes in the state machine. Dora is a developer, and Lea and Leo have the role leads. */
final class ProtectionTest {
    private static final String POOL = "orders/prod/pool";
    private static final ProtectedScope PROD = ProtectedScope.profile("prod");
    private static final RolloutPlan CANARY = plan(1, new Audience(100, List.of("zone=a")));

    private StateScript script;
    private long epoch;

    @BeforeEach
    void start() {
        script = new StateScript();
        epoch = script.leadUpgraded();
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL));
        var permissions = new Permissions(Stream.of("read config *", "write config *")
                .map(text -> PermissionText.parse(text).orElseThrow())
                .toList());
        admin(new AccessCommand.PutRole("developers", permissions));
        admin(new AccessCommand.PutRole("leads", permissions));
        setRoles("admin", "root");
        setRoles("dora", "developers");
        setRoles("deploy", "developers");
        setRoles("lea", "leads");
        setRoles("leo", "leads");
        admin(new AccessCommand.PutToken("t", "admin", Bytes.wrap(new byte[32]), 0));
        admin(new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));
        admin(release(put(POOL, "1")));
        tick();
    }

    private Outcome as(String user, Command command) {
        return script.run(Submission.of(command).by(user));
    }

    private void admin(Command command) {
        Outcome outcome = as(Submission.OPERATOR, command);
        assertInstanceOf(Outcome.Done.class, outcome, outcome::toString);
    }

    private void setRoles(String user, String... roles) {
        admin(new AccessCommand.PutUser(user, List.of(roles), ""));
    }

    private void tick() {
        script.clockMillis += 2_000;
        script.run(new LeaderCommand.Tick(epoch, script.clockMillis));
    }

    private static ProtectedScope.Selection only(ProtectedScope scope) {
        return new ProtectedScope.Selection(List.of(scope));
    }

    private void protect(ProtectedScope scope, int approvals, String role, int stageSeconds) {
        admin(new ProtectionCommand.Protect(
                only(scope),
                new ProtectionPolicy(approvals, List.of(role), List.of("deploy"), Duration.ofSeconds(stageSeconds))));
    }

    private void protect(int approvals) {
        protect(PROD, approvals, "leads", 0);
    }

    private void freeze() {
        admin(new ProtectionCommand.Freeze(only(PROD), "sale"));
    }

    private static Command opening(Optional<RolloutPlan> plan, ConfigChange change) {
        return new ReviewCommand.OpenReview(new ProposeChecked(release(change), plan, Optional.empty(), 0));
    }

    private long open(String author) {
        return reviewOf(as(author, opening(Optional.empty(), put(POOL, "2"))));
    }

    private static long reviewOf(Outcome outcome) {
        return assertInstanceOf(Outcome.ReviewStored.class, outcome).review();
    }

    private static long proposalOf(Outcome outcome) {
        return assertInstanceOf(Outcome.Proposed.class, outcome).proposal();
    }

    private Outcome approve(String user, long review) {
        return as(user, new ReviewCommand.ApproveReview(review, 0, 5_000));
    }

    private static Command rollout(RolloutPlan plan) {
        return new RolloutCommand.ProposeRollout(release(put(POOL, "2")), plan);
    }

    private static Command.ClientCommand steer(long id, Wish wish) {
        return new RolloutCommand.SteerRollout(id, wish, "");
    }

    private Rollout.State stateOf(long rollout) {
        return Rollouts.find(script.map, rollout).orElseThrow().state();
    }

    private void report(long rollout, boolean applied) {
        long since = Rollouts.find(script.map, rollout)
                .orElseThrow()
                .begun()
                .getFirst()
                .revision();
        admin(new RolloutCommand.NoteReaders(rollout, since, List.of("canary")));
        admin(new ConfigCommand.ReportConfig("canary", ConfigScope.path(Key.of(POOL)), since, applied, ""));
    }

    private long poolVersion() {
        return script.map
                .liveAt(Keyspace.CONFIG, Key.of(POOL), script.revision())
                .orElseThrow()
                .version();
    }

    /** From now on, a proposal waits for the vote of a second node. */
    private void addMembers() {
        for (int i = 2; i <= 3; i++) {
            script.run(
                    new MemberCommand.RegisterMember("n" + i, new UUID(i, i), "http://n" + i, EntryCodec.FORMAT_LEVEL));
        }
    }

    private ConfigProposal.Verdict vote(String node, long proposal) {
        script.open(node);
        script.run(new ConfigCommand.CastVote(proposal, true, ""));
        return ConfigProposals.find(script.map, proposal).orElseThrow().verdict();
    }

    /** Every protocol writes through commands, and this test also tries the kinds of commands that are added later. */
    @Test
    @Tag("slow")
    void noCommandButAnEmergencyChangesProtectedConfiguration() {
        assertEquals(
                Set.of("EmergencyOverride"),
                kindsThatChangeConfiguration(() -> protect(ProtectedScope.prefix(""), 1, "leads", 0)));
        Set<String> unprotected = kindsThatChangeConfiguration(() -> {});
        assertTrue(
                unprotected.containsAll(
                        Set.of("Propose", "ProposeChecked", "ProposeRollout", "PutSchema", "DeleteSchema")),
                unprotected::toString);
    }

    private Set<String> kindsThatChangeConfiguration(Runnable setUp) {
        Set<Keyspace> configuration = Set.of(Keyspace.CONFIG, Keyspace.CONFIG_TRAIL, Keyspace.CONFIG_SCHEMA);
        Set<String> kinds = new TreeSet<>();
        RandomRecords.kinds(Command.class).forEach(kind -> {
            start();
            admin(new ConfigCommand.PutSchema(Key.of("ka"), Bytes.utf8("{}"), 0));
            setUp.run();
            var random = new RandomRecords(new SplittableRandom(1));
            for (int i = 0; i < 60; i++) {
                long before = script.revision();
                Command command = (Command) random.any(kind);
                script.open(StateScript.NODE);
                as(Submission.OPERATOR, command);
                for (long revision = before + 1; revision <= script.revision(); revision++) {
                    if (script.map.revision(revision).orElseThrow().changes().stream()
                            .anyMatch(change -> configuration.contains(change.keyspace()))) {
                        kinds.add(kindOf(command));
                    }
                }
            }
        });
        return kinds;
    }

    private static String kindOf(Command command) {
        return command instanceof ComputedChange computed
                ? kindOf(computed.command())
                : command.getClass().getSimpleName();
    }

    @ParameterizedTest
    @CsvSource({
        "orders/prod/a, true",
        "orders/_base/a, true",
        "application/prod/a, true",
        "application/_base/a, true",
        "orders/_schema, true",
        "orders/staging/prod/a, false",
        "orders/production/a, false"
    })
    void aProfileIncludesEverythingThatFeedsIt(String path, boolean isCovered) {
        protect(1);
        assertEquals(isCovered, as("admin", release(put("other", "1"), put(path, "1"))) instanceof Outcome.NeedsReview);
    }

    @ParameterizedTest
    @CsvSource({
        "ord, true, true",
        "*, true, true",
        "*/*/pool, true, true",
        "*/pro, true, true",
        "orders/prod/POOL, true, true",
        "orders/_base/a, true, false",
        "billing/*/a, true, false",
        "*/staging/, false, false",
        "orders/pro/, false, false"
    })
    void aSchemaIsCoveredIfItCanApplyToACoveredPath(String prefix, boolean byProfile, boolean byPrefix) {
        var schema = new ConfigCommand.PutSchema(Key.of(prefix), Bytes.utf8("{}"), 0);
        protect(ProtectedScope.prefix("orders/prod/pool"), 1, "leads", 0);
        assertEquals(byPrefix, as("admin", schema) instanceof Outcome.NeedsReview);
        freeze();
        assertEquals(byProfile, as("admin", schema) instanceof Outcome.Frozen);
    }

    @Test
    void onlyDistinctApproversWhoStillHaveTheRoleCount() {
        protect(2);
        setRoles("dora", "leads");
        long review = open("dora");
        for (String user : List.of("dora", "deploy", "admin", Submission.OPERATOR)) {
            assertEquals(new Outcome.NotAnApprover(user.equals("dora"), List.of("leads")), approve(user, review));
        }
        reviewOf(approve("lea", review));
        reviewOf(approve("lea", review));
        setRoles("lea", "developers");
        reviewOf(approve("leo", review));
        assertEquals(1, poolVersion());

        setRoles("lea", "leads");
        proposalOf(approve("lea", review));
        assertEquals(2, poolVersion());
    }

    @Test
    void eachProtectionNeedsItsOwnApprovers() {
        protect(1);
        protect(ProtectedScope.prefix("orders/"), 1, "root", 0);
        long review = open("dora");
        reviewOf(approve("lea", review));
        assertEquals(new Outcome.NotAnApprover(false, List.of("root")), approve("leo", review));
        proposalOf(approve("admin", review));
    }

    @Test
    void twoApprovalsMakeOneReleaseEvenIfTheProposingNodeDies() {
        protect(1);
        addMembers();
        long review = open("dora");
        long proposal = proposalOf(approve("lea", review));

        // The first node writes nothing after its approval.
        script.open("n2");
        assertEquals(new Outcome.ReviewClosed(review), approve("leo", review));
        assertEquals(new Outcome.ReviewClosed(review), as("leo", new ReviewCommand.RejectReview(review, "")));
        vote("n2", proposal);
        assertEquals(new Outcome.ReviewClosed(review), approve("leo", review));
        assertEquals(2, poolVersion());
    }

    @Test
    void aReviewIsOpenAgainAfterItsProposalFails() {
        protect(1);
        addMembers();
        long review = open("dora");
        script.run(new ConfigCommand.AbortProposal(proposalOf(approve("lea", review))));
        vote("n2", proposalOf(approve("leo", review)));
        assertEquals(2, poolVersion());
    }

    @ParameterizedTest
    @CsvSource({
        "freeze, Frozen",
        "stricter, Superseded",
        "staged, NeedsRollout",
        "approver, Superseded",
        "author, ReviewOutdated",
        "layer, ReviewOutdated"
    })
    void anApprovedChangeIsCheckedAgainAtItsCommit(String interference, String refusal) {
        protect(1);
        addMembers();
        long proposal = proposalOf(approve("lea", open("dora")));
        switch (interference) {
            case "freeze" -> freeze();
            case "stricter" -> protect(2);
            case "staged" -> protect(PROD, 1, "leads", 1);
            case "approver" -> setRoles("lea", "developers");
            case "author" -> setRoles("dora");
            default -> vote("n3", proposalOf(as("deploy", release(put("orders/prod/other", "1")))));
        }
        var refused = assertInstanceOf(ConfigProposal.Verdict.Refused.class, vote("n2", proposal));
        assertEquals(refusal, refused.why().getClass().getSimpleName());
        assertEquals(1, poolVersion());
    }

    @Test
    void aNewProtectionStopsChangesThatAreUnderWay() {
        long rollout = proposalOf(as("dora", rollout(CANARY)));
        report(rollout, true);
        addMembers();
        long proposal = proposalOf(as("dora", release(put("billing/prod/a", "1"))));
        protect(1);
        tick();

        assertInstanceOf(ConfigProposal.Verdict.Refused.class, vote("n2", proposal));
        assertEquals(Rollout.State.PAUSED, stateOf(rollout));
        assertInstanceOf(Outcome.NeedsReview.class, as("lea", steer(rollout, Wish.CONTINUE)));
        freeze();
        as("dora", steer(rollout, Wish.ABORT));
        assertEquals(Rollout.State.ABORTED, stateOf(rollout));
    }

    @Test
    void aFreezePausesARolloutAndARejectionStillRevertsIt() {
        long rollout = proposalOf(as("dora", rollout(CANARY)));
        report(rollout, true);
        freeze();
        tick();
        assertEquals(Rollout.State.PAUSED, stateOf(rollout));
        assertInstanceOf(Outcome.Frozen.class, as("admin", steer(rollout, Wish.CONTINUE)));
        assertInstanceOf(Outcome.Frozen.class, as("admin", steer(rollout, Wish.FINISH)));

        report(rollout, false);
        assertEquals(Rollout.State.STOPPED, stateOf(rollout));
        assertEquals(Optional.empty(), Rollouts.stagedValue(script.map, Key.of(POOL), script.revision()));
    }

    @Test
    void aStagedProtectionBindsExemptUsersToo() {
        protect(PROD, 1, "leads", 2);
        assertInstanceOf(Outcome.NeedsRollout.class, as("deploy", rollout(CANARY)), "the stage is too short");
        protect(PROD, 1, "leads", 1);
        var none = RolloutPlan.Threshold.NONE;
        for (Command weak : List.of(
                release(put(POOL, "2")),
                opening(Optional.empty(), put(POOL, "2")),
                rollout(plan(1, new Audience(100, List.of()))),
                rollout(new RolloutPlan(CANARY.stages(), none, CANARY.silent())),
                rollout(new RolloutPlan(CANARY.stages(), CANARY.rejected(), none)))) {
            assertInstanceOf(Outcome.NeedsRollout.class, as("deploy", weak), weak::toString);
        }
        long rollout = proposalOf(as("deploy", rollout(CANARY)));
        assertInstanceOf(Outcome.NeedsRollout.class, as("admin", steer(rollout, Wish.FINISH)));
    }

    @ParameterizedTest
    @CsvSource({"1, false, true", "2, false, false", "0, true, false", "50, true, true", "51, true, false"})
    void aStagedProtectionAcceptsOnlyThresholdsThatAnyStageCanReach(int amount, boolean isPercent, boolean isAccepted) {
        protect(PROD, 1, "leads", 1);
        var threshold = new RolloutPlan.Threshold(amount, isPercent);
        for (RolloutPlan plan : List.of(
                new RolloutPlan(CANARY.stages(), threshold, CANARY.silent()),
                new RolloutPlan(CANARY.stages(), CANARY.rejected(), threshold))) {
            assertEquals(
                    isAccepted ? Outcome.ReviewStored.class : Outcome.NeedsRollout.class,
                    as("dora", opening(Optional.of(plan), put(POOL, "2"))).getClass());
        }
    }

    private Rollout.State continueAndTick(long rollout) {
        admin(steer(rollout, Wish.CONTINUE));
        tick();
        return stateOf(rollout);
    }

    @ParameterizedTest
    @CsvSource({"canary", "emergency", "relaxed"})
    void continuingDoesNotSkipARequiredStageThatNobodyRead(String remedy) {
        protect(PROD, 1, "leads", 1);
        long rollout = proposalOf(as("deploy", rollout(CANARY)));
        tick();
        assertEquals(Rollout.State.PAUSED, continueAndTick(rollout));
        assertEquals(1, poolVersion());

        switch (remedy) {
            case "canary" -> report(rollout, true);
            case "emergency" -> admin(new EmergencyOverride("new service", steer(rollout, Wish.CONTINUE)));
            default -> protect(1);
        }
        assertEquals(Rollout.State.FINISHED, continueAndTick(rollout));
    }

    @ParameterizedTest
    @CsvSource({"1, FINISHED", "2, PAUSED"})
    void continuingDoesNotSkipARequiredStageThatLostMostOfItsCanaries(int vanished, Rollout.State expected) {
        protect(PROD, 1, "leads", 1);
        long rollout = proposalOf(as("deploy", rollout(CANARY)));
        long since = script.revision();
        report(rollout, true);
        for (int i = 0; i < vanished; i++) {
            admin(new RolloutCommand.ReportTrial(rollout, since, "web-" + i, "s", TrialStatus.HEALTHY, "", 0));
        }
        for (int i = 0; i < 15; i++) {
            tick();
        }
        assertEquals(Rollout.State.PAUSED, stateOf(rollout));
        assertEquals(expected, continueAndTick(rollout));
    }

    @Test
    void anEmergencyNeedsThePermissionToManageAndRaisesAnEvent() {
        protect(PROD, 1, "leads", 1);
        freeze();
        var emergency = new EmergencyOverride("outage", release(put(POOL, "2")));
        assertEquals(new Outcome.Denied("manage config " + POOL), as("lea", emergency));
        long nextEvent = ClusterEvents.next(script.map);
        proposalOf(as("admin", emergency));

        assertEquals(2, poolVersion());
        var event = ClusterEvents.from(script.map, nextEvent).getFirst();
        assertEquals("config_emergency", event.name());
        assertTrue(event.data()
                .containsAll(List.of(
                        new ClusterEvents.Field("author", "admin"), new ClusterEvents.Field("reason", "outage"))));
    }

    @Test
    void withoutEnforcementAProtectionTrustsNoName() {
        protect(1);
        long review = open("dora");
        admin(new AccessCommand.SetMode(Access.Mode.OBSERVE.ordinal()));
        assertInstanceOf(Outcome.NeedsReview.class, as("deploy", release(put(POOL, "2"))));
        assertEquals(new Outcome.NotEnforced(), approve("lea", review));
        admin(new ProtectionCommand.Unprotect(only(PROD)));
    }

    @Test
    void theArchiveNamesAuthorAndApproversAfterTheReviewIsForgotten() {
        protect(1);
        long review = reviewOf(as("dora", opening(Optional.of(CANARY), delete(POOL))));
        report(proposalOf(approve("lea", review)), true);
        tick();
        for (int i = 0; i < Limits.REVIEWS_KEPT_MAX; i++) {
            reviewOf(as("dora", new ReviewCommand.RejectReview(open("dora"), "")));
        }
        admin(new Command.Compact(script.revision()));
        script = script.merged();

        assertEquals(Optional.empty(), Reviews.find(script.map, script.revision(), review));
        List<Optional<Clearance>> history = new ArrayList<>();
        ArchivedHistory.visit(
                script.map,
                KeyRange.ALL,
                Long.MAX_VALUE,
                items -> history.add(items.getFirst().clearance()));
        var approved = Optional.of(new Clearance("dora", review, List.of("lea"), Optional.empty()));
        assertEquals(List.of(approved, approved, Optional.empty()), history);
    }

    @Test
    void aReviewKnowsHowItsRolloutEndedAfterTheRolloutIsForgotten() {
        long review = reviewOf(as("dora", opening(Optional.of(CANARY), put(POOL, "2"))));
        long rollout = proposalOf(approve("lea", review));
        report(rollout, false);
        for (int i = 0; i < Limits.ROLLOUTS_KEPT_MAX; i++) {
            admin(steer(proposalOf(as("dora", rollout(CANARY))), Wish.FINISH));
        }

        assertEquals(Optional.empty(), Rollouts.find(script.map, rollout));
        assertEquals(
                Optional.of(Rollout.State.STOPPED),
                Reviews.find(script.map, script.revision(), review)
                        .flatMap(found -> Reviews.rolloutState(script.map, found)));
    }

    private long openWithEffect(String author, List<ConfigChange> changes, List<SchemaEdit> schemas) {
        Optional<ProposeChecked> entries = changes.stream()
                .findFirst()
                .map(change -> new ProposeChecked(release(change), Optional.empty(), Optional.empty(), 0));
        var effect = new ReviewedChange.Effect(Bytes.utf8("digest"), script.revision());
        var change = new ReviewedChange(entries, schemas, "", Optional.of(effect));
        return reviewOf(as(author, new ReviewCommand.OpenReviewOfEffect(change, 0)));
    }

    private Outcome approveAsOf(long checkedRevision, long review) {
        return as("lea", new ReviewCommand.ApproveReview(review, checkedRevision, 5_000));
    }

    private static Stream<Arguments> overtakingWrites() {
        return Stream.of(
                Arguments.of(POOL, "orders/_base/pool"),
                Arguments.of(POOL, "application/prod/pool"),
                Arguments.of("application/_base/pool", "billing/prod/pool"),
                Arguments.of("flag", "flag"));
    }

    @ParameterizedTest
    @MethodSource("overtakingWrites")
    void anApprovalWhoseCheckWasOvertakenMustBeCheckedAgain(String reviewed, String written) {
        long review = openWithEffect("dora", List.of(put(reviewed, "2")), List.of());
        long checked = script.revision();
        admin(release(put(written, "3")));
        assertEquals(ApplicationSchemas.CHECK_OUTDATED, approveAsOf(checked, review));
        proposalOf(approveAsOf(script.revision(), review));
    }

    @ParameterizedTest
    @MethodSource("overtakingWrites")
    void aWriteDuringTheVoteRefusesTheCommitOfAReview(String reviewed, String written) {
        long review = openWithEffect("dora", List.of(put(reviewed, "2")), List.of());
        addMembers();
        long other = proposalOf(as("deploy", release(put(written, "3"))));
        long proposal = proposalOf(approveAsOf(script.revision(), review));
        assertInstanceOf(ConfigProposal.Verdict.Committed.class, vote("n2", other));
        assertEquals(new ConfigProposal.Verdict.Refused(ApplicationSchemas.CHECK_OUTDATED), vote("n2", proposal));
    }

    @Test
    void aRolloutThatFinishesOvertakesACheckAndAnotherApplicationDoesNot() {
        long review = openWithEffect("dora", List.of(delete("orders/eu/pool")), List.of());
        long rollout = proposalOf(as("deploy", rollout(CANARY)));
        long checked = script.revision();
        admin(steer(rollout, Wish.FINISH));
        assertEquals(ApplicationSchemas.CHECK_OUTDATED, approveAsOf(checked, review));

        checked = script.revision();
        admin(release(put("billing/prod/pool", "3")));
        proposalOf(approveAsOf(checked, review));
    }

    @Test
    void aReviewedSchemaIsNotAttachedToValuesThatNobodyHasChecked() {
        var schema = new SchemaEdit(Key.of("orders/prod/"), Optional.of(Bytes.utf8("{}")), false);
        long review = openWithEffect("admin", List.of(), List.of(schema));
        long checked = script.revision();
        admin(release(put(POOL, "3")));
        assertEquals(ApplicationSchemas.CHECK_OUTDATED, approveAsOf(checked, review));
        assertEquals(List.of(), ConfigSchemas.all(script.map, script.revision()));

        reviewOf(approveAsOf(script.revision(), review));
        assertEquals(1, ConfigSchemas.all(script.map, script.revision()).size());
    }

    @Test
    void aReviewFromBeforeTheUpgradeIsOutdatedByAnyChangeOfItsLayer() {
        long review = open("dora");
        admin(release(put("orders/prod/other", "3")));
        assertEquals(new Outcome.ReviewOutdated(review, false), approveAsOf(script.revision(), review));
    }

    @Test
    void openReviewsAreBoundedAndOutdatedOnesMakeRoom() {
        Command another = opening(Optional.empty(), put(POOL, "3"));
        for (String author : List.of("dora", "deploy", "lea", "leo", "admin")) {
            for (int i = 0; i < Limits.REVIEWS_OPEN_PER_AUTHOR_MAX; i++) {
                open(author);
            }
            assertEquals(new Outcome.LimitReached("open-reviews-per-author", 20, true), as(author, another));
        }
        for (int i = 0; i < Limits.REVIEWS_OPEN_PER_AUTHOR_MAX; i++) {
            open(Submission.OPERATOR);
        }
        admin(new AccessCommand.PutUser("second-admin", List.of(Access.ROOT), ""));
        for (int i = 0; i < 10; i++) {
            open("second-admin");
        }
        assertEquals(new Outcome.LimitReached("open-reviews", 130), as("second-admin", another));
        admin(release(delete(POOL)));
        reviewOf(as("second-admin", another));
        assertTrue(Reviews.all(script.map, script.revision()).getFirst().isClosed());
    }

    @Test
    void protectionsFreezesAndReviewsSurviveARestore() {
        protect(2);
        addMembers();
        long review = open("dora");
        reviewOf(approve("lea", review));
        proposalOf(approve("leo", review));
        freeze();

        RestoreCleanup.begin(script.map);
        script.open(StateScript.NODE);
        script.leadUpgraded();

        assertInstanceOf(Outcome.Frozen.class, approve("leo", review));
        admin(new ProtectionCommand.Unfreeze(only(PROD)));
        assertInstanceOf(Outcome.NeedsReview.class, as("dora", release(put(POOL, "3"))));
        proposalOf(approve("leo", review));
        assertEquals(2, poolVersion());
    }
}
