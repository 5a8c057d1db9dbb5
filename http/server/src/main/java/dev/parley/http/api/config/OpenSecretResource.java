package dev.parley.http.api.config;

import dev.parley.coordination.secret.SealedText;
import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.secret.HistoryRedactor;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Version;
import dev.parley.store.view.ConfigEntry;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;

/** {@code /v1/config-secrets/<path>}: the value of one entry with its secrets opened. */
public final class OpenSecretResource implements Resource {
    private final SealingKeys keys;

    public OpenSecretResource(SealingKeys keys) {
        this.keys = keys;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/config-secrets/<path>", RouteRights.key(AccessKind.CONFIG), AuditClass.SECRETS)
                        .get(this::get));
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Key path = PathKeys.ofPath(ctx.pathParam("path"));
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.PARAMETERS));
        return ConfigReads.answer(level, request.replica(), read -> {
            Optional<String> layer = SealedText.layerOf(path.toString());
            // An earlier version may be a password in plain text, so the permission does not depend on the value.
            layer.map(HistoryRedactor::toOpen).ifPresent(request.caller()::require);
            Version.Live entry = read.get(Keyspace.CONFIG, path)
                    .orElseThrow(() -> read.mark(
                            Problem.of(ProblemType.NO_SUCH_PATH, "The configuration has no entry " + path + ".")));
            request.caller().trail().requireRecord();
            Bytes stored = ConfigEntry.of(entry).json();
            Bytes opened = layer.map(prefix -> open(prefix, path, stored)).orElse(stored);
            return read.mark(
                    Answer.of(200).stored(Answer.JSON, opened.unsafeArray()).header("Cache-Control", "no-store"));
        });
    }

    private Bytes open(String layer, Key path, Bytes stored) {
        try {
            return keys.openStored(layer, stored);
        } catch (SealingFailure failure) {
            throw Problem.of(
                    ProblemType.KEY_MISSING, "The secret in " + path + " cannot be opened. " + failure.sentence());
        }
    }
}
