package dev.parley.http.api.overview;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.coordination.config.read.LayerAccess;
import dev.parley.coordination.config.read.LayerOverview;
import dev.parley.coordination.config.read.PipelineWrites;
import dev.parley.coordination.config.rollout.LayerActivity;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.config.ApplicationReads;
import dev.parley.http.api.config.ChangeRequests;
import dev.parley.http.api.config.ConfigAppListResource;
import dev.parley.http.api.config.ConfigAppResource;
import dev.parley.http.api.config.MergeCache;
import dev.parley.http.api.read.NameLists;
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
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.ResourceNames;
import dev.parley.http.message.Times;
import dev.parley.store.access.AccessKind;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.view.Protections;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code /v1/config-overview}: the state of applications, for people. Unlike the routes that programs read their configuration from, it
 * leaves out the layers that the caller may not read instead of refusing the request.
 */
public final class ConfigOverviewResource implements Resource {
    private final MergeCache merges;
    private final ConfigService service;

    public ConfigOverviewResource(ApplicationReads applications, ConfigService service) {
        this.service = service;
        this.merges = applications.merges();
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/config-overview", RouteRights.some(AccessKind.CONFIG), AuditClass.CONTROL)
                        .get("read the overview of the services", this::listLayers),
                Route.replicated(
                                "/v1/config-overview/<application>",
                                RouteRights.some(AccessKind.CONFIG),
                                AuditClass.CONTROL)
                        .get("read the overview of <application>", this::getValues));
    }

    private Answer listLayers(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = params(request, "application");
        Optional<String> application = params.text("application");
        if (!application.map(LayerNames::isApplication).orElse(true)) {
            throw Problem.parameter("application", "application must be " + LayerNames.RULE + ".");
        }
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            var activity = new LayerActivity(
                    read,
                    request.caller()::may,
                    () -> service.visibleReviews(ChangeRequests.readOnly(request), read)
                            .pending(),
                    request.heap()::require);
            var overview = new LayerOverview(read, request.caller()::may);
            var protections = Protections.all(read.view(), read.revision());
            var freezes = Protections.freezes(read.view(), read.revision());
            Stream<String> layers = overview.layers(application, prefix -> layersBelow(prefix, read, activity));
            JsonWriter json = new JsonWriter(4 << 10).object();
            json.name("revision").number(read.revision()).name("items").array();
            layers.forEach(layer -> {
                json.object().name("application").text(LayerNames.applicationOf(layer));
                json.name("profile").text(LayerNames.profileOf(layer));
                json.name("empty").bool(overview.isEmpty(layer));
                json.name("protected").bool(LayerOverview.restricts(protections, layer));
                json.name("frozen").bool(LayerOverview.restricts(freezes, layer));
                writeActivity(json, activity, layer);
                json.end();
            });
            request.caller().markFiltered(json.endArray(), AccessKind.CONFIG);
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private static Stream<String> layersBelow(String prefix, OpenRead read, LayerActivity activity) {
        return Stream.concat(
                ConfigAppListResource.layers(read, range(prefix)).stream(),
                activity.layers().filter(layer -> layer.startsWith(prefix)));
    }

    private static void writeActivity(JsonWriter json, LayerActivity activity, String layer) {
        json.name("rollouts").array();
        activity.rollouts(layer).forEach(rollout -> {
            json.object().name("id").text(Long.toString(rollout.id()));
            json.name("state").text(ConfigJson.state(rollout.state())).end();
        });
        ConfigJson.texts(
                json.endArray(),
                "reviews",
                activity.reviews(layer).map(Object::toString).toList());
    }

    private Answer getValues(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = params(request, "profiles");
        String application = ResourceNames.ofPath(ctx.pathParam("application"));
        List<String> profiles = NameLists.profiles(
                params.text("profiles").orElse(LayerNames.DEFAULT), why -> Problem.parameter("profiles", why));
        String ownLayer = LayerNames.prefix(application, profiles.getFirst());
        request.caller().require(LayerAccess.toRead(ownLayer));
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            LayerOverview.Sources sources =
                    new LayerOverview(read, request.caller()::may).sources(application, profiles);
            MergeCache.Result merge = merges.merge(read, sources.readable(), request.heap()::require);
            merge.needs().forEach(request.caller()::require); // lets the audit log name the layers
            JsonWriter json = ConfigAppResource.beginExplanation(
                    read.revision(), merge.layers().merged());
            ConfigJson.texts(json, "hidden_layers", sources.hidden());
            new PipelineWrites(read).latest(range(ownLayer)).ifPresent(write -> {
                json.name("pipeline").object().name("revision").number(write.revision());
                json.name("at").text(Times.format(write.atMillis()));
                json.name("author").text(write.author()).end();
            });
            return read.mark(Answer.json(200, json.end()));
        } catch (UnrepresentableConfig unrepresentable) {
            throw unrepresentable.isTooLarge()
                    ? Problem.of(ProblemType.ANSWER_TOO_LARGE, unrepresentable.sentence())
                    : Problem.parameter("profiles", unrepresentable.sentence());
        }
    }

    private static Params params(ApiRequest request, String own) {
        return request.params(
                Stream.concat(Stream.of(own), ReadLevel.NEWEST.stream()).toList());
    }

    private static KeyRange range(String prefix) {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }
}
