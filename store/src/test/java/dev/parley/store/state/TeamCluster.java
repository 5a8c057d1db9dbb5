package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Permissions;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.rollout.Audience;
import dev.parley.store.view.Access;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** A state machine that enforces access control, with the administrator {@code admin} and the users {@link #USERS}. */
final class TeamCluster {
    static final List<String> USERS = List.of("greedy", "ann", "bob", "cem", "dana", "eli");

    final StateScript script = new StateScript();
    private long epoch;

    /** @param readLevel the newest format level that the node announces */
    TeamCluster(int level, int readLevel) {
        lead(readLevel);
        raise(level);
        var permissions = new Permissions(Stream.of("read key *", "write key *", "write config *", "manage access *")
                .map(text -> PermissionText.parse(text).orElseThrow())
                .toList());
        operate(new AccessCommand.PutRole("team", permissions));
        USERS.forEach(this::addUser);
        operate(new AccessCommand.PutUser("admin", List.of(Access.ROOT), ""));
        setMode(Access.Mode.ENFORCE);
        tick(0);
    }

    void lead(int readLevel) {
        script.run(new MemberCommand.RegisterMember(StateScript.NODE, StateScript.STORE, "http://n1", readLevel));
        script.run(new MemberCommand.ClaimLeadership(StateScript.NODE, new UUID(9, 9)));
        epoch = script.index;
    }

    long epoch() {
        return epoch;
    }

    Command raising(int level) {
        return new LeaderCommand.RaiseFormatLevel(epoch, level);
    }

    void raise(int level) {
        assertInstanceOf(Outcome.Done.class, script.run(raising(level)));
    }

    void addUser(String name) {
        operate(new AccessCommand.PutUser(name, List.of("team"), ""));
    }

    void createAnew(String user) {
        operate(new AccessCommand.DeleteUser(user));
        addUser(user);
    }

    void setMode(Access.Mode mode) {
        operate(new AccessCommand.SetMode(mode.ordinal()));
    }

    /** Lets time pass in steps of ten seconds, of which each counts in full toward the cluster's age. */
    void tick(int steps) {
        for (int step = 0; step <= steps; step++) {
            script.clockMillis += step == 0 ? 0 : 10_000;
            assertInstanceOf(Outcome.Done.class, script.run(new LeaderCommand.Tick(epoch, script.clockMillis)));
        }
    }

    Outcome as(String user, Command command) {
        return script.run(Submission.of(command).by(user));
    }

    Outcome done(String user, Command command) {
        Outcome outcome = as(user, command);
        return assertInstanceOf(Outcome.Done.class, outcome, outcome::toString);
    }

    void operate(Command command) {
        done(Submission.OPERATOR, command);
    }

    static Submission once(String user, String idempotencyKey, Command command) {
        var idempotency = new Submission.Idempotency(idempotencyKey, Bytes.utf8("f"));
        return new Submission(command, "", Optional.of(idempotency), List.of()).by(user);
    }

    static Command read(String key) {
        return new Command.Transaction(List.of(), List.of(new Command.Operation.Get(Key.of(key))), List.of());
    }

    static Command role(String name) {
        return new AccessCommand.PutRole(name, new Permissions(List.of()));
    }

    static Command review(String path) {
        var release = ConfigProposalFixtures.release(ConfigProposalFixtures.put(path, "1"));
        return new ReviewCommand.OpenReview(
                new ConfigCommand.ProposeChecked(release, Optional.empty(), Optional.empty(), 0));
    }

    /** Opens a review and withdraws it. Returns its id. */
    long closedReview(String author) {
        long id = ((Outcome.ReviewStored) done(author, review("withdrawn"))).review();
        done(author, new ReviewCommand.RejectReview(id, ""));
        return id;
    }

    /** Starts a roll-out and finishes it. Returns its id. */
    long finishedRollout(String author) {
        var proposal = new RolloutCommand.ProposeRollout(
                ConfigProposalFixtures.release(ConfigProposalFixtures.put(author, Long.toString(script.index))),
                ConfigProposalFixtures.plan(1, new Audience(50, List.of())));
        long id = ((Outcome.Proposed) done(author, proposal)).proposal();
        operate(new RolloutCommand.SteerRollout(id, RolloutCommand.Wish.FINISH, ""));
        return id;
    }
}
