package dev.parley.http.api.config;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.MissingNames;
import dev.parley.coordination.config.layer.ProgramForm;
import dev.parley.coordination.config.layer.Property;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.api.read.NameLists;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ResourceNames;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * {@code /v1/config-apps/<application>}: the layers of an application and its profiles, read at one revision. The route is direct because
 * every instance of an application waits in it, and a request that waits inside Javalin holds a thread and the servlet's objects.
 */
public final class ConfigAppResource implements Resource {
    private static final List<String> PARAMETERS = Stream.concat(
                    ReadLevel.PARAMETERS.stream(), Stream.of("profiles", "as", "secrets", ConfigClients.PARAMETER))
            .toList();

    private final ApplicationReads applications;

    public ConfigAppResource(ApplicationReads applications) {
        this.applications = applications;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.replicated("/v1/config-apps/<application>", ApplicationReads.RIGHTS, AuditClass.SECRETS)
                .directPoll("read the configuration of <application>", this::get));
    }

    private CompletionStage<Supplier<Answer>> get(ApiRequest request, String name) {
        String application = ResourceNames.ofPath(name);
        Params params = request.params(PARAMETERS);
        List<String> profiles = NameLists.profiles(
                params.text("profiles").orElse(LayerNames.DEFAULT), why -> Problem.parameter("profiles", why));
        var query = new ApplicationReads.Query(List.of(application), profiles, opensSecrets(params));
        String form = params.text("as").orElse("flat");
        Function<ApplicationLayers, Answer> response =
                isBinding(request, params, form) ? ConfigAppResource::treeForBinding : form(form);
        return applications.start(request, params, query, layers -> {
            List<String> missing = MissingNames.in(layers.stack(), application, profiles);
            Answer answer = response.apply(layers);
            return missing.isEmpty() ? answer : answer.header("Parley-Missing", String.join(", ", missing));
        });
    }

    /**
     * Recognizes the request with which the Java client reads the values to bind. Released clients depend on getting every name, and are
     * compiled into applications, so they cannot be made to ask for a form of their own.
     */
    private static boolean isBinding(ApiRequest request, Params params, String form) {
        return form.equals("tree")
                && params.has("revision")
                && request.firstHeader(ConfigClients.HEADER).isPresent();
    }

    private static Answer treeForBinding(ApplicationLayers layers) {
        byte[] body =
                layers.body("binding", () -> layers.merged().treeForBinding().json());
        return Answer.of(200).stored(ProgramForm.TREE.mediaType(), body);
    }

    private static boolean opensSecrets(Params params) {
        return switch (params.text("secrets").orElse("sealed")) {
            case "open" -> true;
            case "sealed" -> false;
            default -> throw Problem.parameter("secrets", "secrets must be open or sealed.");
        };
    }

    private static Function<ApplicationLayers, Answer> form(String name) {
        return switch (name) {
            case "layers" ->
                layers -> Answer.of(200)
                        .body(Answer.JSON, layers.body(name + layers.stack().revision(), layers.stack()::toJson));
            case "explain" ->
                layers -> Answer.json(
                        200,
                        beginExplanation(layers.stack().revision(), layers.merged())
                                .end());
            default -> {
                ProgramForm form = ProgramForm.named(name)
                        .orElseThrow(() -> Problem.parameter(
                                "as",
                                "The parameter \"as\" must be one of flat, tree, yaml, properties, env,"
                                        + " layers, explain."));
                yield layers ->
                        Answer.of(200).stored(form.mediaType(), layers.body(name, () -> form.render(layers.merged())));
            }
        };
    }

    /** Leaves the object open for further members. */
    public static JsonWriter beginExplanation(long revision, MergedConfig merged) {
        JsonWriter json = new JsonWriter(1 << 12);
        json.object().name("revision").number(revision).name("values").array();
        for (Property property : merged.properties()) {
            json.object().name("name").text(property.name()).name("value").value(property.json());
            json.name("path").text(property.source().path()).name("hides").array();
            property.hidden().stream().map(Property.Source::path).distinct().forEach(json::text);
            json.endArray().end();
        }
        return json.endArray();
    }
}
