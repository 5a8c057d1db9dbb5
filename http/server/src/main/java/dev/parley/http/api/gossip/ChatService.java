package dev.parley.http.api.gossip;

import dev.parley.coordination.gossip.chat.Chat;
import dev.parley.coordination.gossip.group.GroupEvent;
import dev.parley.coordination.gossip.group.GroupMember;
import dev.parley.coordination.gossip.group.Groups;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.HolderAccount;
import dev.parley.store.data.Reserve;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** What clients of chat share at this node. Any thread. */
public record ChatService(
        Chat chat,
        Groups groups,
        LongSupplier nanos,
        BooleanSupplier stopping,
        HolderAccount clients,
        MessageKeyGate keys) {
    /** The limit on the WebSocket clients of one node. */
    static final Reserve CLIENT_LIMIT = Reserve.above(CountedLimit.CHAT_CLIENTS);

    private static final String CLIENTS = "chat_clients";

    public ChatService(Chat chat, Groups groups, LongSupplier nanos, BooleanSupplier stopping) {
        this(chat, groups, nanos, stopping, new HolderAccount(), new MessageKeyGate());
    }

    /** No group that a client can name. */
    private static String presence(String room) {
        return "chat room " + room;
    }

    /** Somebody who is in a room; undone when closed. */
    Groups.Membership enter(String room, String user) {
        Groups.Membership inRoom = groups.join(presence(room), user, Bytes.EMPTY);
        Groups.Membership client = groups.join(CLIENTS, user, Bytes.EMPTY);
        return () -> {
            inRoom.close();
            client.close();
        };
    }

    List<GroupMember> present(String room) {
        return groups.members(presence(room));
    }

    /** @return ends it */
    AutoCloseable listen(String room, Consumer<List<GroupEvent>> listener) {
        return groups.listen(presence(room), listener);
    }
}
