package dev.parley.http.api.gossip;

import dev.parley.coordination.gossip.channel.ChannelMessage;
import dev.parley.coordination.gossip.channel.Channels;
import dev.parley.coordination.gossip.channel.Position;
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
import dev.parley.http.message.Request;
import dev.parley.http.message.ResourceNames;
import dev.parley.http.message.Times;
import dev.parley.store.access.AccessKind;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.Limits;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** {@code /v1/channels}: what one publishes, all get. */
public final class ChannelResource implements Resource {
    private static final int LIMIT_DEFAULT = 100;

    /** A position is shortened between two reads, and each message of a read may add a publisher to it. */
    private static final int STREAM_BATCH = 16;

    private final Channels channels;
    private final MessageKeyGate keys = new MessageKeyGate();
    private final LongSupplier nanos;
    private final BooleanSupplier stopping;

    public ChannelResource(Channels channels, LongSupplier nanos, BooleanSupplier stopping) {
        this.channels = channels;
        this.nanos = nanos;
        this.stopping = stopping;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.local("/v1/channels", RouteRights.some(AccessKind.CHANNEL), AuditClass.DATA)
                        .get("list the channels", this::list),
                Route.local("/v1/channels/<id>", RouteRights.named(AccessKind.CHANNEL), AuditClass.DATA)
                        .delete("delete the channel <id>", ctx -> GossipNames.delete(ctx, channels.deletions())),
                Route.local("/v1/channels/<id>/messages", RouteRights.named(AccessKind.CHANNEL), AuditClass.DATA)
                        .withEvents()
                        .direct("POST", "publish a message on the channel <id>", this::publish)
                        .direct("GET", "read the channel <id>", this::get));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        JsonWriter json = new JsonWriter(1 << 10);
        json.object().name("channels").array();
        channels.sizes().forEach((name, size) -> {
            if (request.caller().sees(AccessKind.CHANNEL, name)) {
                json.object()
                        .name("channel")
                        .text(name)
                        .name("messages")
                        .number(size)
                        .end();
            }
        });
        request.caller().markFiltered(json.endArray(), AccessKind.CHANNEL);
        return Answer.json(200, json.end());
    }

    private Answer publish(ApiRequest request, String rest) {
        String topic = ResourceNames.ofPath(rest);
        request.params(List.of());
        Bytes data = JsonObject.data(request, Channels.DATA_BYTES_MAX);
        Claimant creator =
                channels.exists(topic) ? Claimant.ANONYMOUS : GossipNames.claimant(request.replica(), request.caller());
        long key = keys.keyOf(WriteHeaders.idempotencyKey(request), request.replica(), request.user(), "");
        return switch (channels.publish(topic, data, key, creator)) {
            case Channels.Result.Published(String id, boolean isReplay) -> {
                Answer answer = Answer.json(
                        202, new JsonWriter(96).object().name("id").text(id).end());
                yield isReplay ? answer.header(Outcomes.REPLAY, "true") : answer;
            }
            case Channels.Result.KeyReused() -> throw MessageKeyGate.reused("Idempotency-Key");
            case Channels.Result.TooManyChannels(var shortage) -> throw Outcomes.limitReached(shortage);
        };
    }

    private Answer get(ApiRequest request, String rest) {
        String topic = ResourceNames.ofPath(rest);
        Params params = request.params(List.of("after", "limit"));
        int limit = params.number("limit", 1, Limits.RANGE_ITEMS_MAX)
                .orElse((long) LIMIT_DEFAULT)
                .intValue();
        Optional<Position> after = after(request, params);
        if (!EventWriter.isWantedBy(request)) {
            return page(
                    request.caller(),
                    topic,
                    channels.read(topic, after.orElse(Position.START), limit),
                    after.isPresent());
        }
        if (params.has("limit")) {
            throw Problem.parameter(
                    "limit", "limit applies only when listing messages, and cannot be used with a stream.");
        }
        Position from = after.orElseGet(() -> channels.newest(topic));
        return EventWriter.answer(new Stream(request.caller(), topic, from));
    }

    private static Optional<Position> after(Request request, Params params) {
        Optional<String> last = request.header("Last-Event-ID");
        if (last.isPresent()) {
            return Optional.of(Position.parse(last.get())
                    .orElseThrow(() -> Problem.header("Last-Event-ID", "Last-Event-ID must be the id of a message.")));
        }
        return params.text("after").map(text -> Position.parse(text)
                .orElseThrow(() -> Problem.parameter(
                        "after", "after must be a message id, or the value of \"next\" from the previous response.")));
    }

    /** Whether the client prefers a stream; without a word from it the answer is JSON. */
    private static Answer page(Caller caller, String topic, Channels.Page page, boolean isResumed) {
        JsonWriter json = new JsonWriter(4 << 10);
        json.object().name("messages").array();
        page.messages().forEach(message -> ConfigNews.seen(caller, topic, message.data())
                .ifPresent(data -> write(json, message, data)));
        json.endArray().name("next").text(page.next().text());
        if (isResumed && page.hasGap()) {
            json.name("gap").bool(true);
        }
        return Answer.json(200, json.end());
    }

    private static void write(JsonWriter json, ChannelMessage message, Bytes data) {
        json.object().name("id").text(message.id());
        json.name("node").text(message.publisher().node());
        json.name("at").text(Times.format(message.atMillis()));
        json.name("data").value(data).end();
    }

    /** Messages as they come; the id of each is the position behind it. */
    private final class Stream implements Answer.Stream {
        private final Caller caller;
        private final String topic;
        private Position position;

        Stream(Caller caller, String topic, Position position) {
            this.caller = caller;
            this.topic = topic;
            this.position = position;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            EventWriter writer = new EventWriter(out, nanos, channels.eventId(position));
            boolean hasMore = false;
            while (!stopping.getAsBoolean()) {
                Channels.Page page =
                        channels.await(topic, position, STREAM_BATCH, hasMore ? Duration.ZERO : EventWriter.SLICE);
                position = page.start();
                if (page.hasGap()) {
                    writer.event("gap", channels.eventId(position), json -> json.object()
                            .end());
                }
                for (ChannelMessage message : page.messages()) {
                    position = position.with(message);
                    Optional<Bytes> data = ConfigNews.seen(caller, topic, message.data());
                    if (data.isPresent()) {
                        writer.event("", position.text(), json -> write(json, message, data.get()));
                    }
                }
                position = page.next();
                hasMore = page.messages().size() == STREAM_BATCH;
                if (!hasMore) {
                    writer.flushOrKeepAlive();
                }
            }
            writer.closing();
        }

        @Override
        public void close() {}
    }
}
