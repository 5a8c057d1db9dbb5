package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The messages between a continuous backup and a node. In each round, the backup gets an {@link Outline}, and sends a {@link Query} for the
 * rooms that differ until the {@link Reply} has no more. The node keeps no state, so the backup can continue on any node after any time.
 *
 * <p>Each {@code decode} throws {@link Malformed} for other bytes.
 */
public final class ChatFeed {
    /** For the inventories in one query. The node takes four times as much, because one room cannot be split. */
    public static final int QUERY_BYTES = 512 << 10;

    private ChatFeed() {}

    /** How much of the chat a node is known to have, of what had been posted when it was asked. */
    public enum Currency {
        /** It may lack messages. */
        UNKNOWN,
        /** It has all that the reachable members have. */
        REACHABLE_MEMBERS,
        /** It has all that any member has, so a message that it lacks is gone. */
        ALL_MEMBERS
    }

    /**
     * @param log identifies the cluster
     * @param digests of the rooms that have or remember a message
     * @param inventory of the same rooms; empty unless it was asked for
     */
    public record Outline(
            UUID log, Currency currency, Map<String, Bytes> digests, Map<String, RoomState.Held> inventory) {
        public Bytes encode() {
            var out = new BinaryWriter(1 << 10).uuid(log);
            out.flag(currency != Currency.UNKNOWN)
                    .flag(currency == Currency.ALL_MEMBERS)
                    .i32(digests.size());
            digests.forEach((room, digest) -> out.text(room).shortBytes(digest.unsafeArray()));
            ChatInventory.write(inventory, out);
            return out.toBytes();
        }

        public static Outline decode(Bytes content) {
            var in = new BinaryReader(content);
            UUID log = in.uuid();
            Currency known = in.flag() ? Currency.REACHABLE_MEMBERS : Currency.UNKNOWN;
            Currency currency = in.flag() ? Currency.ALL_MEMBERS : known;
            Map<String, Bytes> digests = new TreeMap<>();
            for (int left = in.count(Integer.MAX_VALUE); left > 0; left--) {
                digests.put(in.text(), in.shortBytes());
            }
            var outline = new Outline(log, currency, digests, ChatInventory.read(in));
            in.expectEnd();
            return outline;
        }
    }

    /**
     * @param hasAllMembers whether the node's outline has just said {@link Currency#ALL_MEMBERS}
     * @param rooms what the backup has of them
     */
    public record Query(boolean hasAllMembers, Map<String, RoomState.Held> rooms) {
        public Bytes encode() {
            var out = new BinaryWriter(1 << 10).flag(hasAllMembers);
            ChatInventory.write(rooms, out);
            return out.toBytes();
        }

        public static Query decode(Bytes content) {
            var in = new BinaryReader(content);
            var query = new Query(in.flag(), ChatInventory.read(in));
            in.expectEnd();
            query.rooms().forEach(Query::requireNames);
            return query;
        }

        /** A node builds keys from the names, and its reply repeats them. */
        private static void requireNames(String room, RoomState.Held held) {
            Stream<String> nodes = held.coverage().numbers().keySet().stream().map(Author::node);
            if (!MessageKeys.isKey(room, ChatId.LOWEST)
                    || !nodes.allMatch(node -> MessageKeys.isKey(room, new ChatId(0, new Author(node, 0))))) {
                throw new Malformed("no message can have this room or author");
            }
        }
    }

    /** @param hasMore whether further messages did not fit */
    public record Reply(boolean hasMore, List<RoomChange> changes) {
        public Bytes encode() {
            var out = new BinaryWriter(1 << 10).flag(hasMore);
            RoomChange.writeAll(changes, out);
            return out.toBytes();
        }

        public static Reply decode(Bytes content) {
            var in = new BinaryReader(content);
            var reply = new Reply(in.flag(), RoomChange.readAll(in));
            in.expectEnd();
            return reply;
        }
    }
}
