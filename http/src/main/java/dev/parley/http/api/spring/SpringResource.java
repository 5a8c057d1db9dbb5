package dev.parley.http.api.spring;

import dev.parley.http.api.config.ApplicationReads;
import dev.parley.http.api.config.NameLists;
import dev.parley.http.api.resource.ApiRequest;
import dev.parley.http.api.resource.Protocol;
import dev.parley.http.api.resource.Route;
import dev.parley.http.appconfig.ConfigLayer;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.appconfig.LayerStack;
import dev.parley.http.appconfig.MergedConfig;
import dev.parley.http.appconfig.Scalar;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Percent;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.data.Bytes;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@code /spring/<application>/<profiles>}: the layers of an application as the property sources of a Spring environment. */
public final class SpringResource implements Protocol {
    /** Clients send the default branch of a git repository as their label. Both common names mean the present state. */
    private static final Set<String> LABELS = Set.of("main", "master");

    private static final String ON_PROFILE = "spring.config.activate.on-profile";

    private final ApplicationReads reads;

    public SpringResource(ApplicationReads reads) {
        this.reads = reads;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/spring/<application>/<profiles>", ApplicationReads.RIGHTS, AuditClass.SECRETS)
                        .get(this::environment),
                Route.replicated(
                                "/spring/<application>/<profiles>/<label>", ApplicationReads.RIGHTS, AuditClass.SECRETS)
                        .get(this::environment));
    }

    /** Clients send {@code spring.cloud.config.token} in a header of their own. */
    @Override
    public Optional<String> credentials(Request request) {
        return request.path().startsWith("/spring/")
                ? request.firstHeader("X-Config-Token").map(token -> "Bearer " + token)
                : Optional.empty();
    }

    private Answer environment(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        List<String> applications =
                NameLists.applications(decode(ctx.pathParam("application")), SpringResource::malformed);
        List<String> profiles = NameLists.profiles(decode(ctx.pathParam("profiles")), SpringResource::malformed);
        Optional<String> label =
                Optional.ofNullable(ctx.pathParamMap().get("label")).map(SpringResource::decode);
        if (label.isPresent() && !LABELS.contains(label.get())) {
            throw Problem.of(
                    ProblemType.NO_SUCH_ROUTE,
                    "The only labels are main and master, which both mean the present state.");
        }
        // Clients add parameters that are meant for a git backend, such as forceRefresh, so none is refused here.
        Params params = request.someParams(List.of());
        return reads.serve(request, params, new ApplicationReads.Query(applications, profiles, true), layers -> {
            LayerStack stack = layers.stack();
            JsonWriter json = new JsonWriter(1 << 12).object();
            json.name("name")
                    .text(String.join(",", applications))
                    .name("profiles")
                    .array();
            profiles.forEach(json::text);
            json.endArray().name("label");
            label.ifPresentOrElse(json::text, json::nothing);
            json.name("version")
                    .text(Long.toString(stack.revision()))
                    .name("state")
                    .nothing();
            writeSources(json, stack);
            return Answer.json(200, json.end());
        });
    }

    /** The client merges the sources itself, and expects the strongest first. */
    private static void writeSources(JsonWriter json, LayerStack stack) {
        json.name("propertySources").array();
        for (ConfigLayer layer : stack.layers().reversed()) {
            json.object()
                    .name("name")
                    .text(sourceName(layer.prefix()))
                    .name("source")
                    .object();
            List<Scalar> scalars = MergedConfig.of(List.of(layer)).scalars();
            for (Scalar scalar : scalars) {
                json.member(scalar.name()).json(scalar.value().toString());
            }
            // Spring Boot asks for the default profile before it knows the active ones, and keeps that answer. Without
            // this condition, a
            // property that only the default profile has would be visible under every profile.
            if (LayerNames.profileOf(layer.prefix()).equals(LayerNames.DEFAULT)
                    && scalars.stream().noneMatch(scalar -> scalar.name().equals(ON_PROFILE))) {
                json.member(ON_PROFILE).text(LayerNames.DEFAULT);
            }
            json.end().end();
        }
        json.endArray();
    }

    /** Spring Boot ranks a source above the program's own {@code application-prod.yml} only if the source's name contains {@code -prod}. */
    private static String sourceName(String layer) {
        String profile = LayerNames.profileOf(layer);
        return "parley:" + LayerNames.applicationOf(layer) + (profile.equals(LayerNames.BASE) ? "" : "-" + profile);
    }

    private static String decode(String segment) {
        return Percent.ofPath(segment)
                .map(bytes -> Bytes.wrap(bytes).utf8())
                .orElseThrow(() -> malformed("A percent sign must be followed by two hexadecimal digits."));
    }

    private static Problem malformed(String why) {
        return Problem.of(ProblemType.MALFORMED_PATH, why);
    }
}
