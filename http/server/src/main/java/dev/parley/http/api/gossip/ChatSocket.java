package dev.parley.http.api.gossip;

import dev.parley.coordination.gossip.chat.CatchUp;
import dev.parley.coordination.gossip.chat.Chat;
import dev.parley.coordination.gossip.chat.ChatPosition;
import dev.parley.coordination.gossip.group.GroupEvent;
import dev.parley.coordination.gossip.group.GroupMember;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.WebSocketClosing;
import dev.parley.http.message.WebSocketHandler;
import dev.parley.http.message.WebSocketSession;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Shortage;
import dev.parley.store.replica.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * One client in one room. What it sends is read by the library's thread, which waits until the message is kept; what
 * others send is written by a thread of its own, at the client's pace. A client that falls too far behind is let go.
 */
final class ChatSocket implements WebSocketHandler {
    private static final int HISTORY = 50;
    /** The longest text fits, also with an escape of six bytes for each of its own. */
    private static final int FRAME_BYTES_MAX = 64 << 10;

    private static final int NOTES_MAX = 500;

    /** All clients of a node may leave one by one and come back. */
    private static final int PRESENCE_CHANGES_MAX = 2 * CountedLimit.CHAT_CLIENTS.max();

    private static final long WRITE_MILLIS_MAX = 10_000;
    private static final Duration SLICE = Duration.ofMillis(250);
    /** While a message is on its way to other disks: its acknowledgement is about to be written. */
    private static final Duration SHORT_SLICE = Duration.ofMillis(5);

    private static final Duration POST_WITHIN = Duration.ofSeconds(5);
    private static final long PING_NANOS = 10_000_000_000L;
    private static final long SILENCE_NANOS_MAX = 30_000_000_000L;
    private static final int TOO_SLOW = 4008;
    private static final int TOO_FAST = 4029;

    private final ChatService desk;
    private final Replica replica;
    private final Caller caller;
    private final Claimant claimant;
    private final String room;
    private final String user;
    private final Optional<ChatPosition> after;
    private final String requestId;
    private final RateLimit rate;
    private final Chat.Origin origin;
    /** Frames that are no messages of the room: acknowledgements and errors. */
    private final BlockingQueue<String> notes = new ArrayBlockingQueue<>(NOTES_MAX);

    /** All clients of the room share these lists, and make their frames only as they send them. Guarded by this. */
    private List<List<GroupEvent>> presenceChanges = new ArrayList<>();

    private final List<AutoCloseable> memberships = new ArrayList<>();
    private volatile WebSocketSession session;
    private volatile boolean open;
    private volatile boolean posting;
    private volatile long heardNanos;

    /** @param requestId of the handshake */
    ChatSocket(
            ChatService desk,
            Replica replica,
            Caller caller,
            String room,
            String user,
            Optional<ChatPosition> after,
            String requestId) {
        this.requestId = requestId;
        this.desk = desk;
        this.replica = replica;
        this.caller = caller;
        this.claimant = caller.claimant();
        this.origin = new Chat.Origin(caller.user());
        this.room = room;
        this.user = user;
        this.after = after;
        this.rate = new RateLimit(20, 60);
    }

    @Override
    public Limits limits() {
        return new Limits(FRAME_BYTES_MAX, Duration.ofSeconds(90));
    }

    @Override
    public void opened(WebSocketSession opened) {
        session = opened;
        open = true;
        heardNanos = desk.nanos().getAsLong();
        Optional<Shortage> shortage = desk.clients().tryAdd(ChatService.CLIENT_LIMIT, claimant, 1);
        if (shortage.isPresent()) {
            String whose = shortage.get().isOwnShare() ? "your share" : "this node's limit";
            session.close(WebSocketClosing.OVERLOADED, "too many clients: " + whose + " of chat-clients is used up");
            return;
        }
        memberships.add(desk.clients().release(claimant.user(), 1)::run);
        Chat.Follower follower = desk.chat().follow(room, after, HISTORY, ChatResource.MISSED_MAX, origin);
        memberships.add(desk.listen(room, this::presence));
        memberships.add(desk.enter(room, user));
        Thread.ofVirtual().name("chat-client").start(() -> write(follower));
    }

    private void presence(List<GroupEvent> change) {
        synchronized (this) {
            if (presenceChanges.size() < PRESENCE_CHANGES_MAX) {
                presenceChanges.add(change);
                return;
            }
        }
        session.close(TOO_SLOW, "the client reads too slowly");
    }

    private boolean sendPresence() {
        List<List<GroupEvent>> changes;
        synchronized (this) {
            changes = presenceChanges;
            presenceChanges = new ArrayList<>();
        }
        return changes.stream().flatMap(List::stream).allMatch(event -> switch (event) {
            case GroupEvent.Joined(GroupMember member) -> send(presenceFrame("joined", member.member()));
            case GroupEvent.Left(GroupMember member) -> send(presenceFrame("left", member.member()));
            case GroupEvent.Message message -> true;
        });
    }

    private static String presenceFrame(String what, String who) {
        return ChatJson.frame("presence", json -> json.name(what).text(who));
    }

    private void note(String frame) {
        if (!notes.offer(frame)) {
            session.close(TOO_SLOW, "the client reads too slowly");
        }
    }

    // -- to the client ------------------------------------------------------------------------------------------------

    private void write(Chat.Follower follower) {
        try {
            boolean served = sendHistory(follower);
            String position = follower.start().position();
            if (follower.start().incomplete()) {
                lagged(position);
                return;
            }
            long pingedNanos = desk.nanos().getAsLong();
            while (served && open) {
                Optional<List<Chat.Followed>> found = follower.await(patience());
                if (found.isEmpty()) {
                    lagged(position);
                    return;
                }
                for (Chat.Followed followed : found.get()) {
                    position = followed.position();
                    served = served && (followed.own() || send(messageFrame(followed)));
                }
                served = served && sendPresence();
                for (String note = notes.poll(); note != null && served; note = notes.poll()) {
                    served = send(note);
                }
                pingedNanos = keepAlive(pingedNanos);
            }
            if (!served && open && !session.isClosing()) {
                session.close(TOO_SLOW, "the client reads too slowly");
                session.cut();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean sendHistory(Chat.Follower follower) {
        try {
            CatchUp start = follower.start();
            return send(ChatJson.frame("history", json -> {
                ChatJson.list(json, start.shown());
                json.name("position").text(start.position());
                if (start.gap()) {
                    json.name("gap").bool(true);
                }
            }));
        } finally {
            follower.releaseStart();
        }
    }

    private Duration patience() {
        return !notes.isEmpty() || hasPresenceChanges() ? Duration.ZERO : posting ? SHORT_SLICE : SLICE;
    }

    private synchronized boolean hasPresenceChanges() {
        return !presenceChanges.isEmpty();
    }

    private static String messageFrame(Chat.Followed followed) {
        return ChatJson.frame("message", json -> {
            ChatJson.fields(json, followed.message());
            json.name("position").text(followed.position());
        });
    }

    private void lagged(String position) {
        send(ChatJson.frame("lagged", json -> json.name("after").text(position)));
        session.close(TOO_SLOW, "the client fell behind; reconnect from the last position");
    }

    private boolean send(String frame) {
        return session.send(frame, WRITE_MILLIS_MAX);
    }

    /** A client that answers no ping is gone, whatever the network says. @return when it was pinged last */
    private long keepAlive(long pingedNanos) {
        long now = desk.nanos().getAsLong();
        if (now - heardNanos > SILENCE_NANOS_MAX) {
            session.cut();
        } else if (now - pingedNanos > PING_NANOS) {
            session.ping();
            return now;
        }
        return pingedNanos;
    }

    // -- from the client ----------------------------------------------------------------------------------------------

    @Override
    public void text(String frame) {
        heardNanos = desk.nanos().getAsLong();
        if (!rate.admits(heardNanos)) {
            throw new WebSocketClosing(TOO_FAST, "the limit of 20 messages per second was exceeded");
        }
        ChatFrame read;
        try {
            caller.require(Need.of(Verb.WRITE, AccessKind.CHAT, room));
            read = ChatFrame.read(frame);
        } catch (Problem problem) {
            error(problem, Optional.empty());
            return;
        }
        Optional<String> broken = ChatMessage.ruleBrokenByText(read.text());
        if (broken.isPresent()) {
            error(Problem.field("/text", broken.get()), read.clientId());
            return;
        }
        post(read);
    }

    private void post(ChatFrame frame) {
        String sender = frame.user().orElse(user);
        long key;
        try {
            key = desk.keys().keyOf(frame.idempotencyKey(), replica, caller.user(), sender);
        } catch (Problem notReady) {
            throw new WebSocketClosing(WebSocketClosing.OVERLOADED, "this node does not have the cluster's state yet");
        }
        posting = true;
        Chat.Result result = desk.chat()
                .post(
                        new Chat.Draft(room, sender, frame.text(), key),
                        Chat.Acks.ONE_PEER,
                        POST_WITHIN,
                        origin,
                        () -> GossipNames.claimant(replica, caller));
        switch (result) {
            case Chat.Result.Posted(ChatMessage message, int durableOn, boolean isReplay) ->
                note(ChatJson.frame("ack", json -> {
                    frame.clientId().ifPresent(id -> json.name("client_id").text(id));
                    json.name("id").text(message.id().text());
                    json.name("stamp").number(message.id().stamp());
                    json.name("durable_on").number(durableOn);
                    if (!message.authenticatedUser().isEmpty()) {
                        json.name("authenticated_user").text(message.authenticatedUser());
                    }
                    if (isReplay) {
                        json.name("replay").bool(true);
                    }
                }));
            case Chat.Result.KeyReused() -> error(MessageKeyGate.reused("/idempotency_key"), frame.clientId());
            case Chat.Result.TooManyRooms(var shortage) -> error(Outcomes.limitReached(shortage), frame.clientId());
            case Chat.Result.Refused(String why) -> throw new WebSocketClosing(WebSocketClosing.OVERLOADED, why);
            case Chat.Result.Broken() ->
                throw new WebSocketClosing(WebSocketClosing.OVERLOADED, "this node cannot write its chat history");
            case Chat.Result.NotJoined() ->
                throw new WebSocketClosing(WebSocketClosing.OVERLOADED, "this node has not joined its cluster yet");
            case Chat.Result.Unknown unknown ->
                error(
                        Problem.of(
                                ProblemType.UNKNOWN_OUTCOME,
                                "Storing the message was not confirmed in time. The message may still be delivered."),
                        frame.clientId());
        }
        posting = false;
    }

    private void error(Problem problem, Optional<String> clientId) {
        note(ChatJson.frame("error", json -> {
            clientId.ifPresent(id -> json.name("client_id").text(id));
            problem.writeTo(json.name("problem"), requestId, desk.chat().node(), true);
        }));
    }

    @Override
    public void binary(byte[] message) {
        throw new WebSocketClosing(WebSocketClosing.POLICY, "only text messages are supported");
    }

    @Override
    public void pong() {
        heardNanos = desk.nanos().getAsLong();
    }

    @Override
    public void closed() {
        if (!open) {
            return; // it broke before it was opened
        }
        open = false;
        for (AutoCloseable membership : memberships) {
            try {
                membership.close();
            } catch (Exception impossible) {
                throw new IllegalStateException(impossible);
            }
        }
    }
}
