package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Permissions;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.QuotaCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.Version;
import dev.parley.store.state.StateMachine.Applied;
import dev.parley.store.view.Access;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts what applying a put reads from the state, which must not grow with items that the put does not touch. */
final class UnrelatedStateTest {
    /** The size of the bookkeeping cells depends on the revision and the log index, so both states are brought to the same ones. */
    private static final int PADDED_REVISION = 1_030;

    private static final int PADDED_INDEX = 1_100;

    @ParameterizedTest
    @ValueSource(strings = {"free/key", "limited1/key"})
    void aPutReadsNoMoreWithTenTimesTheItems(String key) {
        assertEquals(readsOfPut(stateWith(10), key), readsOfPut(stateWith(100), key));
    }

    private static StateScript stateWith(int itemsOfEachKind) {
        var script = new StateScript();
        var lease = new LeaseChoice.Own(Duration.ofMinutes(1));
        var permissions =
                new Permissions(List.of(PermissionText.parse("write key *").orElseThrow()));
        for (int i = 0; i < itemsOfEachKind; i++) {
            var lock = new LockName(LockName.Kind.LOCK, "lock" + i);
            create(script, new LockCommand.Acquire(lock, "owner", lease, 1, 1, Bytes.EMPTY, false));
            create(script, new LockCommand.PutGuard(lock.name(), "guard", Bytes.utf8("guarded" + i + "/")));
            create(script, new QuotaCommand.PutQuota(Bytes.utf8("limited" + i + "/"), 10, 1_000));
            create(script, StateScript.put("leased" + i, "x", lease));
            create(script, new ProcessCommand.PutProcess("process" + i, ProcessHandlerTest.specification(1)));
            create(script, new AccessCommand.PutRole("role" + i, permissions));
            create(script, new AccessCommand.PutUser("user" + i, List.of("role" + i), ""));
        }
        create(script, new AccessCommand.PutUser("admin", List.of(Access.ROOT), ""));
        create(script, new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));
        while (script.revision() < PADDED_REVISION) {
            create(script, StateScript.put("padding", "x"));
        }
        while (script.index < PADDED_INDEX) {
            script.answers();
        }
        return script;
    }

    private static void create(StateScript script, Command command) {
        assertInstanceOf(Outcome.Done.class, script.run(Submission.of(command).by(Submission.OPERATOR)));
    }

    private static long readsOfPut(StateScript script, String key) {
        script.run(Submission.of(StateScript.put(key, "fills the cache")).by("user1"));
        var counting = new CountingMap(script.map);
        List<Submission> put = List.of(
                Submission.of(StateScript.put(key, "is counted, and grows")).by("user1"));

        var applied = (Applied.Batch)
                script.applyTo(counting, new LogEntry.Batch(script.writer, ++script.batches, script.clockMillis, put));

        assertInstanceOf(Outcome.Stored.class, applied.answers().getFirst().outcome());
        return counting.reads;
    }

    /** Counts one for each lookup, each visited item, and each byte of a cell. */
    private static final class CountingMap implements StateMap, ReadThrough {
        private final StateMap map;
        private long reads;

        CountingMap(StateMap map) {
            this.map = map;
        }

        @Override
        public MapView source() {
            reads++;
            return map;
        }

        @Override
        public Optional<Bytes> cell(Bytes name) {
            Optional<Bytes> content = source().cell(name);
            reads += content.map(Bytes::size).orElse(0);
            return content;
        }

        @Override
        public void cells(Bytes prefix, CellVisitor visitor) {
            source().cells(prefix, (name, content) -> {
                reads += 1 + content.size();
                return visitor.visit(name, content);
            });
        }

        @Override
        public void scan(Keyspace keyspace, KeyRange range, long revision, boolean reverse, Visitor visitor) {
            source().scan(keyspace, range, revision, reverse, (key, live) -> {
                reads++;
                return visitor.visit(key, live);
            });
        }

        @Override
        public void put(Keyspace keyspace, Key key, Version version) {
            map.put(keyspace, key, version);
        }

        @Override
        public void record(RevisionRecord record) {
            map.record(record);
        }

        @Override
        public void putCell(Bytes name, Bytes content) {
            map.putCell(name, content);
        }

        @Override
        public void removeCell(Bytes name) {
            map.removeCell(name);
        }
    }
}
