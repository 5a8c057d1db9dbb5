package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import dev.parley.store.log.LogIndex;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.DurableDirectories;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.Scrub;
import dev.parley.store.table.TableConfig;
import dev.parley.store.table.TableStore;
import dev.parley.store.table.TableVerification;
import dev.parley.store.view.ClusterState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rooms of a node on its disk: messages and what else is known of a room in immutable tables, what is newer than these in
 * a journal. Confined to one owner thread, but for {@link #view}. A failure of the disk is thrown as {@link StoreFailure} or
 * {@link UncheckedIOException} and ends its use.
 *
 * <pre>
 *   journal-17   what happened since entry 17, see {@link ChatJournal}
 *   tables       a table directory; its manifest names the last entry of the journal that it holds
 *   DAMAGED      something there did not verify; unless a repair removes this file, the next start sets the tables aside and keeps
 *                their intact pages
 *   INCOMPLETE   see {@link IncompleteMark}
 *   PURGED       see {@link ChatPurge}
 * </pre>
 */
public final class ChatHistory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ChatHistory.class);
    private static final Bytes ROOMS = Bytes.utf8("room/");
    private static final String ERASURES = "erasure/";
    private static final Bytes CLOCK = Bytes.utf8("clock");
    private static final String DAMAGED = "DAMAGED";

    /** Marks tables that were set aside until their messages are in the journal, so that an interrupted salvage is repeated. */
    private static final String UNSALVAGED = "UNSALVAGED";

    /** Allows a purge to delete tables that were set aside. Those of earlier releases have no mark, and may be the only copy of their messages. */
    static final String SALVAGED = "SALVAGED";

    private static final Duration CHECKPOINT_POLL = Duration.ofMillis(10);

    /** So many messages given up are worth looking for room on the disk. */
    private static final int REMOVED_WORTH_A_MERGE = 1_000;

    private final Path directory;
    private final ExecutorService background;
    private final TableStore tables;
    private final ChatJournal journal;
    private final ChatPurge purge;
    private final Map<String, RoomState> rooms = new TreeMap<>();

    /** What the journal added to rooms at the start, until it stands in their cells, too: a flush makes both durable at once. */
    private final Map<String, RoomState> unwritten = new TreeMap<>();

    /** By the names of their cells, which may have become unreadable when a repair needs them. */
    private final Map<Bytes, Erasure> erasures = new TreeMap<>();

    private long revision;
    private long clock;
    private long clockWritten;
    private int removed;
    private long liveMessages;
    private boolean hasNewErasure;
    private volatile boolean isDamaged;

    private ChatHistory(Path directory, TableConfig config, Supplier<UUID> freshId) {
        this.directory = directory;
        this.background = Executors.newFixedThreadPool(
                3, Thread.ofPlatform().daemon().name("chat-tables-", 1).factory());
        this.tables = tables(config, freshId);
        this.revision = tables.position().revision();
        this.clock = tables.map()
                .cell(CLOCK)
                .map(cell -> new BinaryReader(cell).i64())
                .orElse(0L);
        this.clockWritten = clock;
        tables.map().cells(ROOMS, (name, content) -> {
            String room = roomOf(name);
            rooms.put(room, RoomState.decode(content, messages(room)));
            return true;
        });
        tables.map().cells(Bytes.utf8(ERASURES), (name, content) -> {
            erasures.put(name, Erasure.read(new BinaryReader(content)));
            return true;
        });
        this.liveMessages = rooms.values().stream().mapToLong(RoomState::count).sum();
        this.journal = ChatJournal.open(directory, tables.position().applied().value(), this::restore);
        if (journal.damages() > 0) {
            new IncompleteMark(directory).set();
            LOG.warn(
                    "event=chat_journal_damaged places={} effect=\"the lost messages will be fetched"
                            + " from the other nodes\"",
                    journal.damages());
        }
        List<Path> setAside = TableStore.setAsideFrom(tablesIn(directory), UNSALVAGED);
        this.purge = new ChatPurge(directory, tables, journal, new TableRemovals(), !setAside.isEmpty());
        setAside.forEach(this::salvage);
        publish();
    }

    public static Path tablesIn(Path directory) {
        return directory.resolve("tables");
    }

    private static String roomOf(Bytes cell) {
        return Bytes.copyOf(cell.unsafeArray(), ROOMS.size(), cell.size() - ROOMS.size())
                .utf8();
    }

    /** The rooms do not count the lost messages as known, so they ask the other nodes for them. */
    private void salvage(Path damagedTables) {
        ChatSalvage.cells(damagedTables).forEach((name, content) -> {
            if (name.equals(CLOCK)) {
                write(List.of(new ChatEntry.Clock(new BinaryReader(content).i64())));
            } else if (name.utf8().startsWith(ERASURES)) {
                write(List.of(new ChatEntry.Erased(Erasure.read(new BinaryReader(content)))));
            } else if (name.startsWith(ROOMS)) {
                String room = roomOf(name);
                RoomState.Held held = RoomState.decode(content, messages(room)).held();
                changedRoom(room).adopt(held.floor(), held.forgotten());
            }
        });
        int skipped = ChatSalvage.messages(damagedTables, group -> {
            write(group.stream().<ChatEntry>map(ChatEntry.Posted::new).toList());
            group.forEach(message -> changedRoom(message.room()).add(message));
            // No time passes here, so only a full memtable causes a flush.
            maintainTables(0);
        });
        try {
            DurableDirectories.rename(damagedTables.resolve(UNSALVAGED), damagedTables.resolve(SALVAGED));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        LOG.atWarn()
                .addKeyValue("skipped", skipped)
                .log("kept the intact pages of the chat tables; the rest will be fetched from the other nodes");
    }

    private RoomState changedRoom(String name) {
        RoomState room = rooms.computeIfAbsent(name, absent -> new RoomState(messages(name)));
        unwritten.put(name, room);
        return room;
    }

    /**
     * Reads every byte of a directory that no node has open, and changes nothing.
     *
     * @return one sentence for each damaged file
     */
    public static List<String> verify(Path directory) {
        List<String> findings = new ArrayList<>();
        Path tables = tablesIn(directory);
        if (Files.isDirectory(tables)) {
            TableVerification.of(tables)
                    .damage()
                    .forEach(damage -> findings.add(tables.resolve(damage.file()) + " " + damage.what()));
        }
        if (Files.isDirectory(directory)) {
            ChatJournal.damagedFiles(directory).forEach(file -> findings.add(file + " has a damaged entry"));
        }
        return findings;
    }

    /**
     * Opens the directory, or makes it.
     *
     * @param freshId names a new table directory
     */
    public static ChatHistory open(Path directory, TableConfig config, Supplier<UUID> freshId) {
        try {
            DurableDirectories.create(directory);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return new ChatHistory(directory, config, freshId);
    }

    private TableStore tables(TableConfig config, Supplier<UUID> freshId) {
        Path place = tablesIn(directory);
        try {
            if (!Files.exists(place)) {
                new IncompleteMark(directory).set();
            }
            if (Files.deleteIfExists(directory.resolve(DAMAGED)) && Files.exists(place)) {
                setAside(place, "damage was found while reading the chat tables");
            }
            try {
                return opened(place, config, freshId);
            } catch (DamagedTables damage) {
                setAside(place, String.valueOf(damage.getMessage()));
                return opened(place, config, freshId);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void setAside(Path place, String why) throws IOException {
        new IncompleteMark(directory).set();
        DurableDirectories.forceNameOf(Files.write(place.resolve(UNSALVAGED), new byte[0]));
        Path aside = TableStore.setAside(place);
        LOG.atError().addKeyValue("detail", why).addKeyValue("set_aside", aside).log("the chat tables are damaged");
    }

    private TableStore opened(Path place, TableConfig config, Supplier<UUID> freshId) {
        TableStore store = TableStore.open(place, config, background, freshId);
        try {
            // The start needs every cell, so damage among them must show while the tables can still be set aside.
            store.map().cells(Bytes.EMPTY, (name, content) -> true);
            store.map().cell(CLOCK);
        } catch (RuntimeException failure) {
            store.close();
            throw failure;
        }
        store.onDamage((of, what) -> damaged(what));
        return store;
    }

    /** Perhaps often: whoever reads there says so. */
    private void damaged(String what) {
        isDamaged = true;
        if (Files.exists(directory.resolve(DAMAGED))) {
            return;
        }
        LOG.atError().addKeyValue("detail", what).log("the chat tables are damaged and must be repaired");
        try {
            Files.writeString(directory.resolve(DAMAGED), what + "\n");
        } catch (IOException failure) {
            LOG.atError()
                    .addKeyValue("detail", what)
                    .setCause(failure)
                    .log("could not mark the chat tables as damaged for the next start");
        }
    }

    private void restore(long index, ChatEntry entry) {
        note(entry);
        if (entry instanceof ChatEntry.Posted(ChatMessage message)) {
            changedRoom(message.room()).add(message);
        }
    }

    /** What was there at the start; handed over to the owner, which changes it. */
    public Map<String, RoomState> rooms() {
        return rooms;
    }

    /** The Lamport clock was not above this. */
    public long clock() {
        return clock;
    }

    // -- writing --------------------------------------------------------------------------------------------------

    /** Durable when it returns. They show in a room only when they are added to it. */
    public void write(List<ChatEntry> group) {
        journal.append(group);
        group.forEach(this::note);
    }

    private void note(ChatEntry entry) {
        switch (entry) {
            case ChatEntry.Posted(ChatMessage message) ->
                clock = Math.max(clock, message.id().stamp());
            case ChatEntry.Clock(long stamp) -> clock = Math.max(clock, stamp);
            case ChatEntry.Erased(Erasure erasure) -> {
                tables.map().putCell(cellOf(erasure), erasure.encode());
                erasures.put(cellOf(erasure), erasure);
                hasNewErasure = true;
            }
        }
    }

    private static Bytes cellOf(Erasure erasure) {
        return Bytes.utf8(ERASURES + SystemKeys.hash(erasure.encode()));
    }

    /** The erasures that were written and not forgotten. After a start, the owner must apply them to the rooms again. */
    public List<Erasure> erasures() {
        return List.copyOf(erasures.values());
    }

    public void forget(Erasure erasure) {
        erasures.remove(cellOf(erasure));
        tables.map().removeCell(cellOf(erasure));
    }

    /** Removes the record of a room whose messages have all been erased. */
    public void removeRoom(String room) {
        rooms.remove(room);
        unwritten.remove(room);
        tables.map().removeCell(Bytes.utf8("room/" + room));
    }

    /** Applies a change from a backup. It bypasses the journal, so only {@link #flush} makes it durable. */
    public void apply(RoomChange change) {
        RoomState room = changedRoom(change.room());
        change.applyTo(room);
        change.messages().forEach(message -> note(new ChatEntry.Posted(message)));
        if (room.isBlank()) {
            removeRoom(change.room());
        }
        // No time passes here, so only a full memtable causes a flush.
        maintainTables(0);
    }

    /** Returns when everything up to the last {@link #write} is in the tables. */
    public void flush() {
        maintainTables(0);
        while (!tables.durable().equals(tables.position())) {
            tables.requestFlush();
            LockSupport.parkNanos(CHECKPOINT_POLL.toNanos());
            maintainTables(0);
        }
    }

    /** Where the messages of a room are put; what is written there shows to readers from {@link #publish} on. */
    public Messages messages(String room) {
        return new Stored(room, tables.map());
    }

    /** Makes what was written into rooms visible. */
    public void publish() {
        tables.publish(new Position(new LogIndex(journal.last()), 0, revision));
    }

    /**
     * Writes down what rooms are now, flushes and merges when that is due, and trims the journal. After each group, and often
     * enough beside; everything that was written must have been added to its room by then.
     *
     * @param changed rooms that are not what they were
     */
    public void maintain(Map<String, RoomState> changed, long nowNanos) {
        unwritten.putAll(changed);
        purge.maintain(nowNanos);
        if (hasNewErasure) {
            hasNewErasure = false;
            purge.roomDeleted(nowNanos);
        }
        maintainTables(nowNanos);
    }

    private void maintainTables(long nowNanos) {
        unwritten.forEach((room, state) -> tables.map().putCell(Bytes.utf8("room/" + room), state.encode()));
        unwritten.clear();
        if (clock != clockWritten) {
            writeClock();
        }
        if (removed >= REMOVED_WORTH_A_MERGE) {
            compactTables();
        }
        publish();
        try {
            tables.maintain(nowNanos);
        } catch (DamagedTables damage) {
            damaged(String.valueOf(damage.getMessage())); // a flush found it; the next start is to begin anew
            throw damage;
        }
        if (!isDamaged) {
            tables.mergeDamage().ifPresent(damage -> damaged(damage.what()));
        }
        journal.trim(durable());
    }

    private void writeClock() {
        tables.map().putCell(CLOCK, new BinaryWriter(8).i64(clock).toBytes());
        clockWritten = clock;
    }

    private long compactTables() {
        removed = 0;
        ClusterState.giveUpHistoryBelow(tables.map(), ++revision);
        return revision;
    }

    private final class TableRemovals implements ChatPurge.Removals {
        /** Adding a message raises both numbers by one. Unlike a stored counter, this also covers what earlier releases removed. */
        @Override
        public long mark() {
            return revision - liveMessages;
        }

        @Override
        public long compact() {
            return compactTables();
        }
    }

    /** Whether a purge has not succeeded within an hour of its first attempt. Any thread. */
    public boolean isPurgeOverdue() {
        return purge.isOverdue();
    }

    boolean isPurging() {
        return purge.isRewriting();
    }

    /** Number of the newest entry of the journal. */
    long written() {
        return journal.last();
    }

    /** Entries up to this one are in tables. */
    long durable() {
        return tables.durable().applied().value();
    }

    // -- repairing ------------------------------------------------------------------------------------------------

    /** Whether damage has been found, and not repaired yet. Any thread. */
    public boolean isDamaged() {
        return isDamaged;
    }

    /**
     * After this call, the owner writes every message and cell again, flushes them, and drops the damaged tables.
     *
     * @return false if that is not possible yet; see {@link TableStore#isolateTables}
     */
    public boolean beginRepair() {
        // A reader may have reported damage while the previous repair removed the mark.
        damaged("a repair is due");
        return tables.isolateTables();
    }

    /** Writes a message that its room keeps already, so readers see no change. */
    public void writeAgain(ChatMessage message) {
        put(message);
    }

    /**
     * Writes the cells that belong to no room again, and requests a flush, which includes the rooms of the next {@link #maintain}.
     *
     * @return the revision for {@link #isDurable}
     */
    public long flushAllCells() {
        erasures.forEach((cell, erasure) -> tables.map().putCell(cell, erasure.encode()));
        writeClock();
        tables.requestFlush();
        return compactTables();
    }

    public boolean isDurable(long flushedRevision) {
        return tables.durable().revision() >= flushedRevision;
    }

    public void dropDamagedTables() {
        tables.dropIsolatedTables();
    }

    public void finishRepair(long nowNanos) {
        isDamaged = false;
        try {
            Files.deleteIfExists(directory.resolve(DAMAGED));
        } catch (IOException failure) {
            LOG.atWarn()
                    .setCause(failure)
                    .log("could not record the repair, so the next start will salvage the chat tables");
        }
        purge.tablesRepaired(nowNanos);
        LOG.info("repaired the chat tables");
    }

    // -- reading --------------------------------------------------------------------------------------------------

    /** What is published now, for one thread, whichever; it holds files until it is closed. */
    public View view() {
        return new View(tables.view());
    }

    /**
     * Waits until the owner has flushed everything that is published now. Trouble with the chat must not prevent a backup of the keys, so
     * the result says what it lacks instead of failing. Any thread but the owner.
     *
     * @param isComplete whether this node has finished copying the chat from the members that it can reach
     */
    public ChatCheckpoint checkpoint(boolean isComplete, Duration timeout, LongSupplier nanos) {
        if (isDamaged) {
            return new ChatCheckpoint(ChatExtent.DAMAGED, Optional.empty());
        }
        long deadline = nanos.getAsLong() + timeout.toNanos();
        Position published = tables.position();
        tables.requestFlush();
        while (true) {
            Checkpoint checkpoint = tables.checkpoint();
            boolean isFlushed = checkpoint.position().applied().value()
                            >= published.applied().value()
                    && checkpoint.position().revision() >= published.revision();
            if (isFlushed
                    || nanos.getAsLong() - deadline >= 0
                    || Thread.currentThread().isInterrupted()) {
                return new ChatCheckpoint(
                        isFlushed && isComplete ? ChatExtent.COMPLETE : ChatExtent.PARTIAL, Optional.of(checkpoint));
            }
            checkpoint.close();
            LockSupport.parkNanos(CHECKPOINT_POLL.toNanos());
        }
    }

    /** Runs a {@link Scrub} of the tables, and returns its first finding. Any thread. */
    public Optional<Scrub.Damage> scrub(IntConsumer pace) {
        try (Checkpoint checkpoint = tables.checkpoint()) {
            Optional<Scrub.Damage> first =
                    Scrub.of(checkpoint, bytes -> {}, pace).stream().findFirst();
            first.ifPresent(damage -> damaged(damage.describe()));
            return first;
        }
    }

    /** All messages at one moment. */
    public final class View implements AutoCloseable {
        private final StateView state;

        private View(StateView state) {
            this.state = state;
        }

        public Messages messages(String room) {
            return new Stored(room, state);
        }

        @Override
        public void close() {
            state.close();
        }
    }

    private void put(ChatMessage message) {
        revision++;
        tables.map()
                .put(
                        Keyspace.CHAT,
                        MessageKeys.of(message),
                        new Version.Live(revision, revision, 1, 0, "", message.encode()));
        index(message, true);
    }

    /** Shares the revision of the message, because a purge counts revisions. */
    private void index(ChatMessage message, boolean isKept) {
        if (!message.hasKey()) {
            return;
        }
        Key entry = KeyIndex.entryOf(message);
        List<ChatId> ids = new ArrayList<>(unlessDamaged(() -> KeyIndex.read(tables.map(), entry)));
        ids.remove(message.id());
        if (isKept) {
            ids.add(message.id());
        }
        tables.map().put(Keyspace.CHAT, entry, KeyIndex.versionOf(ids, revision));
    }

    /** A damaged index must not stop the chat. The repair writes each message again, which restores its entry. */
    private <T> List<T> unlessDamaged(Supplier<List<T>> lookup) {
        try {
            return lookup.get();
        } catch (DamagedTables damage) {
            damaged(String.valueOf(damage.getMessage()));
            return List.of();
        }
    }

    /** Of one room in the map; only what belongs to the owner is ever written. */
    private final class Stored implements Messages {
        private final String room;
        private final MapView map;

        Stored(String room, MapView map) {
            this.room = room;
            this.map = map;
        }

        @Override
        public void put(ChatMessage message) {
            liveMessages++;
            ChatHistory.this.put(message);
        }

        @Override
        public void remove(ChatMessage message) {
            removed++;
            liveMessages--;
            tables.map().put(Keyspace.CHAT, MessageKeys.of(message), new Version.Tombstone(++revision));
            index(message, false);
        }

        @Override
        public List<ChatMessage> withKey(long key, long atMillis, ChatId except) {
            return unlessDamaged(() -> KeyIndex.find(map, room, key, atMillis, except));
        }

        @Override
        public void ascending(ChatId after, Visitor visitor) {
            scan(MessageKeys.behind(room, after), false, visitor);
        }

        @Override
        public void descending(ChatId before, Visitor visitor) {
            scan(MessageKeys.before(room, before), true, visitor);
        }

        private void scan(KeyRange range, boolean reverse, Visitor visitor) {
            try {
                map.scan(
                        Keyspace.CHAT,
                        range,
                        Long.MAX_VALUE,
                        reverse,
                        (key, live) -> visitor.visit(ChatMessage.read(new BinaryReader(live.value()))));
            } catch (DamagedTables damage) {
                // Unlike a view, the owner's map reports nothing itself.
                damaged(String.valueOf(damage.getMessage()));
                throw damage;
            }
        }
    }

    /** The owner is to end soon: from now on it does not wait for space on a full disk, which is a failure then. Any thread. */
    public void stopWaiting() {
        journal.stopWaiting();
        tables.stopWaiting();
    }

    /** Without a last flush: the journal has it. May be called twice, by the owner. */
    @Override
    public void close() {
        journal.close();
        tables.close();
        background.shutdownNow();
    }
}
