package dev.parley.coordination.gossip.chat;

import dev.parley.coordination.gossip.Deletions;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.store.chat.ChatFeed;
import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.MessageBatch;
import dev.parley.store.chat.RoomChange;
import dev.parley.store.chat.RoomState;
import dev.parley.store.data.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Serves the {@link ChatFeed} of a continuous backup. Thread-safe. */
public final class ChatBackupSource {
    private static final int REPLY_BYTES_MAX = 2 << 20;

    private final Mesh mesh;
    private final ClusterKnowledge cluster;
    private final Rooms rooms;
    private final Deletions deletions;
    private final ChatHealth health;
    private final ClockSurvey survey;

    ChatBackupSource(
            Mesh mesh,
            ClusterKnowledge cluster,
            Rooms rooms,
            Deletions deletions,
            ChatHealth health,
            ClockSurvey survey) {
        this.mesh = mesh;
        this.cluster = cluster;
        this.rooms = rooms;
        this.deletions = deletions;
        this.health = health;
        this.survey = survey;
    }

    /** Waits up to the timeout for the messages that only other nodes have. */
    public ChatFeed.Outline outline(UUID log, boolean withInventory, Duration timeout) {
        ChatFeed.Currency currency = awaitPeers(timeout);
        Map<String, Bytes> digests = new TreeMap<>();
        Map<String, RoomState.Held> inventory = new TreeMap<>();
        rooms.forEach((name, room) -> {
            Bytes digest = room.digest();
            if (!digest.equals(Bytes.EMPTY)) {
                digests.put(name, digest);
                if (withInventory) {
                    inventory.put(name, room.held());
                }
            }
        });
        return new ChatFeed.Outline(log, currency, digests, inventory);
    }

    private ChatFeed.Currency awaitPeers(Duration timeout) {
        if (!cluster.knowsMembers() || health.isDamaged()) {
            return ChatFeed.Currency.UNKNOWN;
        }
        return survey.await(timeout)
                .filter(heard -> !mesh.isClosed())
                .map(heard -> heard.containsAll(mesh.peers())
                        ? ChatFeed.Currency.ALL_MEMBERS
                        : ChatFeed.Currency.REACHABLE_MEMBERS)
                .orElse(ChatFeed.Currency.UNKNOWN);
    }

    /**
     * While a member is down, it may be the only one with a message that the backup has. Such a message must stay in the backup, so only a
     * remembered deletion counts then. The nodes remember their deletions for as long as a member is down.
     */
    public ChatFeed.Reply changes(ChatFeed.Query query) {
        boolean isAbsenceFinal = query.hasAllMembers() && health.isComplete() && !health.isDamaged();
        var batch = new MessageBatch(Integer.MAX_VALUE, REPLY_BYTES_MAX);
        List<RoomChange> changes = new ArrayList<>();
        query.rooms().forEach((name, copy) -> {
            Room room = rooms.roomToRead(name);
            RoomState.Held own = room.held();
            int before = batch.messages().size();
            room.missing(copy.coverage(), ChatId.LOWEST, batch);
            List<ChatMessage> messages =
                    batch.messages().subList(before, batch.messages().size());
            var change = RoomChange.between(
                    name,
                    copy,
                    own,
                    (author, sequence) -> isAbsenceFinal || deletions.covers(name, author, sequence),
                    messages);
            if (!change.isEmpty()) {
                changes.add(change);
            }
        });
        return new ChatFeed.Reply(batch.hasMore(), changes);
    }
}
