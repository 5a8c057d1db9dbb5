package dev.parley.http.api.config;

import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.SecretSealing.Secret;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.coordination.secret.SealedText;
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
import dev.parley.store.data.Bytes;
import io.javalin.http.Context;
import java.util.List;

/** {@code /v1/config-seals}: seals a secret for one layer, or reseals one with the current key or for another layer. Nothing is stored. */
public final class ConfigSealResource implements Resource {
    /** JSON can spell each byte of the secret with six characters. */
    private static final int BODY_BYTES_MAX = 6 * SealedText.SECRET_BYTES_MAX + (4 << 10);

    private final ConfigService service;

    public ConfigSealResource(ConfigService service) {
        this.service = service;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.local("/v1/config-seals", RouteRights.some(AccessKind.CONFIG), AuditClass.SECRETS)
                .fencing(Route.Fencing.NEEDLESS)
                .post("seal a secret[ for <object>]", this::seal));
    }

    private Answer seal(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        ChangeContext context = ChangeRequests.readOnly(request, request.onlyTimeout());
        String sealed = ChangeProblems.orRefuse(request, service.seal(context, parse(request)));
        return Answer.json(
                200, new JsonWriter(256).object().name("sealed").text(sealed).end());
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
