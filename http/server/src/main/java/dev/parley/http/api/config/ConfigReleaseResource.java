package dev.parley.http.api.config;

import dev.parley.coordination.secret.SealedText;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.config.ConfigChanges.Agreed;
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
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** {@code /v1/config-releases}: several entries in one agreement, all or none. */
public final class ConfigReleaseResource implements Resource {
    private static final List<String> RELEASE_PARAMETERS = Stream.concat(
                    ConfigResource.WRITE_PARAMETERS.stream(),
                    Stream.of(ConfigChanges.DRY_RUN, ConfigChanges.EFFECT, ChangeEffect.VALUES))
            .toList();

    private final ConfigChanges agreements;

    public ConfigReleaseResource(ConfigChanges agreements) {
        this.agreements = agreements;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.conditional("/v1/config-releases", ConfigChanges.RIGHTS, AuditClass.CONTROL)
                .post("change the configuration", this::release));
    }

    private Answer release(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(RELEASE_PARAMETERS);
        if (params.flag(ChangeEffect.VALUES) && !params.flag(ConfigChanges.EFFECT)) {
            throw Problem.parameter(ChangeEffect.VALUES, "The parameter values requires effect=true.");
        }
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        ReleaseBody release = JsonObject.read(request, content, body -> {
            body.only(List.of("changes", "comment", "unchanged", "restores"));
            return ReleaseBody.read(request, body).restoring(body);
        });
        if (ConfigChanges.isDryRun(params)) {
            request.trail().describe("preview a change of " + ConfigPhrases.valuesOf(release.changes()));
            return new DryRun(agreements, request)
                    .answer(release.proposal(request, params, Optional.empty()), List.of(), release.warnings(request));
        }
        request.trail().describe(ConfigPhrases.release(release.changes()));
        Agreed agreed =
                agreements.agree(request, companions, content, release.proposal(request, params, Optional.empty()));
        return answer(agreed, release.changes(), json -> release.warnings(request)
                .writeAfterCommit(json, agreed.committed().revision()));
    }

    /**
     * @param told those that the answer names
     * @param notes writes further members of the response
     */
    public static Answer answer(Agreed agreed, List<ConfigChange> told, Consumer<JsonWriter> notes) {
        JsonWriter json = new JsonWriter(512);
        json.object();
        ConfigChanges.paths(json, told);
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
