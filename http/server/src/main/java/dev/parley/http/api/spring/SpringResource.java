package dev.parley.http.api.spring;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.LayerStack;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.http.api.config.ApplicationLayers;
import dev.parley.http.api.config.ApplicationReads;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Protocol;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Percent;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.access.AccessKind;
import dev.parley.store.data.Bytes;
import io.javalin.http.Context;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** {@code /spring}: the layers of an application as Spring Cloud Config Server offers them, as property sources or as one file. */
public final class SpringResource implements Protocol {
    /** Clients send the default branch of a git repository as their label. Both common names mean the present state. */
    private static final Set<String> LABELS = Set.of("main", "master");

    private static final String ON_PROFILE = "spring.config.activate.on-profile";

    /** Bounds the layers that one request reads. */
    private static final int COMBINATIONS_MAX = 256;

    /** Long enough for an election, and shorter than the usual read timeouts of clients. */
    private static final Params BRIEF_WAIT = Params.of("timeout", "2s");

    private static final Set<ProblemType> UNAVAILABLE =
            Set.of(ProblemType.NO_QUORUM, ProblemType.TIMED_OUT, ProblemType.NOT_READY);
    private static final Params STALE = Params.of("consistency", "stale");

    private final ApplicationReads reads;
    private final boolean allowsStaleReads;

    public SpringResource(ApplicationReads reads, boolean allowsStaleReads) {
        this.reads = reads;
        this.allowsStaleReads = allowsStaleReads;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/spring/<file>", RouteRights.some(AccessKind.CONFIG), AuditClass.SECRETS)
                        .get("read the configuration for Spring", ctx -> file(ctx, decode(ctx.pathParam("file")))),
                Route.replicated("/spring/<application>/<profiles>", ApplicationReads.RIGHTS, AuditClass.SECRETS)
                        .get("read the configuration for Spring", this::environmentOrFile),
                Route.replicated(
                                "/spring/<application>/<profiles>/<label>", ApplicationReads.RIGHTS, AuditClass.SECRETS)
                        .get("read the configuration for Spring", this::environment));
    }

    /** Clients send {@code spring.cloud.config.token} in a header of their own. */
    @Override
    public Optional<String> credentials(Request request) {
        return request.path().startsWith("/spring/")
                ? request.firstHeader("X-Config-Token").map(token -> "Bearer " + token)
                : Optional.empty();
    }

    /** Spring's server tells {@code /<label>/<file>} from {@code /<application>/<profiles>} by the file's extension. */
    private Answer environmentOrFile(Context ctx) {
        String last = decode(ctx.pathParam("profiles"));
        if (!SpringFile.hasExtension(last)) {
            return environment(ctx);
        }
        requireLabel(decode(ctx.pathParam("application")));
        return file(ctx, last);
    }

    private Answer file(Context ctx, String name) {
        ApiRequest request = ApiRequest.of(ctx);
        SpringFile file = SpringFile.named(name)
                .orElseThrow(() -> Problem.of(
                        ProblemType.NO_SUCH_ROUTE,
                        "The file name must be <application>-<profiles>, followed by .yml, .yaml,"
                                + " .properties or .json."));
        Params params = request.someParams(List.of("resolvePlaceholders"));
        boolean resolves = !params.has("resolvePlaceholders") || params.flag("resolvePlaceholders");
        return serve(request, names(file.applications()), names(file.profiles()), layers -> Answer.of(200)
                .stored(
                        file.mediaType(),
                        layers.body(
                                "spring " + file.form() + " " + resolves,
                                () -> file.render(layers.stack().layers(), resolves))));
    }

    private static void requireLabel(String label) {
        if (!LABELS.contains(label)) {
            throw Problem.of(
                    ProblemType.NO_SUCH_ROUTE,
                    "The label must be main or master. Both refer to the current configuration.");
        }
    }

    private static List<String> names(String list) {
        return Arrays.stream(list.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private Answer serve(
            ApiRequest request,
            List<String> applications,
            List<String> profiles,
            Function<ApplicationLayers, Answer> response) {
        if ((long) Math.max(1, applications.size()) * Math.max(1, profiles.size()) > COMBINATIONS_MAX) {
            throw malformed(
                    "A request can name at most " + COMBINATIONS_MAX + " combinations of application and profile.");
        }
        // Spring allows names that no layer can have. Such a name simply has no entries.
        var query = new ApplicationReads.Query(
                applications.stream().filter(LayerNames::isApplication).toList(),
                profiles.stream().filter(LayerNames::isProfile).toList(),
                true);
        if (!allowsStaleReads) {
            // Clients add parameters that are meant for a git backend, such as forceRefresh, so none is refused here.
            return reads.serve(request, request.someParams(List.of()), query, response);
        }
        try {
            return reads.serve(request, BRIEF_WAIT, query, response);
        } catch (Problem problem) {
            if (!UNAVAILABLE.contains(problem.type())) {
                throw problem;
            }
            return reads.serve(request, STALE, query, response);
        }
    }

    private Answer environment(Context ctx) {
        List<String> applications = names(decode(ctx.pathParam("application")));
        List<String> profiles = names(decode(ctx.pathParam("profiles")));
        Optional<String> label =
                Optional.ofNullable(ctx.pathParamMap().get("label")).map(SpringResource::decode);
        label.ifPresent(SpringResource::requireLabel);
        return serve(ApiRequest.of(ctx), applications, profiles, layers -> {
            LayerStack stack = layers.stack();
            boolean isDefaultOnly = profiles.equals(List.of(LayerNames.DEFAULT));
            byte[] sources =
                    layers.body(isDefaultOnly ? "spring-default" : "spring", () -> sources(stack, isDefaultOnly));
            JsonWriter json = new JsonWriter(sources.length + 256).object();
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
            json.name("propertySources").rendered(sources);
            return Answer.json(200, json.end());
        });
    }

    /** The client merges the sources itself, and expects the strongest first. */
    private static byte[] sources(LayerStack stack, boolean isDefaultOnly) {
        JsonWriter json = new JsonWriter(1 << 12).array();
        for (ConfigLayer layer : stack.layers().reversed()) {
            json.object()
                    .name("name")
                    .text(sourceName(layer.prefix()))
                    .name("source")
                    .object();
            MergedConfig alone = MergedConfig.forSpring(List.of(layer));
            List<Scalar> scalars = alone.inOrder(alone.scalars(), Scalar::name);
            for (Scalar scalar : scalars) {
                json.member(scalar.name()).json(scalar.value().toString());
            }
            if (isDefaultOnly && needsCondition(layer, scalars)) {
                json.member(ON_PROFILE).text(LayerNames.DEFAULT);
            }
            json.end().end();
        }
        return json.endArray().toBytes();
    }

    /**
     * Spring Boot asks for the profile {@code default} alone before it knows the active profiles, and keeps that response. A condition hides
     * the default layer once other profiles turn out to be active. Boot refuses a conditional source that selects profiles, however, and a
     * client that lists {@code default} among other profiles wants the layer in any case.
     */
    private static boolean needsCondition(ConfigLayer layer, List<Scalar> scalars) {
        return LayerNames.profileOf(layer.prefix()).equals(LayerNames.DEFAULT)
                && scalars.stream()
                        .map(Scalar::name)
                        .noneMatch(name -> name.equals(ON_PROFILE) || name.startsWith("spring.profiles."));
    }

    /** Spring Boot ranks a source above the program's own {@code application-prod.yml} only if the source's name contains {@code -prod}. */
    private static String sourceName(String layer) {
        String profile = LayerNames.profileOf(layer);
        return "parley:" + LayerNames.applicationOf(layer) + (profile.equals(LayerNames.BASE) ? "" : "-" + profile);
    }

    private static String decode(String segment) {
        return Percent.ofPath(segment)
                .map(bytes -> Bytes.wrap(bytes).utf8())
                .orElseThrow(() -> malformed("A percent sign in a URL must be followed by two hexadecimal digits."));
    }

    private static Problem malformed(String why) {
        return Problem.of(ProblemType.MALFORMED_PATH, why);
    }
}
