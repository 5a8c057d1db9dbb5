package dev.parley.http.api.config;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.coordination.OnDemandClient;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.WholeAnswer;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.cluster.InternalAnswers;
import dev.parley.http.api.cluster.InternalResource;
import dev.parley.http.api.config.InstanceRegistry.Selection;
import dev.parley.http.api.config.InstanceRegistry.Sighting;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ResourceNames;
import dev.parley.http.message.Times;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.view.Members;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** {@code /v1/config-instances}: asks every node which instances it has seen, and lists or counts them with their states. */
public final class ConfigInstanceResource implements Resource {
    private static final String INTERNAL_PATH = "/internal/v1/config-instances";
    private static final List<String> PARAMETERS = Stream.concat(
                    Stream.of("profiles", "limit", "after"), ReadLevel.NEWEST.stream())
            .toList();
    private static final long LIMIT_DEFAULT = 100;
    private static final long LIMIT_MAX = 1_000;
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(3);
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private final ApplicationReads applications;
    private final PeerHttp peers;
    private final OnDemandClient client;
    private final InternalAnswers internal;
    private final LongSupplier epochMillis;

    public ConfigInstanceResource(
            ApplicationReads applications, PeerHttp peers, InternalAnswers internal, LongSupplier epochMillis) {
        this.applications = applications;
        this.peers = peers;
        this.client = new OnDemandClient(PEER_TIMEOUT, peers);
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
                        .get(this::list),
                Route.local(INTERNAL_PATH + "/<application>", RouteRights.NODES, AuditClass.NONE)
                        .undescribed()
                        .get(this::listOwn),
                Route.replicated("/v1/config-instances", RouteRights.some(AccessKind.CONFIG), AuditClass.DATA)
                        .get(this::count),
                Route.local(INTERNAL_PATH, RouteRights.NODES, AuditClass.NONE)
                        .undescribed()
                        .get(this::census));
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
                JSON.valueToTree(applications.instances().sightings(selection(ctx, request.params(PARAMETERS))));
        return Answer.of(200).body(Answer.JSON, sightings.toString().getBytes(StandardCharsets.UTF_8));
    }

    private Answer census(Context ctx) {
        InternalResource.requireSecret(ApiRequest.of(ctx), internal);
        try {
            return Answer.of(200)
                    .body(
                            Answer.JSON,
                            JSON.writeValueAsBytes(applications.instances().census()));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private Answer count(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        try (OpenRead read = ReadLevel.of(request.params(ReadLevel.NEWEST)).open(request.replica())) {
            var counts = new InstanceCounts(request);
            JsonWriter json = new JsonWriter(4 << 10).object();
            json.name("revision").number(read.revision()).name("unreachable").array();
            askOthers(Members.all(read.view()), INTERNAL_PATH, InstanceRegistry.Census.class)
                    .forEach((node, response) -> response.join().ifPresentOrElse(counts::add, () -> json.text(node)));
            counts.add(applications.instances().census());
            counts.write(json.endArray(), read, applications.merges());
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(PARAMETERS);
        Selection selection = selection(ctx, params);
        requirePermission(request.caller(), selection);
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            List<Sighting> sightings = new ArrayList<>();
            JsonWriter json =
                    new JsonWriter(4 << 10).object().name("unreachable").array();
            askOthers(Members.all(read.view()), internalTarget(selection), Sighting[].class)
                    .forEach((node, response) -> response.join()
                            .ifPresentOrElse(found -> sightings.addAll(List.of(found)), () -> json.text(node)));
            sightings.addAll(applications.instances().sightings(selection));
            List<Sighting> page = selection.page(sightings.stream());

            var states = new InstanceStates(request, read, applications.merges(), selection.application());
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

    private static void requirePermission(Caller caller, Selection selection) {
        Stream<String> prefixes = selection.profiles().isEmpty()
                ? Stream.of(selection.application() + "/")
                : selection.profiles().stream().map(profile -> LayerNames.prefix(selection.application(), profile));
        prefixes.forEach(
                prefix -> caller.require(Need.of(Verb.READ, AccessKind.CONFIG, KeyRange.prefix(Bytes.utf8(prefix)))));
    }

    private static String internalTarget(Selection selection) {
        return INTERNAL_PATH + "/" + selection.application() + "?limit=" + selection.limit()
                + "&after=" + URLEncoder.encode(selection.after(), StandardCharsets.UTF_8)
                + (selection.profiles().isEmpty() ? "" : "&profiles=" + String.join(",", selection.profiles()));
    }

    private <T> Map<String, CompletableFuture<Optional<T>>> askOthers(
            List<Members.Member> members, String target, Class<T> type) {
        Map<String, CompletableFuture<Optional<T>>> responses = new TreeMap<>();
        members.stream()
                .filter(member -> !member.node().equals(applications.instances().node()))
                .forEach(member -> responses.put(
                        member.node(),
                        CompletableFuture.supplyAsync(() -> ask(member, target, type), Thread::startVirtualThread)));
        return responses;
    }

    /** Empty if the member does not respond, or is too old to know the request. */
    private <T> Optional<T> ask(Members.Member member, String target, Class<T> type) {
        try {
            var request = HttpRequest.newBuilder(URI.create(peers.url(member.url()) + target))
                    .header(InternalAnswers.SECRET_HEADER, internal.secret())
                    .build();
            var response =
                    WholeAnswer.within(PEER_TIMEOUT, client.get(), request, HttpResponse.BodyHandlers.ofByteArray());
            return response.statusCode() == 200 ? Optional.of(JSON.readValue(response.body(), type)) : Optional.empty();
        } catch (IOException | IllegalArgumentException unreachable) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private void write(JsonWriter json, Sighting sighting, InstanceStates.Status status) {
        json.object().name("client").text(sighting.name());
        json.name("labels").text(String.join(",", sighting.labels()));
        json.name("profiles").text(String.join(",", sighting.profiles()));
        json.name("node").text(sighting.node());
        json.name("last_seen").text(Times.format(epochMillis.getAsLong() - sighting.absentMillis()));
        json.name("state").text(status.state().name().toLowerCase(Locale.ROOT));
        status.rejection().ifPresent(reason -> json.name("reason").text(reason));
        json.end();
    }
}
