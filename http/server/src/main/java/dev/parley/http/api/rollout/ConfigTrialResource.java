package dev.parley.http.api.rollout;

import dev.parley.coordination.config.rollout.ReasonMask;
import dev.parley.coordination.config.rollout.RolloutAccess;
import dev.parley.coordination.config.rollout.TrialReport;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.instance.ConfigAckResource;
import dev.parley.http.api.instance.PollHeaders;
import dev.parley.http.api.instance.SessionRead;
import dev.parley.http.api.poll.WatchedRange;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand.ReportTrial;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import dev.parley.store.view.Rollouts.Said;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code /v1/config-trials}: instances learn which of their values are being rolled out, and keep reporting how they do with them. */
public final class ConfigTrialResource implements Resource {
    private static final List<String> FIELDS = List.of("rollout", "client", "session", "status", "reason");
    private static final List<String> GET_PARAMETERS = Stream.concat(
                    Stream.of("path", "prefix", ConfigClients.PARAMETER), ReadLevel.PARAMETERS.stream())
            .toList();

    private final ReasonMask mask;

    public ConfigTrialResource(ReasonMask mask) {
        this.mask = mask;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.replicated(
                        "/v1/config-trials",
                        RouteRights.always(new Need.Somewhere(Verb.READ, AccessKind.CONFIG)),
                        AuditClass.DATA)
                .get("list the trials of an instance", this::list)
                .fencing(Route.Fencing.REFUSED)
                .post("report the result of a trial", this::report));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(GET_PARAMETERS);
        KeyRange range = WatchedRange.ofConfig(params).range();
        request.caller().require(Need.of(Verb.READ, AccessKind.CONFIG, range));
        Optional<ConfigClient> client = ConfigClients.client(request, params);
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            JsonWriter json = new JsonWriter(64).object().name("rollouts").array();
            client.ifPresent(named -> TrialReport.reaching(read, range, named).forEach(json::number));
            return read.mark(Answer.json(200, json.endArray().end()));
        }
    }

    private Answer report(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(List.of("timeout"));
        Duration timeout = params.timeout();
        Optional<ConfigClient> sender = ConfigClients.client(request, params);
        TrialReport report =
                JsonObject.read(request, request.body(JsonObject.BODY_BYTES_MAX), body -> parse(request, body, sender));
        // The read is linearizable, or a node that is cut off would swallow the reports that the others wait for.
        ReadLevel level = new ReadLevel(false, 0, Optional.empty(), timeout);
        ReportTrial command;
        try (OpenRead read = level.open(request.replica())) {
            Rollout rollout = find(request.caller(), read, report.rollout());
            command = command(request, read, rollout, report);
            if (!Rollouts.isWorthRecording(read.view(), rollout, command)) {
                return response(request.caller(), read, rollout, report);
            }
        }
        Outcomes.answer(
                request.replica().submit(Submission.of(command), timeout),
                Outcomes.Asked.of(command)); // throws if it failed
        try (OpenRead read = level.reopen(request.replica())) {
            return response(request.caller(), read, find(request.caller(), read, report.rollout()), report);
        }
    }

    private static TrialReport parse(ApiRequest request, JsonObject body, Optional<ConfigClient> sender) {
        body.only(FIELDS);
        Optional<Long> rollout = body.isText("rollout")
                ? Numbers.parse(body.requiredText("rollout"))
                : body.number("rollout", 0, Numbers.MAX);
        return new TrialReport(
                rollout.orElseThrow(() -> Problem.field("/rollout", "rollout must be the id of a roll-out.")),
                body.text("client")
                        .map(text -> ConfigClients.client(text, why -> Problem.field("/client", "client" + why)))
                        .or(() -> sender)
                        .orElseThrow(() -> body.missing("client")),
                SessionRead.requireSession(
                        body.requiredText("session"), why -> Problem.field("/session", "session" + why)),
                status(body.requiredText("status")),
                ConfigAckResource.reason(body),
                PollHeaders.endsOrderly(request));
    }

    private static TrialStatus status(String name) {
        return switch (name) {
            case "trying" -> TrialStatus.TRYING;
            case "healthy" -> TrialStatus.HEALTHY;
            case "rejected" -> TrialStatus.REJECTED;
            case "left" -> TrialStatus.LEFT;
            default -> throw Problem.field("/status", "status must be trying, healthy, rejected or left.");
        };
    }

    /** A refusal would reveal the paths. */
    private static Rollout find(Caller caller, OpenRead read, long id) {
        return Rollouts.find(read.view(), id)
                .filter(rollout -> RolloutAccess.mayReport(caller::may, rollout))
                .orElseThrow(() -> read.mark(
                        Outcomes.problem(new Outcome.RolloutUnknown(id), read.revision(), Outcomes.Asked.NOTHING)));
    }

    private ReportTrial command(ApiRequest request, OpenRead read, Rollout rollout, TrialReport report) {
        return report.command(read, rollout, mask, request.caller()::may)
                .orElseThrow(() -> read.mark(Problem.of(
                        ProblemType.NOT_IN_TRIAL,
                        "No stage of the roll-out has reached the instance "
                                + report.client().name()
                                + ". Send the same labels as when reading the configuration.")));
    }

    private static Answer response(Caller caller, OpenRead read, Rollout rollout, TrialReport report) {
        Optional<String> rejection = Rollouts.reader(
                        read.view(), rollout.id(), report.client().name())
                .filter(reader -> reader.said() == Said.REJECTED)
                .map(reader -> RolloutAccess.visibleReason(caller::may, rollout, reader));
        JsonWriter json = new JsonWriter(128).object();
        json.name("state").text(ConfigJson.state(rollout.state()));
        json.name("rejected").bool(rejection.isPresent());
        json.name("reason").text(rejection.orElse(""));
        json.name("interval_ms")
                .number(Rollouts.timing(read.view(), rollout.id()).intervalMillis());
        return Answer.json(200, json.end()).revision(read.revision());
    }
}
