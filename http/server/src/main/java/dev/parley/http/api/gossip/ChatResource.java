package dev.parley.http.api.gossip;

import dev.parley.coordination.gossip.chat.CatchUp;
import dev.parley.coordination.gossip.chat.Chat;
import dev.parley.coordination.gossip.chat.Chat.Reading;
import dev.parley.coordination.gossip.chat.ChatPosition;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.poll.EventWriter;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.ResourceNames;
import dev.parley.http.message.Times;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.Limits;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code /v1/chat/rooms}: chat over plain HTTP, and the door to its WebSocket. */
public final class ChatResource implements Resource {
    private static final int LIMIT_DEFAULT = 50;
    private static final int BODY_BYTES_MAX = 64 << 10;

    /** The user of a client that names none. */
    private static final String GUEST = "Guest";

    /** What a client that comes back may have missed; more needs another turn. */
    static final int MISSED_MAX = 10_000;

    private final ChatService desk;
    private final Chat chat;

    public ChatResource(ChatService desk) {
        this.desk = desk;
        this.chat = desk.chat();
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.local("/v1/chat/rooms", RouteRights.some(AccessKind.CHAT), AuditClass.DATA)
                        .get("list the chat rooms", this::rooms),
                // Everybody who chats may write, which must not be enough to erase what the others wrote.
                Route.local(
                                "/v1/chat/rooms/<id>",
                                RouteRights.of((request, room) ->
                                        List.of(Need.of(Verb.MANAGE, AccessKind.CHAT, ResourceNames.ofPath(room)))),
                                AuditClass.CONTROL)
                        .delete("delete the chat room <id>", ctx -> GossipNames.delete(ctx, chat.deletions())),
                Route.local("/v1/chat/rooms/<id>/messages", RouteRights.named(AccessKind.CHAT), AuditClass.DATA)
                        .get("read the chat room <id>", this::messages)
                        .post("post in the chat room <id>", this::post),
                Route.local("/v1/chat/rooms/<id>/events", RouteRights.named(AccessKind.CHAT), AuditClass.DATA)
                        .withEvents()
                        .direct("GET", "watch the chat room <id>", this::events),
                Route.local("/v1/chat/rooms/<id>/presence", RouteRights.named(AccessKind.CHAT), AuditClass.DATA)
                        .get("list who is in the chat room <id>", this::presence),
                Route.local("/v1/chat/rooms/<id>/ws", RouteRights.named(AccessKind.CHAT), AuditClass.DATA)
                        .direct("GET", "join the chat room <id>", this::socket));
    }

    private Answer rooms(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        List<Chat.RoomInfo> rooms = request.params(List.of("all")).flag("all") ? chat.allRooms() : chat.rooms();
        JsonWriter json = new JsonWriter(1 << 10);
        json.object().name("rooms").array();
        Caller caller = request.caller();
        rooms.stream()
                .filter(info -> caller.sees(AccessKind.CHAT, info.room()))
                .forEach(info -> ChatJson.room(json, info));
        caller.markFiltered(json.endArray(), AccessKind.CHAT);
        return Answer.json(200, json.end());
    }

    private Answer messages(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String room = ResourceNames.ofPath(ctx.pathParam("id"));
        Params params = request.params(List.of("limit", "before", "after"));
        int limit = params.number("limit", 1, Limits.RANGE_ITEMS_MAX)
                .orElse((long) LIMIT_DEFAULT)
                .intValue();
        if (params.has("before") && params.has("after")) {
            throw Problem.parameter("before", "The parameters \"before\" and \"after\" cannot be combined.");
        }
        Optional<Reading> before = params.text("before").map(text -> ChatPosition.before(text)
                .orElseThrow(() -> Problem.parameter("before", "before must be the id of a message.")));
        Reading reading = before.or(() -> after(params).map(Reading.After::new)).orElseGet(Reading.Last::new);
        Chat.Page page = chat.read(room, reading, limit);
        JsonWriter json = new JsonWriter(4 << 10);
        json.object().name("room").text(room);
        ChatJson.list(json, page.messages());
        json.name("more").bool(page.more()).name("position").text(page.position());
        if (page.gap()) {
            json.name("gap").bool(true);
        }
        return Answer.json(200, json.end());
    }

    private static Optional<ChatPosition> after(Params params) {
        return params.text("after").map(text -> ChatPosition.parse(text)
                .orElseThrow(() -> Problem.parameter(
                        "after", "after must be a message id, or a position from an earlier response.")));
    }

    private record Said(String user, String text) {
        static Said of(JsonObject body) {
            String user = body.only(List.of("user", "text")).text("user").orElse(GUEST);
            ChatMessage.ruleBrokenByUser(user).ifPresent(rule -> {
                throw Problem.field("/user", rule);
            });
            String text = body.requiredText("text");
            ChatMessage.ruleBrokenByText(text).ifPresent(rule -> {
                throw text.isBlank()
                        ? Problem.field("/text", rule)
                        : Problem.of(ProblemType.BODY_TOO_LARGE, "/text", rule);
            });
            return new Said(user, text);
        }
    }

    private Answer post(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String room = ResourceNames.ofPath(ctx.pathParam("id"));
        Params params = request.params(List.of("acks", "timeout"));
        Chat.Acks acks = acks(params);
        Duration timeout = params.timeout();
        Said said = JsonObject.read(request, request.body(BODY_BYTES_MAX), Said::of);
        Supplier<Claimant> creator = () -> GossipNames.claimant(request.replica(), request.caller());
        var origin = new Chat.Origin(request.caller().user());
        long key =
                desk.keys().keyOf(WriteHeaders.idempotencyKey(request), request.replica(), request.user(), said.user());
        return switch (chat.post(new Chat.Draft(room, said.user(), said.text(), key), acks, timeout, origin, creator)) {
            case Chat.Result.Posted(ChatMessage message, int durableOn, boolean isReplay) -> {
                JsonWriter json = new JsonWriter(512);
                json.object();
                ChatJson.fields(json, message);
                json.name("durable_on").number(durableOn);
                Answer answer = Answer.json(201, json.end()).header("Location", "/v1/chat/rooms/" + room + "/messages");
                yield isReplay ? answer.header(Outcomes.REPLAY, "true") : answer;
            }
            case Chat.Result.KeyReused() -> throw MessageKeyGate.reused("Idempotency-Key");
            case Chat.Result.TooManyRooms(var shortage) -> throw Outcomes.limitReached(shortage);
            case Chat.Result.Refused(String why) -> throw Problem.of(ProblemType.QUEUE_FULL, why + ".");
            case Chat.Result.Broken() ->
                throw Problem.of(
                        ProblemType.BROKEN,
                        "This node cannot write its chat history, and has not stored the message. Send the message to another node.");
            case Chat.Result.NotJoined() ->
                throw Problem.of(
                        ProblemType.NOT_READY,
                        "This node has not joined its cluster yet, and has not stored the message. Send the message to another node.");
            case Chat.Result.Unknown unknown ->
                throw Problem.of(
                        ProblemType.UNKNOWN_OUTCOME,
                        "Too few nodes confirmed in time that they stored the message. The message may"
                                + " still be delivered, so retry it only with the same Idempotency-Key.");
        };
    }

    private static Chat.Acks acks(Params params) {
        return switch (params.text("acks").orElse("one-peer")) {
            case "local" -> Chat.Acks.LOCAL;
            case "one-peer" -> Chat.Acks.ONE_PEER;
            case "majority" -> Chat.Acks.MAJORITY;
            default -> throw Problem.parameter("acks", "acks must be local, one-peer or majority.");
        };
    }

    private Answer presence(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String room = ResourceNames.ofPath(ctx.pathParam("id"));
        request.params(List.of());
        JsonWriter json = new JsonWriter(1 << 10);
        json.object().name("room").text(room).name("users").array();
        desk.present(room).forEach(member -> json.object()
                .name("user")
                .text(member.member())
                .name("node")
                .text(member.node())
                .name("since")
                .text(Times.format(member.joinedAtMillis()))
                .end());
        return Answer.json(200, json.endArray().end());
    }

    private Answer socket(ApiRequest request, String rest) {
        String room = ResourceNames.ofPath(rest);
        Params params = request.params(List.of("user", "after"));
        String user = params.text("user").orElse(GUEST);
        ChatMessage.ruleBrokenByUser(user).ifPresent(rule -> {
            throw Problem.parameter("user", rule);
        });
        return Answer.socket(
                request,
                new ChatSocket(desk, request.replica(), request.caller(), room, user, after(params), request.id()));
    }

    private Answer events(ApiRequest request, String rest) {
        String room = ResourceNames.ofPath(rest);
        Params params = request.params(List.of("after"));
        Optional<ChatPosition> after = request.header("Last-Event-ID")
                .map(last -> ChatPosition.parse(last)
                        .orElseThrow(() -> Problem.header(
                                "Last-Event-ID",
                                "Last-Event-ID must be a position in the chat room, as sent in the id of an"
                                        + " earlier event.")))
                .or(() -> after(params));
        return EventWriter.answer(new Events(chat.follow(room, after, 0, MISSED_MAX, new Chat.Origin()), after));
    }

    /** Messages as they come, behind a position or from now on. */
    private final class Events implements Answer.Stream {
        private final Chat.Follower follower;
        private final Optional<ChatPosition> after;

        Events(Chat.Follower follower, Optional<ChatPosition> after) {
            this.after = after;
            this.follower = follower;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            EventWriter writer = begin(out, follower.start());
            follower.releaseStart();
            boolean reading = !follower.start().incomplete();
            while (reading && !desk.stopping().getAsBoolean()) {
                Optional<List<Chat.Followed>> found = await();
                for (Chat.Followed followed : found.orElse(List.of())) {
                    write(writer, followed.message(), followed.position());
                }
                writer.flushOrKeepAlive();
                reading = found.isPresent();
            }
            writer.event(
                    reading ? "closing" : "lagged", "", json -> json.object().end());
            writer.flush();
        }

        /** The connection may break after any event, so each id stands for exactly what has been sent. */
        private EventWriter begin(OutputStream out, CatchUp start) throws IOException {
            ChatPosition position = start.messages().isEmpty() ? start.to() : start.from();
            var writer = new EventWriter(out, desk.nanos(), (start.gap() ? after.orElseThrow() : position).text());
            if (start.gap()) {
                writer.event("gap", position.text(), json -> json.object().end());
            }
            for (ChatMessage message : start.messages()) {
                position = start.advance(position, message);
                if (start.isShown(message)) {
                    write(writer, message, position.text());
                }
            }
            writer.flushOrKeepAlive();
            return writer;
        }

        private void write(EventWriter writer, ChatMessage message, String position) throws IOException {
            writer.event("message", position, json -> {
                json.object();
                ChatJson.fields(json, message);
                json.end();
            });
        }

        private Optional<List<Chat.Followed>> await() throws IOException {
            try {
                return follower.await(EventWriter.SLICE);
            } catch (InterruptedException interrupted) {
                throw new IOException(interrupted);
            }
        }

        @Override
        public void close() {
            follower.releaseStart();
        }
    }
}
