package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Permission;
import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Permissions;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.EtcdGrantLease;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LockName;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Mode;
import dev.parley.store.view.Hooks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

final class AccessHandlerTest {
    private final StateScript script = new StateScript();

    private Outcome as(String user, Command command) {
        return script.run(Submission.of(command).by(user));
    }

    private Outcome role(String user, String name, String... permissions) {
        List<Permission> all = Stream.of(permissions)
                .map(text -> PermissionText.parse(text).orElseThrow())
                .toList();
        return as(user, new AccessCommand.PutRole(name, new Permissions(all)));
    }

    private Outcome user(String by, String name, String... roles) {
        return as(by, new AccessCommand.PutUser(name, List.of(roles), ""));
    }

    private Outcome mode(Mode mode) {
        return as(Submission.OPERATOR, new AccessCommand.SetMode(mode.ordinal()));
    }

    /** Ann may do everything; orders may work below {@code orders/}. */
    private void enforce() {
        role("", "app-orders", "write key orders/*", "read key orders/*", "write lock orders-*");
        user("", "ann", Access.ROOT);
        user("", "orders", "app-orders");
        assertInstanceOf(Outcome.Acknowledged.class, mode(Mode.ENFORCE));
    }

    private static Command get(String key) {
        return new Command.Transaction(List.of(), List.of(new Command.Operation.Get(Key.of(key))), List.of());
    }

    @Test
    void aCommandTakesTheRightsOfTheMomentWhenItIsApplied() {
        assertInstanceOf(Outcome.Stored.class, script.run(StateScript.put("a", "1")));
        enforce();
        assertEquals(new Outcome.Denied("write key a"), script.run(StateScript.put("a", "2")), "nobody said who asks");
        assertEquals(new Outcome.Denied("write key a"), as("orders", StateScript.put("a", "2")));
        assertEquals(new Outcome.Denied("write key a"), as("stranger", StateScript.put("a", "2")));
        assertInstanceOf(Outcome.Stored.class, as("orders", StateScript.put("orders/7", "2")));
        assertInstanceOf(Outcome.Stored.class, as("ann", StateScript.put("a", "3")));
        user("ann", "orders");
        assertEquals(new Outcome.Denied("write key orders/7"), as("orders", StateScript.put("orders/7", "4")));
        assertEquals("3", script.valueOf("a"));
        assertEquals("2", script.valueOf("orders/7"));
    }

    @Test
    void rightsCountThatCameWithTheTablesOfAnotherNode() {
        assertInstanceOf(Outcome.Stored.class, script.run(StateScript.put("a", "1")));
        script.elsewhere(this::enforce);
        assertEquals(new Outcome.Denied("write key a"), script.run(StateScript.put("a", "2")));
        assertInstanceOf(Outcome.Stored.class, as("orders", StateScript.put("orders/7", "2")));
        script.elsewhere(() -> user("ann", "orders"));
        assertEquals(new Outcome.Denied("write key orders/7"), as("orders", StateScript.put("orders/7", "3")));
    }

    @Test
    void bothBranchesOfATransactionTakeTheirRights() {
        enforce();
        var missing = new Command.Comparison.OfNumber(
                Key.of("orders/1"), Command.Comparison.Field.VERSION, Command.Comparison.Relation.EQUAL, 0);
        Command.Operation secret = new Command.Operation.Get(Key.of("secret"));
        assertEquals(
                new Outcome.Denied("read key secret"),
                as("orders", new Command.Transaction(List.of(missing), List.of(), List.of(secret))));
        var elsewhere = new Command.Comparison.OfNumber(
                Key.of("secret"), Command.Comparison.Field.VERSION, Command.Comparison.Relation.EQUAL, 0);
        assertEquals(
                new Outcome.Denied("read key secret"),
                as("orders", new Command.Transaction(List.of(elsewhere), List.of(), List.of())));
        assertInstanceOf(Outcome.TransactionDone.class, as("orders", get("orders/1")));
    }

    @Test
    void aRangeMustBeCoveredWhole() {
        enforce();
        assertEquals(
                new Outcome.Denied("write key [,orders/)"), as("orders", new Command.DeleteRange(KeyRange.ALL, true)));
        assertInstanceOf(Outcome.Deleted.class, as("orders", StateScript.deletePrefix("orders/", true)));
    }

    private void grantUnowned(long lease, String... keys) {
        assertInstanceOf(Outcome.LeaseGranted.class, as("ann", new EtcdGrantLease(lease, Duration.ofHours(1), true)));
        for (String key : keys) {
            assertInstanceOf(
                    Outcome.Stored.class, as("ann", StateScript.put(key, "", new Command.LeaseChoice.Existing(lease))));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "b/ b/1 b/2 d f/1, true",
        "a b/1, false",
        "b/1 b0, false",
        "b/1 d d1, false",
        "d e f/1, false",
        "b/1 z, false"
    })
    void renewingAnUnownedLeaseNeedsThePermissionToWriteEachOfItsKeys(String keys, boolean isAllowed) {
        useLevel(EntryCodec.LEVEL_OF_UNOWNED_LEASES);
        enforce();
        role("ann", "some", "write key b/*", "write key d", "write key f/*");
        user("ann", "holder", "some");
        grantUnowned(-8, "a0");
        grantUnowned(-7, keys.isEmpty() ? new String[0] : keys.split(" ", -1));
        grantUnowned(-6, "zz");

        Outcome renewal = as("holder", new LeaseCommand.KeepLeaseAlive(-7));

        if (isAllowed) {
            assertInstanceOf(Outcome.LeaseKept.class, renewal);
        } else {
            assertEquals(new Outcome.Denied("write key [,b/)"), renewal, "the refusal must not reveal the key");
        }
    }

    @Test
    void anyWriterRenewsAnUnownedLeaseUntilTheUpgrade() {
        useLevel(EntryCodec.LEVEL_OF_UNOWNED_LEASES - 1);
        long epoch = script.leadUpgraded();
        script.run(new EtcdGrantLease(7, Duration.ofHours(1)));
        script.run(StateScript.put("other", "", new Command.LeaseChoice.Existing(7)));
        enforce();
        assertInstanceOf(Outcome.LeaseKept.class, as("orders", new LeaseCommand.KeepLeaseAlive(7)));

        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_UNOWNED_LEASES));
        assertEquals(new Outcome.Denied("write key [,orders/)"), as("orders", new LeaseCommand.KeepLeaseAlive(7)));
    }

    @Test
    void leasesAndHoldsBelongToTheirUser() {
        enforce();
        role("ann", "locks", "write lock *", "write key *");
        user("ann", "bob", "locks");
        LockName lock = new LockName(LockName.Kind.LOCK, "orders-a");
        var acquire = new LockCommand.Acquire(
                lock, "me", new LeaseChoice.Own(Duration.ofSeconds(9)), 1, 1, Bytes.EMPTY, false);
        var granted = (Outcome.LockGranted) as("orders", acquire);
        long token = granted.holder().token();
        long lease = granted.holder().claim().lease();
        assertEquals(new Outcome.Denied("manage lock orders-a"), as("bob", new LockCommand.Release(lock, token)));
        assertEquals(new Outcome.Denied("manage key *"), as("bob", new LeaseCommand.RevokeLease(lease)));
        assertEquals(new Outcome.Denied("manage key *"), as("bob", new LeaseCommand.KeepLeaseAlive(lease)));
        assertEquals(
                new Outcome.Denied("manage lock orders-a"),
                as("bob", acquire.under(lease)),
                "whoever asks again under the same lease is told the token");
        assertInstanceOf(Outcome.LeaseKept.class, as("orders", new LeaseCommand.KeepLeaseAlive(lease)));
        assertInstanceOf(Outcome.LockReleased.class, as("orders", new LockCommand.Release(lock, token)));
        assertEquals(Optional.empty(), Access.ownerOfLease(script.map, lease), "nothing of it is left");
    }

    private void useLevel(int level) {
        SystemKeys.putNumber(script.map, SystemKeys.FORMAT_LEVEL, level);
    }

    private long lease(String user) {
        return ((Outcome.LeaseGranted) as(user, new LeaseCommand.GrantLease(Duration.ofHours(1)))).lease();
    }

    private void hold(String user, LockName.Kind kind, String name, long lease) {
        var acquire = new LockCommand.Acquire(
                new LockName(kind, name), "me", new LeaseChoice.Existing(lease), 1, 1, Bytes.EMPTY, false);
        assertInstanceOf(Outcome.LockGranted.class, as(user, acquire));
    }

    @ParameterizedTest
    @EnumSource(LockName.Kind.class)
    void whoEndsALeaseOfNobodyMayLetGoWhatItHolds(LockName.Kind kind) {
        useLevel(EntryCodec.FORMAT_LEVEL);
        long theirs = lease("");
        hold("", kind, "billing", theirs);
        long mine = lease("");
        hold("", kind, "orders-a", mine);
        enforce();
        assertEquals(new Outcome.Denied("write lock [,orders-)"), as("orders", new LeaseCommand.RevokeLease(theirs)));
        assertInstanceOf(Outcome.LeaseEnded.class, as("orders", new LeaseCommand.RevokeLease(mine)));
    }

    @Test
    void whoEndsTheLeaseOfAnotherUserManagesItsLocks() {
        useLevel(EntryCodec.FORMAT_LEVEL);
        enforce();
        long lease = lease("orders");
        hold("orders", LockName.Kind.LOCK, "orders-a", lease);
        role("ann", "keys", "manage key *", "read lock *", "write lock *");
        user("ann", "bob", "keys");
        assertEquals(new Outcome.Denied("manage lock orders-a"), as("bob", new LeaseCommand.RevokeLease(lease)));
        role("ann", "keys", "manage key *", "manage lock *", "write lock *");
        assertInstanceOf(Outcome.LeaseEnded.class, as("bob", new LeaseCommand.RevokeLease(lease)));
    }

    /** Every command that can tie a key of the user orders to a lease. */
    private static List<Command> attachments(long lease) {
        Key key = Key.of("orders/1");
        LeaseChoice choice = new LeaseChoice.Existing(lease);
        var put = new EtcdTransaction.Request.Put(key, Optional.of(Bytes.EMPTY), Optional.of(lease), false);
        return List.of(
                StateScript.put("orders/1", "x", choice),
                new Command.Transaction(
                        List.of(), List.of(), List.of(new Command.Operation.Put(key, Bytes.EMPTY, "", choice))),
                EtcdTransaction.of(put),
                EtcdTransaction.of(new EtcdTransaction.Request.Nested(EtcdTransaction.of(put))));
    }

    @Test
    void whoTiesAKeyToALeaseMayEndThatLease() {
        useLevel(EntryCodec.FORMAT_LEVEL);
        long ofNobody = lease("");
        as("", StateScript.put("billing/1", "x", new LeaseChoice.Existing(ofNobody)));
        long unused = lease("");
        enforce();
        long ofAnn = lease("ann");
        long own = lease("orders");
        attachments(ofAnn).forEach(put -> assertEquals(new Outcome.Denied("manage key *"), as("orders", put)));
        attachments(ofNobody)
                .forEach(put -> assertEquals(new Outcome.Denied("write key [,orders/)"), as("orders", put)));
        attachments(unused).forEach(put -> assertInstanceOf(Outcome.Done.class, as("orders", put)));
        attachments(own).forEach(put -> assertInstanceOf(Outcome.Done.class, as("orders", put)));
    }

    @Test
    void aRefusalNamesOnlyThoseKeysOfALeaseThatTheUserMayRead() {
        long lease = lease("");
        as("", StateScript.put("billing/1", "x", new LeaseChoice.Existing(lease)));
        enforce();
        assertEquals(new Outcome.Denied("write key [,orders/)"), as("orders", new LeaseCommand.RevokeLease(lease)));
        role("ann", "app-orders", "write key orders/*", "read key *");
        assertEquals(new Outcome.Denied("write key billing/1"), as("orders", new LeaseCommand.RevokeLease(lease)));
    }

    /** Bob manages rights and has few himself. Ann, Cy and orders have more, and a token each. */
    private void delegate() {
        enforce();
        role("ann", "delegate", "manage access *", "read key orders/*");
        role("ann", "unused", "write key *");
        user("ann", "bob", "delegate");
        user("ann", "cy", Access.ROOT);
        as("ann", new AccessCommand.PutToken("of-cy", "cy", Bytes.utf8("h"), 0));
        as("ann", new AccessCommand.PutToken("of-orders", "orders", Bytes.utf8("h"), 0));
    }

    private static Stream<Command> changesOfTheStronger() {
        return Stream.of(
                new AccessCommand.DeleteUser("cy"),
                new AccessCommand.DeleteUser("orders"),
                new AccessCommand.PutUser("cy", List.of(), AccessCommand.PutUser.SAME_PASSWORD),
                new AccessCommand.PutUser("cy", List.of(), "known to bob"),
                new AccessCommand.PutUser("orders", List.of("delegate"), "known to bob"),
                new AccessCommand.DeleteToken("of-cy"),
                new AccessCommand.DeleteToken("of-orders"),
                new AccessCommand.PutToken("of-cy", "bob", Bytes.utf8("h"), 0),
                new AccessCommand.PutRole("app-orders", new Permissions(List.of())),
                new AccessCommand.DeleteRole("unused"));
    }

    @ParameterizedTest
    @MethodSource("changesOfTheStronger")
    void nobodyChangesWhatHasMoreRightsThanTheyHave(Command change) {
        useLevel(EntryCodec.FORMAT_LEVEL);
        delegate();
        assertInstanceOf(Outcome.Denied.class, as("bob", change));
        assertInstanceOf(Outcome.Done.class, as("ann", change));
    }

    @Test
    void whoManagesRightsChangesWhatHasNoMore() {
        useLevel(EntryCodec.FORMAT_LEVEL);
        delegate();
        role("ann", "readers", "read key orders/1*");
        user("ann", "eve", "readers");
        as("ann", new AccessCommand.PutToken("of-eve", "eve", Bytes.utf8("h"), 0));
        for (Command change : List.of(
                new AccessCommand.PutRole("readers", new Permissions(List.of())),
                new AccessCommand.PutUser("eve", List.of("readers"), "new"),
                new AccessCommand.DeleteToken("of-eve"),
                new AccessCommand.DeleteUser("eve"),
                new AccessCommand.DeleteRole("readers"))) {
            assertInstanceOf(Outcome.Done.class, as("bob", change), change::toString);
        }
    }

    /** Members of level 5 apply these, so others must too, beside them and when they replay their log. */
    @ParameterizedTest
    @MethodSource("changesOfTheStronger")
    void changesOfRightsAreDecidedAsBeforeAtLevel5(Command change) {
        useLevel(5);
        delegate();
        assertInstanceOf(Outcome.Done.class, as("bob", change));
    }

    @Test
    void leasesAreDecidedAsBeforeAtLevel5() {
        useLevel(5);
        long ofNobody = lease("");
        hold("", LockName.Kind.LOCK, "billing", ofNobody);
        enforce();
        attachments(lease("ann")).forEach(put -> assertInstanceOf(Outcome.Done.class, as("orders", put)));
        assertInstanceOf(Outcome.LeaseEnded.class, as("orders", new LeaseCommand.RevokeLease(ofNobody)));
    }

    @Test
    void aHookIsToldWhatItsUserMayRead() {
        enforce();
        SystemKeys.putNumber(script.map, SystemKeys.FORMAT_LEVEL, EntryCodec.FORMAT_LEVEL);
        role("ann", "watchers", "manage hook *", "read cluster");
        user("ann", "bob", "watchers");
        Command put = new HookCommand.PutHook("pager", "*", "http://127.0.0.1:1/", 0);
        assertEquals(new Outcome.Denied("manage hook pager"), as("orders", put));
        assertInstanceOf(Outcome.HookStored.class, as("bob", put));
        RestoreCleanup.begin(script.map); // whose it is stays when a backup begins a new cluster
        script.open("n1");
        assertEquals(Optional.empty(), Hooks.silence(script.map, "pager", script.revision()));
        role("ann", "watchers", "manage hook *");
        assertEquals(
                Optional.of("The user bob lacks the permission: read cluster."),
                Hooks.silence(script.map, "pager", script.revision()));
        user("ann", "bob");
        Command delete = new HookCommand.DeleteHook("pager");
        assertEquals(new Outcome.Denied("manage hook pager"), as("orders", delete));
        assertInstanceOf(Outcome.Acknowledged.class, as("bob", delete), "it is bob's own");
        assertEquals(Optional.empty(), Access.ownerOf(script.map, AccessKind.HOOK, "pager"));
    }

    @Test
    void whoOpensWhatAGuardProtectsMayWriteThere() {
        enforce();
        role("ann", "lockers", "write lock *");
        user("ann", "bob", "lockers");
        as("ann", new LockCommand.PutGuard("orders-a", "g", Bytes.utf8("orders/")));
        Command elsewhere = new LockCommand.PutGuard("orders-a", "g", Bytes.utf8("x"));
        assertEquals(new Outcome.Denied("write key orders/*"), as("bob", elsewhere));
        assertEquals(new Outcome.Denied("write key orders/*"), as("bob", new LockCommand.DeleteGuard("orders-a", "g")));
        assertInstanceOf(Outcome.Acknowledged.class, as("orders", new LockCommand.DeleteGuard("orders-a", "g")));
    }

    @Test
    void whatABatchHasDeletedBelongsToNobody() {
        enforce();
        as("orders", new AccessCommand.PutToken("t", "orders", Bytes.utf8("h"), 0));
        Command delete = new AccessCommand.DeleteToken("t");
        assertEquals(
                List.of(new Outcome.Acknowledged(), new Outcome.Denied("manage access t")),
                script
                        .answers(
                                Submission.of(delete).by("orders"),
                                Submission.of(delete).by("orders"))
                        .stream()
                        .map(StateMachine.Answer::outcome)
                        .toList());
    }

    @Test
    void nobodyHandsOnMoreThanTheyHave() {
        enforce();
        role("ann", "delegate", "manage access *", "read key orders/*");
        user("ann", "bob", "delegate");
        assertInstanceOf(Outcome.AccessStored.class, role("bob", "readers", "read key orders/1*"));
        assertEquals(new Outcome.Denied("write key orders/*"), role("bob", "writers", "write key orders/*"));
        assertEquals(new Outcome.Denied("have the role root"), user("bob", "eve", Access.ROOT));
        assertInstanceOf(Outcome.Denied.class, user("bob", "eve", "app-orders"));
        assertEquals(
                new Outcome.Denied("have the role root"),
                as("bob", new AccessCommand.PutToken("t", "ann", Bytes.utf8("h"), 0)));
        assertInstanceOf(Outcome.AccessStored.class, user("bob", "eve", "readers"));
    }

    @Test
    void somebodyCanAlwaysChangeRights() {
        assertInstanceOf(Outcome.AccessRefused.class, mode(Mode.ENFORCE), "no user may do everything");
        enforce();
        assertInstanceOf(Outcome.AccessRefused.class, as("ann", new AccessCommand.DeleteUser("ann")));
        assertInstanceOf(Outcome.AccessRefused.class, user("ann", "ann", "app-orders"));
        assertInstanceOf(Outcome.AccessRefused.class, as("ann", new AccessCommand.DeleteRole("app-orders")));
        assertInstanceOf(Outcome.AccessRefused.class, role("ann", Access.ROOT, "read key a"));
        user("ann", "bob", Access.ROOT);
        assertInstanceOf(Outcome.Acknowledged.class, as("ann", new AccessCommand.DeleteUser("ann")));
        assertInstanceOf(Outcome.Acknowledged.class, as(Submission.OPERATOR, new AccessCommand.SetMode(0)));
        assertInstanceOf(Outcome.Stored.class, script.run(StateScript.put("a", "1")));
    }

    @Test
    void theTokensOfAUserEndWithIt() {
        user("", "ann", Access.ROOT);
        script.run(new AccessCommand.PutToken("t1", "ann", Bytes.utf8("h"), 0));
        assertEquals(
                new Outcome.AccessUnknown("user", "bob"),
                script.run(new AccessCommand.PutToken("t2", "bob", Bytes.utf8("h"), 0)));
        script.run(new AccessCommand.DeleteUser("ann"));
        assertTrue(Access.token(script.map, "t1", script.revision()).isEmpty());
        assertEquals(new Outcome.AccessUnknown("token", "t1"), script.run(new AccessCommand.DeleteToken("t1")));
    }

    @Test
    void idempotencyKeysOfUsersNeverMeet() {
        enforce();
        role("ann", "all", "write key *");
        user("ann", "bob", "all");
        Command put = StateScript.put("orders/1", "x");
        var once = Optional.of(new Submission.Idempotency("k", Bytes.utf8("f1")));
        var again = Optional.of(new Submission.Idempotency("k", Bytes.utf8("f2")));
        assertInstanceOf(Outcome.Stored.class, script.run(new Submission(put, "", once, List.of()).by("orders")));
        assertInstanceOf(Outcome.Stored.class, script.run(new Submission(put, "", again, List.of()).by("bob")));
        assertInstanceOf(Outcome.KeyReused.class, script.run(new Submission(put, "", again, List.of()).by("orders")));
    }

    @Test
    void onlyWhoMayDoEverythingEndsTheEnforcement() {
        enforce();
        role("ann", "rights", "manage access *");
        user("ann", "bob", "rights");
        assertEquals(
                new Outcome.Denied("have the role root"), as("bob", new AccessCommand.SetMode(Mode.OFF.ordinal())));
        assertInstanceOf(Outcome.Acknowledged.class, as("ann", new AccessCommand.SetMode(Mode.OFF.ordinal())));
    }

    @Test
    void aUserKeepsThePasswordWhenOnlyTheRolesChange() {
        as("", new AccessCommand.PutUser("ann", List.of(), "hash"));
        as("", new AccessCommand.PutUser("ann", List.of(Access.ROOT), AccessCommand.PutUser.SAME_PASSWORD));
        assertEquals("hash", passwordHash("ann"));
        as("", new AccessCommand.PutUser("new", List.of(), AccessCommand.PutUser.SAME_PASSWORD));
        assertEquals("", passwordHash("new"));
    }

    private String passwordHash(String user) {
        return Access.user(script.map, user, script.revision())
                .map(Access.User::passwordHash)
                .orElseThrow();
    }

    @Test
    void usersThatWereDeletedBeforeAnUpgradeLoseTheirLeasesWithIt() {
        useLevel(EntryCodec.LEVEL_OF_USER_IDENTITIES - 1);
        long epoch = script.leadUpgraded();
        enforce();
        long ofDeleted = lease("orders");
        long ofAnn = lease("ann");
        long ofOperator = lease(Submission.OPERATOR);
        as("ann", new AccessCommand.DeleteUser("orders"));
        assertTrue(Access.ownsLease(script.map, "orders", ofDeleted), "older nodes would compute another state");

        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_USER_IDENTITIES));
        user("ann", "orders", "app-orders");
        assertEquals(new Outcome.Denied("manage key *"), as("orders", new LeaseCommand.RevokeLease(ofDeleted)));
        assertTrue(Access.ownsLease(script.map, "ann", ofAnn));
        assertTrue(Access.ownsLease(script.map, Submission.OPERATOR, ofOperator));
    }

    @Test
    void whatOlderNodesCannotDecodeWaitsForTheUpgrade() {
        assertEquals(4, new AccessCommand.PutUser("ann", List.of(), "").sinceLevel());
        Stream.of(
                        new AccessCommand.PutUser("ann", AccessCommand.PutUser.SAME_ROLES, ""),
                        new AccessCommand.PutUser("ann@example.org", List.of(), ""),
                        new AccessCommand.DeleteUser("ann@example.org"),
                        new AccessCommand.PutToken("t", "ann@example.org", Bytes.EMPTY, 0))
                .forEach(command -> assertEquals(8, command.sinceLevel(), command::toString));
    }

    private void issueTokens() {
        enforce();
        as("ann", new AccessCommand.PutToken("a1", "ann", Bytes.wrap(new byte[32]), 0));
        as("ann", new AccessCommand.PutToken("o1", "orders", Bytes.wrap(new byte[32]), 0));
        as("ann", new AccessCommand.PutToken("o2", "orders", Bytes.wrap(new byte[32]), 0));
    }

    private List<String> tokenIds() {
        return Access.tokenIds(script.map, script.revision(), token -> true, Integer.MAX_VALUE);
    }

    @Test
    void anOrdinaryUserRevokesAllOfTheirOwnTokensAndNobodyElses() {
        issueTokens();
        assertEquals(new Outcome.Denied("manage access ann"), as("orders", new AccessCommand.DeleteTokens("ann", "")));
        as("orders", new AccessCommand.DeleteTokens("orders", ""));
        assertEquals(List.of("a1"), tokenIds());
    }

    @Test
    void aRevocationSparesTheNamedTokenAndIsRefusedIfTheNameIsMistyped() {
        issueTokens();
        assertInstanceOf(Outcome.AccessRefused.class, as("ann", new AccessCommand.DeleteTokens("orders", "typo")));
        assertEquals(List.of("a1", "o1", "o2"), tokenIds());
        as("ann", new AccessCommand.DeleteTokens("orders", "o2"));
        assertEquals(List.of("a1", "o2"), tokenIds());
    }

    @Test
    void deletingAUserKeepsTheTokensOfOtherUsers() {
        issueTokens();
        as("ann", new AccessCommand.DeleteUser("orders"));
        assertEquals(List.of("a1"), tokenIds());
    }

    @Test
    void aUserCannotBeGivenAnUnknownRole() {
        enforce();
        assertEquals(new Outcome.AccessUnknown("role", "typo"), user("ann", "bob", "typo"));
    }
}
