package dev.parley.http.api.cluster;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.zookeeper.voters.VoterCount;
import dev.parley.http.api.caller.EventOrigins;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Percent;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Times;
import dev.parley.store.command.Command;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LiveMembers.LiveMember;
import dev.parley.store.view.Members;
import dev.parley.store.view.Members.Member;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** {@code /v1/members}: the registered nodes. */
public final class MemberResource implements Resource {
    private static final List<String> LIST_PARAMETERS = List.of("all", "consistency", "min_revision", "timeout");
    private static final Duration RESIGNED_WITHIN = Duration.ofSeconds(5);
    static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    private final NodeFacts facts;
    private final MemberStates states;
    private final StatusBoard board;
    private final LongSupplier nanos;
    private final VoterResource voterChanges;

    public MemberResource(NodeFacts facts, MemberStates states, StatusBoard board, LongSupplier nanos) {
        this.nanos = nanos;
        this.voterChanges = new VoterResource(facts, states.chat());

        this.facts = facts;
        this.states = states;
        this.board = board;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/members", RouteRights.CLUSTER, AuditClass.CONTROL)
                        .get("list the members", this::list),
                Route.replicated("/v1/members/self:drain", RouteRights.CLUSTER, AuditClass.CONTROL)
                        .fencing(Route.Fencing.REFUSED)
                        .post("start draining this node", this::drain),
                Route.replicated("/v1/members/<id>", RouteRights.CLUSTER, AuditClass.CONTROL)
                        .get("read the member <id>", this::get)
                        .delete("remove the member <id>", this::remove));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(LIST_PARAMETERS);
        boolean all = params.flag("all");
        Optional<VoterCount> voters = facts.voters().count();
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            JsonWriter json = new JsonWriter(1 << 10);
            json.object().name("members").array();
            for (Member member : Members.all(read.view())) {
                if (all || states.isPresent(read.view(), member.node())) {
                    write(json, read.view(), member, voters);
                }
            }
            json.endArray().name("revision").number(read.revision());
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String id = id(ctx.pathParam("id"));
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        try (OpenRead read = level.open(request.replica())) {
            Optional<Member> member =
                    Members.find(read.view(), id).filter(found -> states.isPresent(read.view(), found.node()));
            if (member.isEmpty()) {
                throw read.mark(Problem.of(
                        ProblemType.NO_SUCH_MEMBER, "Node " + id + " is down, or is not a member of the cluster."));
            }
            JsonWriter json = new JsonWriter(256);
            write(json, read.view(), member.get(), facts.voters().count());
            return read.mark(Answer.json(200, json));
        }
    }

    private void write(JsonWriter json, MapView view, Member member, Optional<VoterCount> voters) {
        json.object().name("id").text(member.node());
        Optional<LiveMember> liveMember = LiveMembers.find(view, member.node());
        liveMember.ifPresent(
                there -> json.name("incarnation").text(there.incarnation().toString()));
        json.name("url").text(member.url());
        liveMember.ifPresent(there -> json.name("version").text(there.version()));
        json.name("state").text(states.of(view, member.node()));
        voters.ifPresent(
                count -> json.name("voter").bool(count.seatOf(member.node()).isPresent()));
        liveMember.flatMap(states::appliedRevision).ifPresent(revision -> json.name("applied_revision")
                .number(revision));
        json.name("labels").object();
        liveMember.map(LiveMember::labels).orElse(List.of()).forEach(label -> {
            int equals = label.indexOf('=');
            json.name(label.substring(0, equals)).text(label.substring(equals + 1));
        });
        json.end();
        liveMember.ifPresent(there -> json.name("since").text(Times.format(there.sinceMillis())));
        json.name("store").text(member.store().toString());
        json.name("format_level").number(member.formatLevel());
        json.name("durable_index").number(member.durable());
        states.disk(member.node()).ifPresent(disk -> DiskJson.write(json, disk));
        ChatFinding.writeStatus(json, states.chat().of(member.node()));
        json.end();
    }

    /** Nothing new is to come to this node: it says that it leaves, and leads no more. What it has goes on. */
    private Answer drain(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        if (board.drain()) {
            String correlation = EventOrigins.correlation(request);
            board.events().add(Event.SYSTEM, "draining", correlation);
            Replica.Status status = request.replica().status();
            if (status.leader()) {
                EventLog.Hold hold = board.events()
                        .raise("draining", Event.PRIORITY_MAX, RESIGNED_WITHIN.multipliedBy(2), nanos.getAsLong());
                var resign = new LivenessCommand.Resign(status.epoch(), EventOrigins.of(request, board.events()));
                request.replica().submit(Submission.of(resign), RESIGNED_WITHIN, result -> hold.close());
            }
        }
        return Answer.json(
                202, new JsonWriter(32).object().name("state").text("leaving").end());
    }

    private Answer remove(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String id = id(ctx.pathParam("id"));
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        if (facts.alive().contains(id)) {
            throw Problem.of(
                    ProblemType.MEMBER_ALIVE, "Member " + id + " is still running. Stop it before you remove it.");
        }
        voterChanges.demoteBeforeRemoval(request, id, timeout);
        Command command = new MemberCommand.RemoveMember(id);
        return companions.write(request.replica(), command, request, Bytes.EMPTY, timeout);
    }

    static String id(String raw) {
        String id = Percent.ofPath(raw).map(bytes -> Bytes.wrap(bytes).utf8()).orElse("");
        if (!NAME.matcher(id).matches()) {
            throw Problem.of(
                    ProblemType.MALFORMED_PATH,
                    "A member id must be 1 to 128 letters, digits, dots, dashes and underscores,"
                            + " starting with a letter or digit.");
        }
        return id;
    }
}
