package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.plan;
import static dev.parley.store.state.ConfigProposalFixtures.put;
import static dev.parley.store.state.ConfigProposalFixtures.release;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Permissions;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.Propose;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.EtcdTransaction.Request;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.RolloutCommand.Wish;
import dev.parley.store.command.Submission;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Lock;
import dev.parley.store.data.LockName;
import dev.parley.store.rollout.Audience;
import dev.parley.store.view.Access;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The permissions that commands require. Each test gives Dora different ones. */
final class CommandPermissionsTest {
    private static final LeaseChoice OWN_LEASE = new LeaseChoice.Own(Duration.ofMinutes(1));
    private static final Propose CHANGE = release(put("orders/prod/pool", "2"));

    private final StateScript script = new StateScript();

    @BeforeEach
    void start() {
        script.run(new LeaderCommand.RaiseFormatLevel(script.leadUpgraded(), EntryCodec.FORMAT_LEVEL));
        allowOnly();
        admin(new AccessCommand.PutUser("ann", List.of(Access.ROOT), ""));
        admin(new AccessCommand.PutUser("dora", List.of("team"), ""));
        admin(new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));
    }

    private Outcome as(String user, Command command) {
        return script.run(Submission.of(command).by(user));
    }

    private Outcome admin(Command command) {
        Outcome outcome = as(Submission.OPERATOR, command);
        return assertInstanceOf(Outcome.Done.class, outcome, outcome::toString);
    }

    private void allowOnly(String... permissions) {
        admin(new AccessCommand.PutRole(
                "team",
                new Permissions(Stream.of(permissions)
                        .map(text -> PermissionText.parse(text).orElseThrow())
                        .toList())));
    }

    private void assertAllowed(Command command) {
        Outcome outcome = as("dora", command);
        assertInstanceOf(Outcome.Done.class, outcome, outcome::toString);
    }

    private void assertLacks(String permission, Command command) {
        assertEquals(new Outcome.Denied(permission), as("dora", command));
    }

    private static List<Command> etcdWrites(boolean returnsPrevious) {
        Key key = Key.of("k");
        return List.of(
                EtcdTransaction.of(
                        new Request.Put(key, Optional.of(Bytes.EMPTY), Optional.of(LeaseId.NONE), returnsPrevious)),
                EtcdTransaction.of(new Request.DeleteRange(KeyRange.single(key), returnsPrevious)));
    }

    @Test
    void anEtcdWriteNeedsWritePermissionAndItsPreviousValueNeedsReadPermission() {
        etcdWrites(false).forEach(write -> assertLacks("write key k", write));
        allowOnly("write key k");
        etcdWrites(false).forEach(this::assertAllowed);
        etcdWrites(true).forEach(write -> assertLacks("read key k", write));
    }

    @Test
    void anEtcdComparisonNeedsReadPermission() {
        var comparison = new EtcdTransaction.Compare.OfValue(
                KeyRange.single(Key.of("k")), Command.Comparison.Relation.EQUAL, Bytes.EMPTY);
        assertLacks("read key k", new EtcdTransaction(List.of(comparison), List.of(), List.of()));
    }

    private Lock.Holder hold(String user, LockName name, LeaseChoice lease) {
        var acquire = new LockCommand.Acquire(name, user, lease, 1, 2, Bytes.EMPTY, false);
        return assertInstanceOf(Outcome.LockGranted.class, as(user, acquire)).holder();
    }

    private static LockName semaphore(String name) {
        return new LockName(LockName.Kind.SEMAPHORE, name);
    }

    private static Command abandon(LockName name, Lock.Holder holder) {
        return new LockCommand.Abandon(
                name, holder.claim().lease(), holder.claim().owner(), holder.ask(), true);
    }

    @Test
    void aHolderOfASemaphoreMayGiveUpOnlyItsOwnPermit() {
        allowOnly("write lock s");
        LockName name = semaphore("s");
        Lock.Holder own = hold("dora", name, OWN_LEASE);
        Lock.Holder other = hold("ann", name, OWN_LEASE);
        assertLacks("manage lock s", new LockCommand.Release(name, other.token()));
        assertLacks("manage lock s", abandon(name, other));
        allowOnly();
        assertAllowed(abandon(name, own));
    }

    @Test
    void revokingAnotherUsersLeaseNeedsPermissionForEachOfItsLocks() {
        var granted = (Outcome.LeaseGranted) as("ann", new LeaseCommand.GrantLease(Duration.ofMinutes(1)));
        hold("ann", semaphore("a"), new LeaseChoice.Existing(granted.lease()));
        hold("ann", semaphore("b"), new LeaseChoice.Existing(granted.lease()));
        var revoke = new LeaseCommand.RevokeLease(granted.lease());
        allowOnly("manage key *", "read lock *", "write lock *", "manage lock a");
        assertLacks("manage lock b", revoke);
        allowOnly("manage key *", "read lock *", "write lock *", "manage lock b");
        assertLacks("manage lock a", revoke);
    }

    @Test
    void theIncidentPermissionAllowsFreezesButDoesNotLiftAProtection() {
        var orders = new ProtectedScope.Selection(List.of(ProtectedScope.prefix("orders/")));
        allowOnly("write config *", "write incident billing/*");
        assertLacks("manage config orders/*", new ProtectionCommand.Freeze(orders, ""));
        allowOnly("write incident orders/*");
        assertAllowed(new ProtectionCommand.Freeze(orders, ""));
        assertAllowed(new ProtectionCommand.Unfreeze(orders));
        assertLacks("manage config orders/*", new ProtectionCommand.Unprotect(orders));
    }

    @Test
    void startingOrSteeringARolloutNeedsWritePermissionForItsPaths() {
        allowOnly("write config billing/*");
        var start = new RolloutCommand.ProposeRollout(CHANGE, plan(1, new Audience(10, List.of())));
        assertLacks("write config orders/prod/pool", start);
        long id = ((Outcome.Proposed) admin(start)).proposal();
        assertLacks("write config orders/prod/pool", new RolloutCommand.SteerRollout(id, Wish.FINISH, ""));
    }

    @Test
    void writingValuesDoesNotIncludeChangingTheirSchema() {
        var ofPrefix = new ConfigCommand.PutSchema(Key.of("orders/"), Bytes.utf8("{}"), 0);
        var ofApplication = new ProposeChecked(
                release(put("orders/_schema", "{}")), Optional.empty(), Optional.empty(), script.revision());
        allowOnly("write config *");
        assertLacks("manage config orders/*", ofPrefix);
        assertLacks("manage config orders/*", ofApplication);
        allowOnly("write schema orders/*");
        assertAllowed(ofApplication);
        assertAllowed(ofPrefix);
    }

    @Test
    void aConditionOnOtherPathsNeedsReadPermissionForThem() {
        allowOnly("write config orders/*");
        var unchanged = new UnchangedSince(List.of(Bytes.utf8("billing/")), script.revision());
        assertLacks(
                "read config billing/*",
                new ProposeChecked(CHANGE, Optional.empty(), Optional.of(unchanged), script.revision()));
    }
}
