package dev.parley.http.api.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.audit.Trail;
import dev.parley.http.message.WebSocketClosing;
import dev.parley.http.message.WebSocketSession;
import dev.parley.http.server.TestServer;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.replica.SingleNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ChatClientLimitTest {
    private static final int MAX = CountedLimit.CHAT_CLIENTS.max();
    private static final String ADMITTED = "admitted";
    private static final String REFUSED =
            WebSocketClosing.OVERLOADED + " too many clients: %s of chat-clients is used up";

    private static final Caller.Judge JUDGE = new Caller.Judge() {
        @Override
        public Optional<Permission> missing(String user, Need need, boolean asks) {
            return Optional.empty();
        }

        @Override
        public Claimant claimant(String user) {
            return new Claimant(user, user.equals("root"));
        }
    };

    private final SingleNode node = SingleNode.start();
    private final GossipServices gossip = TestServer.gossipedAlone();
    private final ChatService service = new ChatService(gossip.chat(), gossip.groups(), () -> 0, () -> false);
    private final List<ChatSocket> sockets = new ArrayList<>();

    private static final class Session implements WebSocketSession {
        private volatile String outcome = ADMITTED;

        @Override
        public boolean send(String message, long patienceMillis) {
            return true;
        }

        @Override
        public boolean sendPart(String part, boolean last, long patienceMillis) {
            return true;
        }

        @Override
        public void offer(byte[] message) {}

        @Override
        public void ping() {}

        @Override
        public void close(int code, String reason) {
            outcome = code + " " + reason;
        }

        @Override
        public boolean isClosing() {
            return !outcome.equals(ADMITTED);
        }

        @Override
        public void cut() {}
    }

    @AfterEach
    void close() {
        sockets.forEach(ChatSocket::closed);
        TestServer.close(gossip);
        node.close();
    }

    private String connect(String user) {
        var caller = new Caller(user, "", () -> true, 0, 0, "", "", JUDGE, JUDGE.basis(), Trail.NONE);
        var socket = new ChatSocket(service, node.replica(), caller, "lobby", "guest", Optional.empty(), "request");
        var session = new Session();
        sockets.add(socket);
        socket.opened(session);
        return session.outcome;
    }

    @Test
    void theUserWhoFillsTheNodeIsRefusedAndOthersGetTheReserve() {
        service.clients().add("greedy", MAX - 1);
        assertEquals(ADMITTED, connect("greedy"));
        assertEquals(REFUSED.formatted("your share"), connect("greedy"));
        assertEquals(REFUSED.formatted("this node's limit"), connect(""));
        assertEquals(ADMITTED, connect("modest"));
        assertEquals(MAX + 1, service.clients().total());

        sockets.forEach(ChatSocket::closed);
        assertEquals(MAX - 1, service.clients().total(), "a refused client gives back nothing");
    }

    @Test
    void theLastPartOfTheReserveIsForAdministrators() {
        service.clients().add("others", MAX + MAX / 5);
        assertEquals(REFUSED.formatted("this node's limit"), connect("modest"));
        assertEquals(ADMITTED, connect("root"));
    }
}
