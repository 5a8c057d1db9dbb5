package dev.parley.http.node;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.log.LogTail;
import dev.parley.store.memory.AnswerMemory;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Members;
import dev.parley.store.view.Members.Member;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Keeps requests and the node's own loops from the replica until the cluster has reached {@link EntryCodec#LOWEST_SERVED_LEVEL}. To them,
 * the node looks as if it were still catching up. Meanwhile the replica follows the log, registers this node, and may lead and raise the
 * level. Only the removal of a member passes, because a dead member of an older version would keep the level low forever. Thread-safe.
 */
final class LevelGate implements Replica {
    private final Replica replica;

    /** The agreed level never falls. */
    private volatile boolean isOpen;

    LevelGate(Replica replica) {
        this.replica = replica;
    }

    Replica replica() {
        return replica;
    }

    private boolean isOpen() {
        if (!isOpen && inspect(ClusterState::formatLevel).orElse(0) >= EntryCodec.LOWEST_SERVED_LEVEL) {
            isOpen = true;
        }
        return isOpen;
    }

    /** Names the members that keep the gate closed, and the remedy. Empty if there are none, or if this node cannot know yet. */
    Optional<String> obstacle() {
        if (isOpen() || !isCaughtUp()) {
            return Optional.empty();
        }
        List<String> older = inspect(Members::all).orElse(List.of()).stream()
                .filter(member -> member.formatLevel() < EntryCodec.LOWEST_SERVED_LEVEL)
                .map(Member::node)
                .toList();
        return older.isEmpty()
                ? Optional.empty()
                : Optional.of("the cluster cannot reach format level " + EntryCodec.LOWEST_SERVED_LEVEL + " without "
                        + String.join(", ", older)
                        + "; start each such member with this version, or stop it and run parley members remove");
    }

    private <T> Optional<T> inspect(Function<StateView, T> query) {
        try {
            return Turns.exempt(() -> replica.view().map(view -> {
                try (view) {
                    return query.apply(view);
                }
            }));
        } catch (DamagedTables reported) {
            return Optional.empty();
        }
    }

    /** A broken invariant is the more useful reason. */
    private Refusal refusal() {
        return replica.status().problem().isEmpty() ? Refusal.NOT_READY : Refusal.BROKEN;
    }

    @Override
    public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
        submit(submission, timeout, AnswerMemory.UNLIMITED, answered);
    }

    @Override
    public void submit(Submission submission, Duration timeout, AnswerMemory memory, Consumer<Result> answered) {
        if (isOpen()) {
            replica.submit(submission, timeout, memory, answered);
        } else if (submission.command() instanceof MemberCommand.RemoveMember) {
            // The first format levels cannot store these parts. The route has already checked the user's permission.
            replica.submit(submission.causedBy("").withoutUser().withComment(""), timeout, memory, answered);
        } else {
            answered.accept(new Result.NotApplied(refusal()));
        }
    }

    @Override
    public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
        if (isOpen()) {
            replica.read(stale, revisionMin, timeout, answered);
        } else {
            answered.accept(new Reading.Unavailable(refusal()));
        }
    }

    @Override
    public Registration awaitFirstChange(
            Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
        return replica.awaitFirstChange(keyspace, range, since, timeout, answered);
    }

    @Override
    public Optional<StateView> view() {
        return replica.view();
    }

    @Override
    public Optional<LogTail> logTail() {
        return replica.logTail();
    }

    @Override
    public Optional<UUID> log() {
        return replica.log();
    }

    @Override
    public boolean isCaughtUp() {
        return replica.isCaughtUp();
    }

    @Override
    public Status status() {
        Status status = replica.status();
        return isOpen()
                ? status
                : new Status(
                        false,
                        false,
                        false,
                        false,
                        0,
                        status.appliedIndex(),
                        status.revision(),
                        status.logBytesLive(),
                        status.trimHeldBy(),
                        status.problem());
    }
}
