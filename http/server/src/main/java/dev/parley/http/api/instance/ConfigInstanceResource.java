package dev.parley.http.api.instance;

import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.coordination.config.rollout.InstanceAccess;
import dev.parley.coordination.config.rollout.InstanceStates;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.api.cluster.peer.InternalResource;
import dev.parley.http.api.instance.InstanceRegistry.Selection;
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
import dev.parley.http.message.ResourceNames;
import dev.parley.http.message.Times;
import dev.parley.store.access.AccessKind;
import dev.parley.store.view.Members;
import io.javalin.http.Context;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** {@code /v1/config-instances}: asks every node which instances it has seen, and lists or counts them with their states. */
public final class ConfigInstanceResource implements Resource {
    private static final String INTERNAL_PATH = FleetDirectory.INTERNAL_PATH;
    private static final List<String> PARAMETERS = Stream.concat(
                    Stream.of("profiles", "limit", "after"), ReadLevel.NEWEST.stream())
            .toList();
    private static final long LIMIT_DEFAULT = 100;
    private static final long LIMIT_MAX = 1_000;

    private final FleetDirectory directory;
    private final LayerDigests digests;
    private final ExposureCache exposures;
    private final InternalAnswers internal;
    private final LongSupplier epochMillis;

    public ConfigInstanceResource(
            FleetDirectory directory,
            LayerDigests digests,
            ExposureCache exposures,
            InternalAnswers internal,
            LongSupplier epochMillis) {
        this.directory = directory;
        this.digests = digests;
        this.exposures = exposures;
        this.internal = internal;
        this.epochMillis = epochMillis;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated(
                                "/v1/config-instances/<application>",
                                RouteRights.some(AccessKind.CONFIG),
                                AuditClass.DATA)
                        .get("list the instances of <application>", this::list),
                Route.local(INTERNAL_PATH + "/<application>", RouteRights.NODES, AuditClass.NONE)
                        .undescribed()
                        .get("list the instances of <application> as a node", this::listOwn),
                Route.replicated("/v1/config-instances", RouteRights.some(AccessKind.CONFIG), AuditClass.DATA)
                        .get("count the instances", this::count),
                Route.local(INTERNAL_PATH, RouteRights.NODES, AuditClass.NONE)
                        .undescribed()
                        .get("count the instances as a node", this::census));
    }

    private static Selection selection(Context ctx, Params params) {
        return new Selection(
                ResourceNames.ofPath(ctx.pathParam("application")),
                params.text("profiles")
                        .map(list -> NameLists.profiles(list, why -> Problem.parameter("profiles", why)))
                        .orElse(List.of()),
                params.text("after").orElse(""),
                params.number("limit", 1, LIMIT_MAX).orElse(LIMIT_DEFAULT).intValue());
    }

    private Answer listOwn(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        InternalResource.requireSecret(request, internal);
        JsonNode sightings =
                FleetDirectory.JSON.valueToTree(directory.own().sightings(selection(ctx, request.params(PARAMETERS))));
        return Answer.of(200).body(Answer.JSON, sightings.toString().getBytes(StandardCharsets.UTF_8));
    }

    private Answer census(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        InternalResource.requireSecret(request, internal);
        InstanceRegistry.Roster roster =
                request.someParams(List.of(FleetDirectory.RECENT_READERS)).flag(FleetDirectory.RECENT_READERS)
                        ? directory.own().recentReaders()
                        : directory.own().roster();
        return Answer.of(200).body(Answer.JSON, FleetDirectory.JSON.writeValueAsBytes(roster));
    }

    private Answer count(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        try (OpenRead read = ReadLevel.of(request.params(ReadLevel.NEWEST)).open(request.replica())) {
            var counts = new InstanceCounts(request);
            JsonWriter json = new JsonWriter(4 << 10).object();
            json.name("revision").number(read.revision()).name("unreachable").array();
            directory
                    .askOthers(Members.all(read.view()), INTERNAL_PATH, InstanceRegistry.Roster.class)
                    .forEach((node, response) -> response.join().ifPresentOrElse(counts::add, () -> json.text(node)));
            counts.add(directory.own().roster());
            counts.write(json.endArray(), new InstanceLookups(request, read, digests, exposures));
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(PARAMETERS);
        Selection selection = selection(ctx, params);
        InstanceAccess.toList(selection.application(), selection.profiles()).forEach(request.caller()::require);
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            List<Sighting> sightings = new ArrayList<>();
            JsonWriter json =
                    new JsonWriter(4 << 10).object().name("unreachable").array();
            directory
                    .askOthers(Members.all(read.view()), internalTarget(selection), Sighting[].class)
                    .forEach((node, response) -> response.join()
                            .ifPresentOrElse(found -> sightings.addAll(List.of(found)), () -> json.text(node)));
            sightings.addAll(directory.own().sightings(selection));
            List<Sighting> page = selection.page(sightings.stream());

            InstanceStates states =
                    new InstanceLookups(request, read, digests, exposures).statesOf(selection.application());
            json.endArray().name("items").array();
            page.stream().limit(selection.limit()).forEach(sighting -> write(json, sighting, states.of(sighting)));
            boolean more = page.size() > selection.limit();
            json.endArray()
                    .name("revision")
                    .number(read.revision())
                    .name("more")
                    .bool(more)
                    .name("next");
            if (more) {
                json.text(page.get(selection.limit() - 1).key());
            } else {
                json.nothing();
            }
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private static String internalTarget(Selection selection) {
        return INTERNAL_PATH + "/" + selection.application() + "?limit=" + selection.limit()
                + "&after=" + URLEncoder.encode(selection.after(), StandardCharsets.UTF_8)
                + (selection.profiles().isEmpty() ? "" : "&profiles=" + String.join(",", selection.profiles()));
    }

    private void write(JsonWriter json, Sighting sighting, InstanceStates.Status status) {
        json.object().name("client").text(sighting.name());
        json.name("labels").text(String.join(",", sighting.labels()));
        json.name("profiles").text(String.join(",", sighting.profiles()));
        json.name("node").text(sighting.node());
        json.name("last_seen").text(Times.format(epochMillis.getAsLong() - sighting.absentMillis()));
        json.name("state").text(status.state().name().toLowerCase(Locale.ROOT));
        status.reason().ifPresent(reason -> json.name("reason").text(reason));
        json.end();
    }
}
