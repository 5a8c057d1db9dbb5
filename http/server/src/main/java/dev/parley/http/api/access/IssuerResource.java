package dev.parley.http.api.access;

import dev.parley.coordination.secret.SealedText;
import dev.parley.http.api.answer.AccessAnswers;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.secret.CredentialSealer;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.ResourceNames;
import dev.parley.http.oidc.ProviderFailure;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.view.Access;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code /v1/access/issuers}: the OpenID Connect providers whose tokens the cluster trusts. */
public final class IssuerResource implements Resource {
    private final Issuers issuers;
    private final CredentialSealer sealer;
    private final RemainingAccess remaining;

    public IssuerResource(Issuers issuers, CredentialSealer sealer, RemainingAccess remaining) {
        this.remaining = remaining;
        this.issuers = issuers;
        this.sealer = sealer;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/access/issuers", AccessResource.LIST_RIGHTS, AuditClass.ACCESS)
                        .get("list the issuers", this::list),
                Route.conditional("/v1/access/issuers/<name>", AccessResource.NAME_RIGHTS, AuditClass.ACCESS)
                        .get("read the issuer <name>", this::get)
                        .put("save the issuer <name>", this::put)
                        .delete(
                                "delete the issuer <name>",
                                ctx -> AccessResource.deleteWithUsers(
                                        ApiRequest.of(ctx),
                                        new IssuerCommand.DeleteIssuer(name(ctx)),
                                        Access.Family.ISSUER.keyOf(name(ctx)),
                                        remaining)));
    }

    private static String name(Context ctx) {
        return ResourceNames.ofPath(ctx.pathParam("name"));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        Map<String, String> failures = issuers.fetchFailures(name -> true);
        try (OpenRead read = level.open(request.replica())) {
            JsonWriter json = new JsonWriter(1 << 10).object().name("issuers").array();
            Access.issuers(read.view(), read.revision()).forEach(issuer -> write(json, issuer, failures));
            json.endArray().name("revision").number(read.revision());
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String name = name(ctx);
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        Map<String, String> failures = issuers.fetchFailures(name::equals);
        try (OpenRead read = level.open(request.replica())) {
            Access.Issuer issuer = Access.issuer(read.view(), name, read.revision())
                    .orElseThrow(() -> read.mark(AccessAnswers.unknown("issuer", name)));
            JsonWriter json = new JsonWriter(512);
            write(json, issuer, failures);
            return read.mark(Answer.json(200, json).etagForWrites(issuer.revision()));
        }
    }

    private static void write(JsonWriter json, Access.Issuer issuer, Map<String, String> failures) {
        AccessAnswers.writeFields(json.object(), issuer);
        Optional.ofNullable(failures.get(issuer.name()))
                .ifPresent(reason -> json.name("fetch_error").text(reason));
        json.end();
    }

    private Answer put(Context ctx) {
        String name = name(ctx);
        ApiRequest request = ApiRequest.of(ctx);
        Answer answer = AccessResource.write(
                request, body -> sealer.sealIfPossible(requireCallable(requirePlain(IssuerFields.read(name, body)))));
        if (answer.status() == 200) {
            issuers.refetch(name);
        }
        return answer;
    }

    /** The stored text would be taken for one that the node has sealed. */
    private static IssuerCommand.PutIssuer requirePlain(IssuerCommand.PutIssuer put) {
        if (SealedText.isSealed(put.settings().clientSecret())) {
            throw Problem.field("/client_secret", "client_secret must be the plain secret. The node seals it itself.");
        }
        return put;
    }

    private IssuerCommand.PutIssuer requireCallable(IssuerCommand.PutIssuer put) {
        try {
            if (put.keys().size() == 0 || put.settings().signsInPeople()) {
                issuers.provider().checkDestination(put.settings().url());
            }
            return put;
        } catch (ProviderFailure forbidden) {
            throw Problem.of(ProblemType.HOST_NOT_ALLOWED, "/url", forbidden.getMessage());
        }
    }
}
