package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.plan;
import static dev.parley.store.state.ConfigProposalFixtures.put;
import static dev.parley.store.state.ConfigProposalFixtures.release;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.EmergencyOverride;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.rollout.Audience;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Setting and lifting protections and freezes. {@link ProtectionTest} covers the changes that they forbid. */
final class ProtectionHandlerTest {
    private static final ProtectedScope.Selection PROD = profile("prod");

    private final StateScript script = new StateScript();

    @BeforeEach
    void start() {
        script.run(new LeaderCommand.RaiseFormatLevel(script.leadUpgraded(), EntryCodec.FORMAT_LEVEL));
        admin(new AccessCommand.PutUser("ann", List.of(Access.ROOT), ""));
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

    private static ProtectedScope.Selection profile(String name) {
        return new ProtectedScope.Selection(List.of(ProtectedScope.profile(name)));
    }

    private static Command protection(String approverRole, String exemptUser) {
        return new ProtectionCommand.Protect(
                PROD, new ProtectionPolicy(1, List.of(approverRole), List.of(exemptUser), Duration.ZERO));
    }

    @Test
    void aProtectionNeedsKnownNamesAndEnforcedAccessControl() {
        assertEquals(new Outcome.AccessUnknown("role", "typo"), as("ann", protection("typo", "ann")));
        assertEquals(new Outcome.AccessUnknown("user", "typo"), as("ann", protection(Access.ROOT, "typo")));
        admin(new AccessCommand.SetMode(Access.Mode.OBSERVE.ordinal()));
        assertEquals(new Outcome.NotEnforced(), as("ann", protection(Access.ROOT, "ann")));
    }

    @Test
    void aRolloutKeepsRunningUnderAProtectionThatItSatisfiesAndAFreezeElsewhere() {
        var start = new RolloutCommand.ProposeRollout(
                release(put("orders/prod/pool", "2")), plan(1, new Audience(10, List.of())));
        long id = assertInstanceOf(Outcome.Proposed.class, as("ann", start)).proposal();
        admin(protection(Access.ROOT, "ann"));
        admin(new ProtectionCommand.Freeze(profile("dev"), ""));
        assertEquals(
                Rollout.State.RUNNING,
                Rollouts.find(script.map, id).orElseThrow().state());
    }

    @Test
    void settingOverridingAndLiftingRestrictionsRaisesEvents() {
        long first = ClusterEvents.next(script.map);
        admin(protection(Access.ROOT, "ann"));
        admin(new ProtectionCommand.Freeze(PROD, ""));
        admin(new EmergencyOverride(
                "outage", new ConfigCommand.PutSchema(Key.of("orders/prod/"), Bytes.utf8("{}"), 0)));
        admin(new ProtectionCommand.Unfreeze(PROD));
        admin(new ProtectionCommand.Unprotect(PROD));
        assertEquals(
                List.of(
                        "config_protected",
                        "config_frozen",
                        "config_emergency",
                        "config_unfrozen",
                        "config_unprotected"),
                eventsFrom(first));
    }
}
