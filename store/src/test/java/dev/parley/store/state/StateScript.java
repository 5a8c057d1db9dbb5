package dev.parley.store.state;

import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.TreeStateMap;
import dev.parley.store.state.StateMachine.Answer;
import dev.parley.store.state.StateMachine.Applied;
import dev.parley.store.view.ClusterState;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/** Drives the state machine in a test: one node, one writer, one entry after the other. */
final class StateScript {
    static final String NODE = "n1";
    static final int ENTRY_BYTES = 100;

    final TreeStateMap map;
    private ApplyCache cache = new ApplyCache();
    long index;
    long writer;
    long batches;
    long clockMillis = 1_000_000;

    StateScript() {
        this(new TreeStateMap());
        open(NODE);
    }

    private StateScript(TreeStateMap map) {
        this.map = map;
    }

    /** Opens a writer of {@code node}, which sends from now on. */
    long open(String node) {
        apply(new LogEntry.Open(new UUID(7, index), node));
        writer = index;
        batches = 0;
        return writer;
    }

    Applied apply(LogEntry entry) {
        return applyTo(map, entry);
    }

    /** @param wrapper passes everything on to {@link #map} */
    Applied applyTo(StateMap wrapper, LogEntry entry) {
        return StateMachine.apply(wrapper, ++index, ENTRY_BYTES, entry, cache);
    }

    /** The entries of these steps reach the state as they do when a node copies the tables of another: its cache sees none of them. */
    void elsewhere(Runnable steps) {
        ApplyCache own = cache;
        cache = new ApplyCache();
        steps.run();
        cache = own;
    }

    Applied batch(long ofWriter, long number, Command... commands) {
        List<Submission> submissions =
                Arrays.stream(commands).map(Submission::of).toList();
        return apply(new LogEntry.Batch(ofWriter, number, clockMillis, submissions));
    }

    List<Answer> answers(Submission... submissions) {
        Applied applied = apply(new LogEntry.Batch(writer, ++batches, clockMillis, List.of(submissions)));
        return ((Applied.Batch) applied).answers();
    }

    Outcome run(Submission submission) {
        return answers(submission).getFirst().outcome();
    }

    Outcome run(Command command) {
        return run(Submission.of(command));
    }

    /** Registers the node and makes it the leader. */
    long lead() {
        run(new MemberCommand.RegisterMember(NODE, STORE, "http://n1", 1));
        run(new MemberCommand.ClaimLeadership(NODE, new UUID(9, 9)));
        return index;
    }

    /** Makes the node a leader that reads the newest format, without raising the level. @return its epoch */
    long leadUpgraded() {
        run(new MemberCommand.RegisterMember(NODE, STORE, "http://n1", EntryCodec.FORMAT_LEVEL));
        run(new MemberCommand.ClaimLeadership(NODE, new UUID(9, 9)));
        return index;
    }

    /** Makes the node the leader of a cluster at the newest format level. @return its epoch */
    long leadAtNewestLevel() {
        long epoch = leadUpgraded();
        run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL));
        return epoch;
    }

    /** The same node after its merges have dropped everything that is compacted. */
    StateScript merged() {
        StateScript copy = new StateScript(map.withoutRecordsBelow(ClusterState.compactionRevision(map)));
        copy.index = index;
        copy.writer = writer;
        copy.batches = batches;
        copy.clockMillis = clockMillis;
        return copy;
    }

    long revision() {
        return ClusterState.revision(map);
    }

    static final UUID STORE = new UUID(1, 1);

    static Command.Put put(String key, String value) {
        return put(key, value, new Command.LeaseChoice.None());
    }

    static Command.Put put(String key, String value, Command.LeaseChoice lease) {
        return put(key, value, lease, Command.Precondition.NONE);
    }

    static Command.Put put(String key, String value, Command.LeaseChoice lease, Command.Precondition precondition) {
        return new Command.Put(Key.of(key), Bytes.utf8(value), "text/plain", lease, precondition);
    }

    static Command.Delete delete(String key) {
        return new Command.Delete(Key.of(key), Command.Precondition.NONE);
    }

    static Command.DeleteRange deletePrefix(String prefix, boolean partial) {
        return new Command.DeleteRange(KeyRange.prefix(Bytes.utf8(prefix)), partial);
    }

    String valueOf(String key) {
        return map.liveAt(Keyspace.KV, Key.of(key), Long.MAX_VALUE)
                .map(live -> live.value().utf8())
                .orElse("(missing)");
    }

    /** Leaves out what entries of this format level could not hold, as the releases of that level did. */
    static Submission asWrittenAt(Submission submission, int level) {
        Submission commented = level >= EntryCodec.LEVEL_OF_PLANS ? submission : submission.withComment("");
        Submission located = level >= EntryCodec.LEVEL_OF_ACCESS_LEDGER ? commented : commented.from("");
        Submission known = level >= EntryCodec.LEVEL_OF_USERS ? located : located.withoutUser();
        return level >= EntryCodec.LEVEL_OF_CORRELATION ? known : known.causedBy("");
    }
}
