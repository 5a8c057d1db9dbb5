package dev.parley.http.api.secret;

import dev.parley.coordination.secret.PendingSecret;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.coordination.secret.StoredCredential;
import dev.parley.coordination.secret.StoredSecret;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.read.ReadableFilter;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Review;
import dev.parley.store.view.ReviewNeeds;
import dev.parley.store.view.Reviews;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** {@code /v1/config-secrets}: the entries that contain secrets, the keys that they need, and whether this node can open them. */
public final class SecretListResource implements Resource {
    private static final int RESPONSE_BYTES_MAX = 8 << 20;

    private final SealingKeys keys;

    public SecretListResource(SealingKeys keys) {
        this.keys = keys;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.replicated("/v1/config-secrets", ReadableFilter.RIGHTS, AuditClass.CONTROL)
                .get("list the names of the secrets", this::list));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params =
                request.params(List.of("prefix", ReadableFilter.PARAMETER, "consistency", "min_revision", "timeout"));
        KeyRange range = KeyRange.prefix(params.bound("prefix").orElse(Bytes.EMPTY));
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            var filter = ReadableFilter.of(request.caller(), params, range);
            JsonWriter json = new JsonWriter(1 << 10).object();
            json.name("revision").number(read.revision()).name("keys").array();
            keys.ids().forEach(json::text);
            json.endArray().name("items").array();
            StoredSecret.forEach(read.view(), range, secret -> {
                if (filter.includes(secret.path())) {
                    write(json, secret);
                }
            });
            json.endArray();
            writePending(json, read, request.caller(), path -> range.contains(path) && filter.includes(path));
            if (range.equals(KeyRange.prefix(Bytes.EMPTY))) {
                writeCredentials(json, read.view(), request.caller());
            }
            return filter.mark(read.mark(Answer.json(200, json.end())));
        }
    }

    /** Undecided changes matter only to a rotation, so the list has only those that need another key than the current one. */
    private void writePending(JsonWriter json, OpenRead read, Caller caller, Predicate<Key> isListed) {
        List<PendingSecret> outdated = new ArrayList<>();
        PendingSecret.forEach(read.view(), secret -> {
            if (!secret.isCurrent(keys) && isListed.test(secret.path())) {
                outdated.add(secret);
            }
        });
        if (outdated.isEmpty()) {
            return;
        }
        Map<Review, Boolean> isReadable = new HashMap<>();
        json.name("pending").array();
        for (PendingSecret secret : outdated) {
            requireRoom(json);
            json.object().name("path").text(secret.path().toString());
            json.name("kind").text(secret.review().isPresent() ? "review" : "proposal");
            secret.review()
                    .filter(review -> isReadable.computeIfAbsent(review, unknown -> mayRead(caller, read, review)))
                    .ifPresent(review -> json.name("review").text(Long.toString(review.id())));
            json.name("keys").array();
            secret.keyIds().forEach(json::text);
            json.endArray();
            List<String> missing = secret.missingKeys(keys);
            if (!missing.isEmpty()) {
                json.name("problem")
                        .text("This node's config.key-file lacks the key " + String.join(" and ", missing) + ".");
            }
            json.end();
        }
        json.endArray();
    }

    private static boolean mayRead(Caller caller, OpenRead read, Review review) {
        return ReviewNeeds.toAccess(Reviews.change(read.view(), read.revision(), review), Verb.READ, caller::may)
                .stream()
                .allMatch(caller::may);
    }

    /** Also counts those that the caller may not see but that need another key, so that nobody removes that key too early. */
    private void writeCredentials(JsonWriter json, StateView view, Caller caller) {
        boolean canSeal = !keys.ids().isEmpty();
        int hidden = 0;
        json.name("credentials").array();
        for (StoredCredential credential : StoredCredential.all(view)) {
            if (!caller.may(credential.toList())) {
                hidden += credential.isSealed() && !credential.isCurrent(keys) ? 1 : 0;
            } else if (credential.isSealed() || canSeal) {
                json.object().name("kind").text(credential.kind()).name("name").text(credential.name());
                json.name("mod_revision").number(credential.revision(view));
                json.name("keys").array();
                credential.keyId().ifPresent(json::text);
                json.endArray();
                credential.problem(keys).ifPresent(problem -> json.name("problem")
                        .text(problem));
                json.end();
            }
        }
        json.endArray();
        if (hidden > 0) {
            json.name("hidden_outdated").number(hidden);
        }
    }

    private static void requireRoom(JsonWriter json) {
        if (json.size() > RESPONSE_BYTES_MAX) {
            throw Problem.of(
                    ProblemType.ANSWER_TOO_LARGE,
                    "prefix",
                    "The list has more than " + RESPONSE_BYTES_MAX + " bytes. Request a longer prefix.");
        }
    }

    private void write(JsonWriter json, StoredSecret secret) {
        requireRoom(json);
        json.object().name("path").text(secret.path().toString());
        json.name("mod_revision").number(secret.revision());
        json.name("staged").bool(secret.isStaged()).name("keys").array();
        secret.keyIds().forEach(json::text);
        json.endArray();
        secret.problem(keys).ifPresent(problem -> json.name("problem").text(problem));
        json.end();
    }
}
