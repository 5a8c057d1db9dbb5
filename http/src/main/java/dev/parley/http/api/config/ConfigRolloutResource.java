package dev.parley.http.api.config;

import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.config.ConfigChanges.Agreed;
import dev.parley.http.api.resource.Caller;
import dev.parley.http.api.resource.OpenRead;
import dev.parley.http.api.resource.ReadLevel;
import dev.parley.http.api.resource.Resource;
import dev.parley.http.api.resource.Route;
import dev.parley.http.api.resource.WriteHeaders;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand.SteerRollout;
import dev.parley.store.command.RolloutCommand.Wish;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import dev.parley.store.view.Rollouts.Said;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** {@code /v1/config-rollouts}: changes of the configuration that reach the clients in stages. */
public final class ConfigRolloutResource implements Resource {
    private static final int CLIENTS_DEFAULT = 100;

    private final Replica replica;
    private final ConfigChanges agreements;

    public ConfigRolloutResource(Replica replica, ConfigChanges agreements) {
        this.replica = replica;
        this.agreements = agreements;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("/v1/config-rollouts/<id>:pause", true).on("POST", steer(Wish.PAUSE)),
                Route.of("/v1/config-rollouts/<id>:continue", true).on("POST", steer(Wish.CONTINUE)),
                Route.of("/v1/config-rollouts/<id>:finish", true).on("POST", steer(Wish.FINISH)),
                Route.of("/v1/config-rollouts/<id>:abort", true).on("POST", steer(Wish.ABORT)),
                Route.of("/v1/config-rollouts/<id>", true).on("GET", this::get),
                Route.ofConditional("/v1/config-rollouts").on("GET", this::list).on("POST", this::begin));
    }

    // -- beginning ------------------------------------------------------------------------------------------------

    private record Begin(ReleaseBody release, RolloutPlan plan) {}

    private Answer begin(Request request, String rest) {
        Params params = request.params(List.of("quorum", "timeout", ConfigChanges.DRY_RUN));
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        Begin begin = JsonObject.read(request, content, body -> {
            body.only(List.of("changes", "stages", "stop_when", "comment", "unchanged"));
            return new Begin(ReleaseBody.read(request, body), RolloutBody.plan(body));
        });
        var change = begin.release().proposal(request, params, Optional.of(begin.plan()));
        if (params.flag(ConfigChanges.DRY_RUN)) {
            return agreements.dryRun(replica, change);
        }
        Agreed agreed = agreements.agree(request, companions, content, change);
        String id = ConfigJson.id(agreed.committed().proposal());
        try (OpenRead read = newest(agreed.committed().revision(), params)) {
            Answer answer = Answer.json(201, changed(read, id, params))
                    .revision(read.revision())
                    .header("Location", "/v1/config-rollouts/" + id);
            return agreed.replayed() ? answer.header(Outcomes.REPLAY, "true") : answer;
        }
    }

    private static Answer marked(Answer answer, Result result) {
        return Outcomes.isReplay(result) ? answer.header(Outcomes.REPLAY, "true") : answer;
    }

    private OpenRead newest(long revisionMin, Params params) {
        return new ReadLevel(true, revisionMin, Optional.empty(), params.timeout()).open(replica);
    }

    // -- steering -------------------------------------------------------------------------------------------------

    private Route.Handler steer(Wish wish) {
        return (request, rest) -> {
            Params params = request.params(List.of("comment", "timeout"));
            SteerRollout steer =
                    new SteerRollout(Numbers.parse(rest).orElse(Numbers.MAX), wish, ConfigResource.comment(params));
            WriteHeaders companions = WriteHeaders.of(request);
            Result result = replica.submit(companions.submission(steer, request, Bytes.EMPTY), params.timeout());
            if (result instanceof Result.Decided(Outcome.Denied denied, long at)) {
                try (OpenRead read = newest(at, params)) {
                    find(read, rest); // throws when the refusal would tell of paths that the caller may not read
                }
            }
            Outcomes.answer(result, Outcomes.Asked.of(steer)); // throws when it is refused
            long revision = result instanceof Result.Decided decided ? decided.revision() : 0;
            try (OpenRead read = newest(revision, params)) {
                Answer answer = Answer.json(200, changed(read, rest, params));
                return marked(answer.revision(read.revision()), result);
            }
        };
    }

    // -- reading --------------------------------------------------------------------------------------------------

    private static boolean mayRead(Rollout rollout) {
        return rollout.paths().stream()
                .allMatch(path -> Caller.current().may(Need.of(Verb.READ, AccessKind.CONFIG, path)));
    }

    /** What the caller has begun or steered. Without the right to read the paths, it is told how far it is, and no values. */
    private static JsonWriter changed(OpenRead read, String id, Params params) {
        Rollout rollout = find(read, id, found -> true);
        if (mayRead(rollout)) {
            return details(read, rollout, params);
        }
        JsonWriter json = new JsonWriter(1 << 10).object();
        RolloutJson.summary(json, read.view(), rollout);
        return json.end();
    }

    /** A refusal would tell of paths that the caller may not read. */
    private static Rollout find(OpenRead read, String id) {
        return find(read, id, ConfigRolloutResource::mayRead);
    }

    private static Rollout find(OpenRead read, String id, Predicate<Rollout> isSeen) {
        long number = Numbers.parse(id).orElse(Numbers.MAX);
        return Rollouts.find(read.view(), number)
                .filter(isSeen)
                .orElseThrow(() -> read.mark(
                        Outcomes.problem(new Outcome.RolloutUnknown(number), read.revision(), Outcomes.Asked.NOTHING)));
    }

    private Answer get(Request request, String rest) {
        List<String> known = new ArrayList<>(ReadLevel.NEWEST);
        known.addAll(List.of("status", "limit"));
        Params params = request.params(known);
        try (OpenRead read = ReadLevel.of(params).open(replica)) {
            return read.mark(Answer.json(200, details(read, find(read, rest), params)));
        }
    }

    private static JsonWriter details(OpenRead read, Rollout rollout, Params params) {
        long limit = params.number("limit", 1, Limits.RANGE_ITEMS_MAX).orElse((long) CLIENTS_DEFAULT);
        Optional<Said> status = params.text("status").map(ConfigRolloutResource::said);
        JsonWriter json = new JsonWriter(1 << 10);
        json.object();
        RolloutJson.summary(json, read.view(), rollout);
        RolloutJson.changes(json, read.view(), read.revision(), rollout);
        json.name("reports").array();
        long[] count = {0};
        Rollouts.readers(read.view(), rollout.id(), reader -> {
            if (status.isEmpty() || status.get() == reader.said()) {
                json.object().name("client").text(reader.name());
                json.name("status").text(RolloutJson.status(reader.said()));
                json.name("since").number(reader.since()).end();
                count[0]++;
            }
            return count[0] < limit;
        });
        return json.endArray().end();
    }

    private static Said said(String status) {
        for (Said said : Said.values()) {
            if (RolloutJson.status(said).equals(status)) {
                return said;
            }
        }
        throw Problem.parameter("status", "status must be applied, rejected or silent.");
    }

    private Answer list(Request request, String rest) {
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        try (OpenRead read = level.open(replica)) {
            JsonWriter json = new JsonWriter(1 << 10);
            json.object().name("revision").number(read.revision()).name("items").array();
            Rollouts.visit(read.view(), read.revision(), rollout -> {
                if (mayRead(rollout)) {
                    json.object();
                    RolloutJson.summary(json, read.view(), rollout);
                    json.end();
                }
                return true;
            });
            Caller.current().markFiltered(json.endArray(), AccessKind.CONFIG);
            return read.mark(Answer.json(200, json.end()));
        }
    }
}
