package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the messages of a room by their {@linkplain PostKeys idempotency key}. The index lies in the chat's tables, so it takes no memory,
 * survives restarts, and still recognizes a twin that arrives days later. Each node derives it from its messages.
 *
 * <p>An entry lists the ids for one key in one period of time, so it stays small even if a client reuses its key for months. It may name
 * a message that was lost with a damaged table.
 */
final class KeyIndex {
    /** No name of a room begins with this, so scans of messages never meet the index. */
    private static final char PREFIX = '~';

    private static final long WINDOW_MILLIS = PostKeys.WINDOW.toMillis();

    private KeyIndex() {}

    static boolean isEntry(Key key) {
        return key.bytes().unsafeArray()[0] == PREFIX;
    }

    static Key entryOf(ChatMessage message) {
        return entryOf(message.room(), message.key(), message.atMillis());
    }

    private static Key entryOf(String room, long key, long atMillis) {
        return Key.of(PREFIX + room + " " + Long.toHexString(key) + " " + PostKeys.periodOf(atMillis));
    }

    /** A mutable list. */
    static List<ChatId> read(MapView map, Key entry) {
        List<ChatId> ids = new ArrayList<>();
        map.liveAt(Keyspace.CHAT, entry, Long.MAX_VALUE).ifPresent(live -> {
            var in = new BinaryReader(live.value());
            while (!in.isAtEnd()) {
                ids.add(ChatId.read(in));
            }
        });
        return ids;
    }

    static Version versionOf(List<ChatId> ids, long revision) {
        if (ids.isEmpty()) {
            return new Version.Tombstone(revision);
        }
        var out = new BinaryWriter(32);
        ids.forEach(id -> id.writeTo(out));
        return new Version.Live(revision, revision, 1, 0, "", out.toBytes());
    }

    /** See {@link Messages#withKey}. */
    static List<ChatMessage> find(MapView map, String room, long key, long atMillis, ChatId except) {
        List<ChatId> ids = read(map, entryOf(room, key, atMillis - WINDOW_MILLIS));
        ids.addAll(read(map, entryOf(room, key, atMillis + WINDOW_MILLIS)));
        ids.remove(except);
        if (ids.isEmpty()) {
            return List.of();
        }
        return ids.stream()
                .sorted()
                .flatMap(id -> map.liveAt(Keyspace.CHAT, MessageKeys.of(room, id), Long.MAX_VALUE).stream())
                .map(live -> ChatMessage.read(new BinaryReader(live.value())))
                .filter(message -> PostKeys.areWithinWindow(message.atMillis(), atMillis))
                .toList();
    }
}
