package dev.parley.http.api.config;

import dev.parley.coordination.config.read.LayerAccess;
import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.audit.AuditText;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonReader;
import dev.parley.http.message.Params;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.Version;
import dev.parley.store.view.ConfigEntry;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** {@code /v1/config-secrets/<path>}: the value of one entry, or one part of that value, with its secrets opened. */
public final class OpenSecretResource implements Resource {
    private static final String POINTER = "pointer";
    private static final List<String> PARAMETERS =
            Stream.concat(Stream.of(POINTER), ReadLevel.PARAMETERS.stream()).toList();

    private final SealingKeys keys;

    public OpenSecretResource(SealingKeys keys) {
        this.keys = keys;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/config-secrets/<path>", RouteRights.key(AccessKind.CONFIG), AuditClass.SECRETS)
                        .get("show the secret <path>", this::get));
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Key path = PathKeys.ofPath(ctx.pathParam("path"));
        Params params = request.params(PARAMETERS);
        ReadLevel level = ReadLevel.of(params);
        String pointer = params.text(POINTER).orElse("");
        if (!pointer.isEmpty()) {
            // The permission is that of the whole layer, so the audit log would not tell which part was asked for.
            Key location = location(path, pointer);
            request.trail().about(Need.of(Verb.READ, AccessKind.SECRET, location));
            request.trail().describe("show the secret " + AuditText.name(location.toString()));
        }
        return ConfigReads.answer(level, request.replica(), read -> {
            Optional<String> layer = LayerPath.split(path).map(LayerPath::layer);
            LayerAccess.toShow(path).ifPresent(request.caller()::require);
            Version.Live entry = read.get(Keyspace.CONFIG, path)
                    .orElseThrow(() -> read.mark(
                            Problem.of(ProblemType.NO_SUCH_PATH, "The configuration has no entry " + path + ".")));
            request.caller().trail().requireRecord();
            Bytes stored = select(path, ConfigEntry.of(entry).json(), pointer);
            Bytes opened = layer.map(prefix -> open(prefix, path, stored)).orElse(stored);
            return read.mark(
                    Answer.of(200).stored(Answer.JSON, opened.unsafeArray()).header("Cache-Control", "no-store"));
        });
    }

    private static Key location(Key path, String pointer) {
        if (!pointer.startsWith("/")) {
            throw Problem.parameter(POINTER, "pointer must be a JSON Pointer, such as /users/0/password.");
        }
        Bytes location = Bytes.utf8(path + pointer);
        Key.ruleBrokenBy(location).ifPresent(rule -> {
            throw Problem.parameter(POINTER, "The path and the pointer together must be " + rule + ".");
        });
        return new Key(location);
    }

    /** Selects before anything is opened, so the other secrets of the entry stay sealed. */
    private static Bytes select(Key path, Bytes json, String pointer) {
        if (pointer.isEmpty()) {
            return json;
        }
        JsonNode part = JsonReader.stored(json).at(pointer);
        if (part.isMissingNode()) {
            throw Problem.of(ProblemType.NO_SUCH_PATH, "The value of " + path + " has nothing at " + pointer + ".");
        }
        return Bytes.utf8(part.toString());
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
