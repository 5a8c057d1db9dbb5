package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Permissions;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.command.QuotaCommand;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.rollout.Audience;
import dev.parley.store.view.Access;
import dev.parley.store.view.LimitCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReservesTest {
    private static final List<String> TEAMS = List.of("a", "b", "c", "d");

    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();
    private int names;

    @BeforeEach
    void start() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_WORKERS));
        var permissions = new Permissions(Stream.of(
                        "write config *",
                        "manage config *",
                        "manage hook *",
                        "read cluster",
                        "write lock *",
                        "write key *",
                        "manage key *",
                        "write process *")
                .map(text -> PermissionText.parse(text).orElseThrow())
                .toList());
        done(Submission.OPERATOR, new AccessCommand.PutRole("team", permissions));
        Stream.concat(TEAMS.stream(), Stream.of("greedy", "late"))
                .forEach(user -> done(Submission.OPERATOR, new AccessCommand.PutUser(user, List.of("team"), "")));
        done(Submission.OPERATOR, new AccessCommand.PutUser("admin", List.of(Access.ROOT), ""));
        done(Submission.OPERATOR, new AccessCommand.PutToken("t", "admin", Bytes.wrap(new byte[32]), 0));
        done(Submission.OPERATOR, new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));
    }

    private void done(String user, Command command) {
        Outcome outcome = script.run(Submission.of(command).by(user));
        assertInstanceOf(Outcome.Done.class, outcome, outcome::toString);
    }

    private void upgrade() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_RESERVES));
    }

    private static Command creation(CountedLimit limit, String name) {
        var scope = new ProtectedScope.Selection(List.of(ProtectedScope.profile(name)));
        return switch (limit) {
            case ROLLOUTS ->
                new RolloutCommand.ProposeRollout(
                        ConfigProposalFixtures.release(ConfigProposalFixtures.put(name, "1")),
                        ConfigProposalFixtures.plan(1, new Audience(50, List.of())));
            case SCHEMAS -> new ConfigCommand.PutSchema(Key.of(name), Bytes.utf8("{}"), 0);
            case PROTECTIONS ->
                new ProtectionCommand.Protect(scope, new ProtectionPolicy(1, List.of(), List.of(), Duration.ZERO));
            case FREEZES -> new ProtectionCommand.Freeze(scope, "");
            case HOOKS -> new HookCommand.PutHook(name, "*", "http://hooks.example", 0);
            case GUARDS -> new LockCommand.PutGuard("lock", name, Bytes.utf8(name));
            case QUOTAS -> new QuotaCommand.PutQuota(Bytes.utf8(name), 1, 1);
            case PROCESSES -> new ProcessCommand.PutProcess(name, ProcessHandlerTest.specification(1));
            default -> throw new IllegalArgumentException(limit.text());
        };
    }

    private void assertGetsExactly(int count, CountedLimit limit, String user) {
        for (int i = 0; i < count; i++) {
            done(user, creation(limit, "n" + names++));
        }
        Outcome next = script.run(Submission.of(creation(limit, "surplus")).by(user));
        assertEquals(
                limit.text(), assertInstanceOf(Outcome.LimitReached.class, next).limit());
    }

    @ParameterizedTest
    @CsvSource({
        "ROLLOUTS,100",
        "SCHEMAS,1000",
        "PROTECTIONS,100",
        "FREEZES,100",
        "HOOKS,100",
        "GUARDS,1000",
        "QUOTAS,1000",
        "PROCESSES,10000"
    })
    @Tag("slow")
    void oneUserGetsTheReleasedLimitAndLeavesTheReserveToOthers(CountedLimit limit, int released) {
        upgrade();
        assertGetsExactly(released, limit, "greedy");
        TEAMS.forEach(team -> assertGetsExactly(released / 20, limit, team));
        assertGetsExactly(0, limit, "late");
        assertGetsExactly(released / 10, limit, "admin");
        assertEquals(OptionalLong.of(limit.ceiling()), new LimitCheck(script.map, script.revision()).used(limit));
    }

    @Test
    void theReserveBeginsAfterTheBatchThatRaisesTheLevel() {
        assertGetsExactly(100, CountedLimit.ROLLOUTS, "greedy");
        var answers = script.answers(
                Submission.of(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_RESERVES)),
                Submission.of(creation(CountedLimit.ROLLOUTS, "early")).by("admin"));
        assertEquals(
                new Outcome.LimitReached("rollouts", 100), answers.getLast().outcome());
        assertGetsExactly(0, CountedLimit.ROLLOUTS, "greedy");
        assertGetsExactly(30, CountedLimit.ROLLOUTS, "admin");
    }

    @Test
    void creatorsAreStoredFromTheUpgradeUntilTheDeletion() {
        var limits = List.of(CountedLimit.SCHEMAS, CountedLimit.GUARDS, CountedLimit.QUOTAS);
        limits.forEach(limit -> done("a", creation(limit, "old")));
        assertEquals(List.of(), owners());
        upgrade();
        limits.forEach(limit -> done("a", creation(limit, "new")));
        assertEquals(List.of("a", "a", "a"), owners());
        done("b", new ConfigCommand.DeleteSchema(Key.of("new")));
        done("b", new LockCommand.DeleteGuard("lock", "new"));
        done("b", new QuotaCommand.DeleteQuota(Bytes.utf8("new")));
        assertEquals(List.of(), owners());
    }

    private List<String> owners() {
        List<String> owners = new ArrayList<>();
        script.map.cells(SystemKeys.OWNERS, (name, owner) -> owners.add(owner.utf8()));
        return owners;
    }
}
