package dev.parley.http.api.gossip;

import dev.parley.coordination.gossip.group.GroupEvent;
import dev.parley.coordination.gossip.group.GroupMember;
import dev.parley.coordination.gossip.group.Groups;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.poll.EventWriter;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonReader;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ResourceNames;
import dev.parley.http.message.Times;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.Shortage;
import dev.parley.store.memory.MemoryAccount;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Ownership;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** {@code /v1/groups}: members that come and go, as this node sees them. */
public final class GroupResource implements Resource {
    private static final Duration TTL_MIN = Duration.ofSeconds(1);
    private static final Duration TTL_MAX = Duration.ofHours(24);
    private static final int UNREAD_MAX = 1_000;
    private static final long LIMIT_DEFAULT = 100;
    private static final long LIMIT_MAX = 1_000;

    private final Groups groups;
    private final LongSupplier nanos;
    private final BooleanSupplier stopping;

    /** @param replica knows whether all nodes know whose members are */
    public GroupResource(Groups groups, LongSupplier nanos, BooleanSupplier stopping) {
        this.groups = groups;
        this.nanos = nanos;
        this.stopping = stopping;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.local("/v1/groups/<id>/members/<id>", RouteRights.named(AccessKind.GROUP), AuditClass.DATA)
                        .put("register <member> in the group <group>", this::keepAlive)
                        .delete("remove <member> from the group <group>", this::leave),
                Route.local("/v1/groups/<id>/events", RouteRights.named(AccessKind.GROUP), AuditClass.DATA)
                        .withEvents()
                        .direct("GET", "watch the group <id>", this::events),
                Route.local("/v1/groups/<id>:broadcast", RouteRights.named(AccessKind.GROUP), AuditClass.DATA)
                        .post("send a message to the group <id>", this::broadcast),
                Route.local("/v1/groups/<id>", RouteRights.named(AccessKind.GROUP), AuditClass.DATA)
                        .get("read the group <id>", this::get),
                Route.local("/v1/groups", RouteRights.some(AccessKind.GROUP), AuditClass.DATA)
                        .get("list the groups", this::list));
    }

    private record Place(String group, String member) {
        static Place of(Context ctx) {
            return new Place(
                    ResourceNames.ofPath(ctx.pathParam("group")), ResourceNames.ofPath(ctx.pathParam("member")));
        }
    }

    private Answer keepAlive(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Place place = Place.of(ctx);
        Optional<Duration> ttl = request.params(List.of("ttl")).duration("ttl", TTL_MIN, TTL_MAX);
        Bytes content = request.body(Groups.DATA_BYTES_MAX);
        Optional<Bytes> data = content.size() == 0
                ? Optional.empty()
                : Optional.of(JsonReader.compact(request, content, Groups.DATA_BYTES_MAX));
        Claimant claimant = request.caller().claimant();
        Groups.Kept kept = groups.renew(
                place.group(),
                place.member(),
                user(request),
                new Groups.Renewal(data, ttl),
                claimant,
                owner -> requireOwn(request, place, owner));
        return switch (kept) {
            case Groups.Kept.Joined() ->
                member(201, place).header("Location", "/v1/groups/" + place.group() + "/members/" + place.member());
            case Groups.Kept.KeptAlive() -> member(200, place);
            case Groups.Kept.Refused(Shortage shortage) -> throw Outcomes.limitReached(shortage);
        };
    }

    /** A member belongs to the user who joined it. */
    private void requireOwn(ApiRequest request, Place place, String owner) {
        if (!Ownership.isSame(owner, user(request))) {
            request.caller().require(Need.of(Verb.MANAGE, AccessKind.GROUP, place.group()));
        }
    }

    /** Empty as long as there are nodes that could not read it. */
    private String user(ApiRequest request) {
        Optional<StateView> newest = request.replica().view();
        if (newest.isEmpty()) {
            return "";
        }
        try (StateView view = newest.get()) {
            return Access.hasOwners(view)
                    ? Ownership.identity(
                            view, request.caller().user(), view.position().revision())
                    : "";
        }
    }

    private Answer member(int status, Place place) {
        JsonWriter json = new JsonWriter(256);
        json.object().name("group").text(place.group());
        groups.find(place.group(), place.member()).ifPresent(member -> fields(json, member));
        return Answer.json(status, json.end());
    }

    private Answer leave(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Place place = Place.of(ctx);
        request.params(List.of());
        groups.leave(place.group(), place.member(), owner -> requireOwn(request, place, owner));
        return Answer.of(204);
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(List.of("limit", "after"));
        int limit = params.number("limit", 1, LIMIT_MAX).orElse(LIMIT_DEFAULT).intValue();
        Caller caller = request.caller();
        List<Map.Entry<String, Integer>> found =
                groups.sizes().tailMap(params.text("after").orElse(""), false).entrySet().stream()
                        .filter(group -> caller.sees(AccessKind.GROUP, group.getKey()))
                        .limit(limit + 1L)
                        .toList();
        boolean more = found.size() > limit;
        JsonWriter json = new JsonWriter(1 << 10);
        json.object().name("more").bool(more).name("next");
        if (more) {
            json.text(found.get(limit - 1).getKey());
        } else {
            json.nothing();
        }
        json.name("items").array();
        found.stream().limit(limit).forEach(group -> json.object()
                .name("group")
                .text(group.getKey())
                .name("size")
                .number(group.getValue())
                .end());
        caller.markFiltered(json.endArray(), AccessKind.GROUP);
        return Answer.json(200, json.end());
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String group = ResourceNames.ofPath(ctx.pathParam("id"));
        String scope = request.params(List.of("scope")).text("scope").orElse("all");
        List<GroupMember> members =
                switch (scope) {
                    case "all" -> groups.members(group);
                    case "local" -> groups.localMembers(group);
                    default -> throw Problem.parameter("scope", "scope must be all or local.");
                };
        JsonWriter json = new JsonWriter(1 << 10);
        json.object().name("group").text(group).name("members").array();
        members.forEach(member -> write(json, member));
        return Answer.json(200, json.endArray().end());
    }

    private Answer broadcast(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String group = ResourceNames.ofPath(ctx.pathParam("id"));
        request.params(List.of());
        Bytes data = JsonObject.data(request, Groups.MESSAGE_BYTES_MAX);
        JsonWriter json = new JsonWriter(64);
        json.object().name("recipients").number(groups.broadcast(group, data));
        return Answer.json(202, json.end());
    }

    private Answer events(ApiRequest request, String rest) {
        String group = ResourceNames.ofPath(rest);
        request.params(List.of());
        return EventWriter.answer(new Events(group, request.heap().account()));
    }

    private static void write(JsonWriter json, GroupMember member) {
        json.object();
        fields(json, member);
        json.end();
    }

    private static void fields(JsonWriter json, GroupMember member) {
        json.name("member").text(member.member()).name("node").text(member.node());
        json.name("data");
        if (member.data().size() == 0) {
            json.nothing();
        } else {
            json.value(member.data());
        }
        json.name("joined_at").text(Times.format(member.joinedAtMillis()));
    }

    /** What happens in one group from now on. */
    final class Events implements Answer.Stream {
        private final String group;
        private final BlockingQueue<List<GroupEvent>> unread = new ArrayBlockingQueue<>(UNREAD_MAX);
        private final AtomicBoolean lost = new AtomicBoolean();
        private final MemoryAccount memory;
        private final AutoCloseable listening;

        Events(String group, MemoryAccount memory) {
            this.memory = memory;
            this.group = group;
            this.listening = groups.listen(group, events -> {
                if (lost.get() || !memory.take(largeBytes(events)) || !unread.offer(events)) {
                    lost.set(true);
                }
            });
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            EventWriter writer = new EventWriter(out, nanos);
            while (!stopping.getAsBoolean()) {
                for (List<GroupEvent> events = poll(EventWriter.SLICE); events != null; events = poll(Duration.ZERO)) {
                    for (GroupEvent event : events) {
                        write(writer, event);
                    }
                    memory.release(largeBytes(events));
                }
                if (lost.get()) {
                    writer.event("lagged", "", json -> json.object().end());
                    writer.flush();
                    return;
                }
                writer.flushOrKeepAlive();
            }
            writer.closing();
        }

        /** Small events are bounded by their number, and must not be lost because large requests fill the heap. */
        private static int largeBytes(List<GroupEvent> events) {
            return events.stream()
                    .mapToInt(event -> event instanceof GroupEvent.Message message
                            ? message.data().size()
                            : 0)
                    .filter(bytes -> bytes > 256)
                    .sum();
        }

        private List<GroupEvent> poll(Duration patience) throws IOException {
            try {
                return unread.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException interrupted) {
                throw new IOException(interrupted);
            }
        }

        private void write(EventWriter writer, GroupEvent event) throws IOException {
            switch (event) {
                case GroupEvent.Joined(GroupMember member) ->
                    writer.event("joined", "", json -> GroupResource.write(json, member));
                case GroupEvent.Left(GroupMember member) ->
                    writer.event("left", "", json -> GroupResource.write(json, member));
                case GroupEvent.Message(String node, Bytes data) ->
                    writer.event("message", "", json -> json.object()
                            .name("node")
                            .text(node)
                            .name("data")
                            .value(data)
                            .end());
            }
        }

        @Override
        public void close() {
            try {
                listening.close();
            } catch (Exception impossible) {
                throw new IllegalStateException(impossible);
            }
        }
    }
}
