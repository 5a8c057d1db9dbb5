package dev.parley.http.api.config;

import dev.parley.coordination.config.change.Agreed;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.Release;
import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.change.Released;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import io.javalin.http.Context;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** {@code /v1/config-releases}: several entries in one agreement, all or none. */
public final class ConfigReleaseResource implements Resource {
    private static final List<String> RELEASE_PARAMETERS = Stream.concat(
                    ConfigResource.WRITE_PARAMETERS.stream(),
                    Stream.of(ChangeRequests.DRY_RUN, ChangeRequests.EFFECT, ChangeRequests.VALUES))
            .toList();

    private final ConfigService service;

    public ConfigReleaseResource(ConfigService service) {
        this.service = service;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.conditional("/v1/config-releases", ChangeRequests.RIGHTS, AuditClass.CONTROL)
                .post("change the configuration", this::release));
    }

    private record Body(List<ConfigChange> changes, ReleaseTerms terms) {}

    private Answer release(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(RELEASE_PARAMETERS);
        if (params.flag(ChangeRequests.VALUES) && !params.flag(ChangeRequests.EFFECT)) {
            throw Problem.parameter(ChangeRequests.VALUES, "The parameter values requires effect=true.");
        }
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        Body body = JsonObject.read(request, content, fields -> {
            fields.only(List.of("changes", "comment", "unchanged", "restores", "source"));
            return new Body(
                    ReleaseBody.changes(fields),
                    ReleaseBody.terms(request, params, fields).restoring(ReleaseBody.restores(fields)));
        });
        ChangeContext context = ChangeRequests.context(request, companions, content, params.timeout());
        Release release = ChangeProblems.orRefuse(request, service.prepare(context, body.changes(), body.terms()));
        if (ChangeRequests.isDryRun(params)) {
            request.trail().describe("preview a change of " + ConfigPhrases.valuesOf(release.changes()));
            return ChangeJson.preview(
                    ChangeProblems.orRefuse(request, service.preview(context, release, ChangeRequests.detail(params))));
        }
        request.trail().describe(ConfigPhrases.release(release.changes()));
        request.trail().quote(body.terms().comment());
        Released released = ChangeProblems.orRefuse(request, service.commit(context, release));
        return answer(
                released.agreed(), released.changes(), json -> ChangeJson.warningsIfAny(json, released.warnings()));
    }

    /**
     * @param told those that the answer names
     * @param notes writes further members of the response
     */
    public static Answer answer(Agreed agreed, List<ConfigChange> told, Consumer<JsonWriter> notes) {
        JsonWriter json = new JsonWriter(512);
        json.object();
        ChangeJson.paths(json, told);
        writeSecrets(json, told);
        notes.accept(json);
        ConfigResource.describe(json, agreed);
        return ConfigResource.answer(agreed.committed().pending().isEmpty() ? 200 : 202, json, agreed);
    }

    /** Names the secrets among the changes, because a rollback can bring back a password that was revoked. */
    private static void writeSecrets(JsonWriter json, List<ConfigChange> changes) {
        List<ConfigChange> secrets = changes.stream()
                .filter(change -> change.json().filter(SealedText::occursIn).isPresent())
                .toList();
        if (!secrets.isEmpty()) {
            json.name("secrets").array();
            secrets.forEach(change -> json.text(change.path().toString()));
            json.endArray();
        }
    }
}
