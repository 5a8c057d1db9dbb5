package dev.parley.http.api.config;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.secret.SealedText;
import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import tools.jackson.databind.node.StringNode;

/** {@code /v1/config-seals}: seals a secret for one layer, or reseals one with the current key or for another layer. Nothing is stored. */
public final class ConfigSealResource implements Resource {
    /** JSON can spell each byte of the secret with six characters. */
    private static final int BODY_BYTES_MAX = 6 * SealedText.SECRET_BYTES_MAX + (4 << 10);

    /** @param source the layer to which a sealed value is bound */
    private record Secret(String source, String layer, String value, boolean isSealed) {}

    private final SealingKeys keys;
    private final RandomGenerator nonces;

    /** @param nonces cryptographically strong */
    public ConfigSealResource(SealingKeys keys, RandomGenerator nonces) {
        this.keys = keys;
        this.nonces = nonces;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.local("/v1/config-seals", RouteRights.some(AccessKind.CONFIG), AuditClass.SECRETS)
                .fencing(Route.Fencing.NEEDLESS)
                .post("seal a secret[ for <object>]", this::seal));
    }

    private Answer seal(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Duration timeout = request.onlyTimeout();
        Secret secret = parse(request);
        request.caller().require(Need.of(Verb.WRITE, AccessKind.CONFIG, KeyRange.prefix(Bytes.utf8(secret.layer()))));
        // The caller's permissions are checked against the newest state.
        new ReadLevel(false, 0, Optional.empty(), timeout)
                .open(request.replica())
                .close();
        if (!secret.source().equals(secret.layer())) {
            request.trail().describe("reseal a secret of " + secret.source() + " for " + secret.layer());
            // The copy discloses the secret to every reader of the other layer.
            request.caller().require(HistoryRedactor.toOpen(secret.source()));
            request.caller().trail().requireRecord();
        }
        try {
            String sealed = secret.isSealed()
                    ? keys.reseal(secret.source(), secret.layer(), secret.value(), nonces)
                    : keys.seal(secret.layer(), secret.value(), nonces);
            return Answer.json(
                    200,
                    new JsonWriter(256).object().name("sealed").text(sealed).end());
        } catch (SealingFailure failure) {
            boolean hasKey = secret.isSealed()
                    && keys.ids()
                            .containsAll(SealedText.keyIds(Bytes.utf8(
                                    StringNode.valueOf(secret.value()).toString())));
            throw hasKey
                    ? Problem.field("/sealed", failure.sentence())
                    : Problem.of(ProblemType.KEY_MISSING, failure.sentence());
        }
    }

    private static Secret parse(Request request) {
        try {
            return JsonObject.read(request, request.body(BODY_BYTES_MAX), ConfigSealResource::secret);
        } catch (Problem problem) {
            // The parser quotes the text at which it stopped, and that text may be the secret.
            throw problem.type() == ProblemType.MALFORMED_JSON
                    ? Problem.of(
                            ProblemType.MALFORMED_JSON,
                            "The body must be a JSON object with the strings layer and value.")
                    : problem;
        }
    }

    private static Secret secret(JsonObject body) {
        String layer = layer(body.only(List.of("layer", "value", "sealed", "from")), "layer");
        if (body.has("sealed")) {
            body.only(List.of("layer", "sealed", "from"));
            return new Secret(body.has("from") ? layer(body, "from") : layer, layer, body.requiredText("sealed"), true);
        }
        String value = body.only(List.of("layer", "value")).requiredText("value");
        if (SealedText.isSealed(value)) {
            throw Problem.field(
                    body.pointer("value"),
                    "The value contains a sealed text. To reseal a secret, send it in the field sealed.");
        }
        if (Bytes.utf8(value).size() > SealedText.SECRET_BYTES_MAX) {
            throw Problem.of(
                    ProblemType.BODY_TOO_LARGE,
                    body.pointer("value"),
                    "A secret must have at most " + SealedText.SECRET_BYTES_MAX + " bytes.");
        }
        return new Secret(layer, layer, value, false);
    }

    private static String layer(JsonObject body, String field) {
        String layer = body.requiredText(field);
        if (!LayerNames.isLayer(layer)) {
            throw Problem.field(
                    body.pointer(field),
                    "The field " + field + " must have the form <service>/<environment>/, such as orders/prod/.");
        }
        return layer;
    }
}
