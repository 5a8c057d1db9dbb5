package dev.parley.http.cli.backup;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.store.backup.continuous.BackupCatalog;
import dev.parley.store.backup.continuous.BackupCatalog.FullPiece;
import dev.parley.store.backup.continuous.BackupRefusal;
import dev.parley.store.backup.continuous.BackupWriter;
import dev.parley.store.chat.ChatFeed;
import dev.parley.store.chat.ChatInventory;
import dev.parley.store.chat.RoomState;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The part of a continuous backup that follows the chat, by the {@link ChatFeed}. One thread calls {@link #follow}. */
final class ChatFollower {
    private static final String OUTLINE = "/v1/backup/chat?timeout=2s";

    /** A node may spend the outline's timeout twice: on its read, and on the messages of its peers. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(6);

    /** The chat that a full backup and its piece have together. */
    private record Tail(FullPiece full, ChatInventory inventory) {}

    private final Terminal terminal;
    private final BackupWriter writer;
    private final LongSupplier epochMillis;

    /** The node that served last comes first. */
    private final List<NodeUrl> nodes;

    private Optional<Tail> tail = Optional.empty();

    /** A full backup whose chat cannot be continued, because its piece is damaged or was never begun. */
    private volatile Optional<FullPiece> deadEnd = Optional.empty();

    private volatile boolean isClusterTooOld;

    ChatFollower(Terminal terminal, List<NodeUrl> nodes, BackupWriter writer, LongSupplier epochMillis) {
        this.terminal = terminal;
        this.nodes = new ArrayList<>(nodes);
        this.writer = writer;
        this.epochMillis = epochMillis;
    }

    /** Whether only a new full backup lets the chat be followed again. Any thread. */
    boolean needsSuccessor(FullPiece newest) {
        return deadEnd.filter(newest::equals).isPresent();
    }

    /** Until when the chat can be restored, given the newest full backup; 0 if that is unknown. There is no bound if the cluster cannot serve it. Any thread. */
    long completeUntilMillis(BackupCatalog catalog, FullPiece full) {
        return catalog.chatOf(full)
                .filter(piece -> !needsSuccessor(full))
                .map(piece -> catalog.chatCompleteUntilMillis())
                .orElse(isClusterTooOld ? Long.MAX_VALUE : full.takenAtMillis());
    }

    /**
     * Asks a node which messages its next full backup will have. Any thread.
     *
     * @return empty if the cluster is too old for the chat to be followed
     * @throws CommandFailure if the node does not serve
     */
    Optional<BackupWriter.ChatStart> startAt(NodeUrl node) {
        long askedMillis = epochMillis.getAsLong();
        return outline(node, OUTLINE + "&initial=true")
                .map(outline -> new BackupWriter.ChatStart(
                        outline.inventory(), outline.currency() == ChatFeed.Currency.UNKNOWN ? 0 : askedMillis - 1));
    }

    /** Brings the chat of the newest full backup up to date, and returns what has prevented that. */
    Optional<String> follow() throws IOException {
        List<FullPiece> fulls = writer.catalog().fulls();
        if (fulls.isEmpty() || needsSuccessor(fulls.getLast())) {
            return Optional.empty();
        }
        FullPiece newest = fulls.getLast();
        if (tail.isPresent() && !tail.get().full().equals(newest)) {
            finish(tail.get());
        }
        try {
            return catchUp(newest);
        } catch (BackupRefusal unusable) {
            terminal.err().println(unusable.getMessage() + "; taking a new full backup");
            deadEnd = Optional.of(newest);
            return Optional.empty();
        }
    }

    /** Lets the old piece overlap the new one, so that a restore can bypass the new full backup if that gets damaged. */
    private void finish(Tail old) throws IOException {
        try {
            var unusedProblem = catchUp(old.full());
        } catch (BackupRefusal expired) {
            // The new piece does not depend on the old one.
        }
        tail = Optional.empty();
    }

    private Optional<String> catchUp(FullPiece full) throws IOException {
        List<String> problems = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            NodeUrl node = nodes.getFirst();
            try {
                if (round(node, full)) {
                    return Optional.empty();
                }
                problems.add(
                        isClusterTooOld
                                ? "the cluster's upgrade is not finished, so only full backups have the chat"
                                : node + " may lack messages of the other nodes; parley doctor gives the cause");
            } catch (CommandFailure failure) {
                problems.add(String.valueOf(failure.getMessage()));
            }
            Collections.rotate(nodes, -1);
        }
        return Optional.of("cannot follow the chat: " + problems.getFirst());
    }

    /** Stores whatever the node has, and returns whether that was the whole chat. */
    private boolean round(NodeUrl node, FullPiece full) throws IOException {
        long askedMillis = epochMillis.getAsLong();
        Optional<ChatFeed.Outline> outline = outline(node, OUTLINE);
        if (outline.isEmpty()) {
            return false;
        }
        // Compared with another cluster, all rooms would look deleted.
        if (!writer.catalog().log().equals(Optional.of(outline.get().log()))) {
            throw new CommandFailure(ExitCode.FAILED, node + " belongs to another cluster");
        }
        if (tail.isEmpty()) {
            tail = Optional.of(new Tail(full, writer.readChat(full)));
        }
        ChatFeed.Currency currency = outline.get().currency();
        ChatInventory inventory = tail.get().inventory();
        Deque<String> differing =
                new ArrayDeque<>(inventory.differingFrom(outline.get().digests()));
        while (!differing.isEmpty()) {
            copy(node, tail.get(), takeGroup(differing, inventory), currency == ChatFeed.Currency.ALL_MEMBERS);
        }
        if (currency != ChatFeed.Currency.UNKNOWN) {
            writer.completeChat(full, askedMillis - 1, epochMillis.getAsLong());
        }
        return currency != ChatFeed.Currency.UNKNOWN;
    }

    private static List<String> takeGroup(Deque<String> rooms, ChatInventory inventory) {
        List<String> group = new ArrayList<>();
        for (int bytes = 0; bytes < ChatFeed.QUERY_BYTES && !rooms.isEmpty(); ) {
            group.add(rooms.remove());
            bytes += inventory.of(group.getLast()).bytes();
        }
        return group;
    }

    private void copy(NodeUrl node, Tail target, List<String> rooms, boolean hasAllMembers) throws IOException {
        ChatFeed.Reply reply;
        do {
            Map<String, RoomState.Held> held = new TreeMap<>();
            rooms.forEach(room -> held.put(room, target.inventory().of(room)));
            byte[] query = new ChatFeed.Query(hasAllMembers, held).encode().unsafeArray();
            reply = ask(node, "POST", "/v1/backup/chat/changes", query, ChatFeed.Reply::decode);
            if (!reply.changes().isEmpty()) {
                writer.appendChat(target.full(), reply.changes(), epochMillis.getAsLong());
                reply.changes().forEach(target.inventory()::apply);
            }
        } while (reply.hasMore());
    }

    private Optional<ChatFeed.Outline> outline(NodeUrl node, String path) {
        try {
            ChatFeed.Outline outline = ask(node, "GET", path, new byte[0], ChatFeed.Outline::decode);
            isClusterTooOld = false;
            return Optional.of(outline);
        } catch (CommandFailure failure) {
            if (!failure.type().equals("no-such-route")) {
                throw failure;
            }
            isClusterTooOld = true;
            return Optional.empty();
        }
    }

    private <T> T ask(NodeUrl node, String method, String path, byte[] body, Function<Bytes, T> codec) {
        Map<String, String> headers = body.length == 0 ? Map.of() : Map.of("Content-Type", "application/octet-stream");
        byte[] answer = Endpoint.at(node.toString())
                .ask(terminal, method, path, body, headers, READ_TIMEOUT)
                .body();
        try {
            return codec.apply(Bytes.wrap(answer));
        } catch (Malformed damaged) {
            throw new CommandFailure(ExitCode.UNAVAILABLE, node + " sent a damaged page of the chat");
        }
    }
}
