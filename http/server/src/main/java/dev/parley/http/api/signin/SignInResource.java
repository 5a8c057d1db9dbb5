package dev.parley.http.api.signin;

import dev.parley.http.api.access.Issuers;
import dev.parley.http.api.cluster.peer.Signer;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.ResourceNames;
import dev.parley.http.oidc.Discovery;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Mode;
import io.javalin.http.Context;
import java.util.List;
import java.util.regex.Pattern;

/** {@code /v1/access/sign-in}: leads a browser to an issuer and back. These routes change nothing; {@link SessionResource} does. */
public final class SignInResource implements Resource {
    private static final String PATH = "/v1/access/sign-in";
    private static final int BODY_BYTES_MAX = 4 << 10;
    private static final Pattern CONSOLE_URL =
            Pattern.compile("(?i)https?://[\\w.:\\[\\]-]{1,260}(/[\\w.~%/-]{0,200})?");

    private final Issuers issuers;
    private final CodeFlow flow;
    private final Environment environment;
    private final Signer signer;

    public SignInResource(Issuers issuers, Environment environment, Signer signer) {
        this.issuers = issuers;
        this.flow = new CodeFlow(issuers);
        this.environment = environment;
        this.signer = signer;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.local(PATH, RouteRights.PUBLIC, AuditClass.NONE).get("list the ways to sign in", this::list),
                Route.local(PATH + "/<name>", RouteRights.PUBLIC, AuditClass.NONE)
                        .post("start a sign-in through the issuer <name>", this::begin),
                Route.local(PATH + "/<name>/callback", RouteRights.PUBLIC, AuditClass.NONE)
                        .get("return from the issuer <name>", SignInResource::callback));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        JsonWriter json = new JsonWriter(256).object().name("issuers").array();
        for (Access.Issuer issuer : issuers.all()) {
            if (issuer.settings().signsInPeople()) {
                json.object().name("name").text(issuer.name());
                if (!issuer.settings().consoleUrl().isEmpty()) {
                    json.name("console_url").text(issuer.settings().consoleUrl());
                }
                json.end();
            }
        }
        json.endArray();
        // Otherwise the console could only find out from a 401, which the audit log records as a refusal.
        request.replica().view().ifPresent(newest -> {
            try (StateView view = newest) {
                json.name("required").bool(Access.state(view).mode() == Mode.ENFORCE);
            }
        });
        return Answer.json(200, json.end());
    }

    private Answer begin(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        String name = ResourceNames.ofPath(ctx.pathParam("name"));
        Access.Issuer issuer = issuers.find(name)
                .filter(found -> found.settings().signsInPeople())
                .orElseThrow(() -> Problem.of(
                        ProblemType.NO_SUCH_ISSUER, "There is no issuer " + name + " that maps groups to roles."));
        SignInAttempt.Terms terms = JsonObject.read(request, request.body(BODY_BYTES_MAX), body -> {
            body.only(List.of("console_url", "terminal"));
            return new SignInAttempt.Terms(
                    name,
                    issuer.settings().url(),
                    redirectUri(issuer, body.requiredText("console_url")),
                    body.flag("terminal"),
                    environment.epochMillis().getAsLong() + SignInAttempt.VALID_FOR.toMillis());
        });
        SignInAttempt attempt = SignInAttempt.begin(terms, environment.secrets(), signer);
        JsonWriter json = new JsonWriter(1 << 10).object();
        json.name("url").text(flow.authorizationUrl(issuer, attempt));
        json.name("attempt").text(attempt.text());
        return Answer.json(200, json.end()).header("Cache-Control", "no-store");
    }

    /**
     * Only the client knows the scheme, host and path under which a proxy offers the cluster. The issuer compares the result with the
     * registered redirect URIs. A stored console URL also protects a cluster whose registration has a careless wildcard.
     */
    private static String redirectUri(Access.Issuer issuer, String consoleUrl) {
        if (!CONSOLE_URL.matcher(consoleUrl).matches()) {
            throw Problem.field(
                    "/console_url", "console_url must be the cluster's address, such as https://parley.example.");
        }
        if (!Discovery.isSecure(consoleUrl)) { // RFC 9700, section 2.6
            throw Problem.field("/console_url", "Single sign-on needs an https address, except on localhost.");
        }
        String stored = issuer.settings().consoleUrl();
        if (!stored.isEmpty() && !root(stored).equalsIgnoreCase(root(consoleUrl))) {
            throw Problem.field(
                    "/console_url", "To sign in with " + issuer.name() + ", open the console at " + stored + ".");
        }
        return root(consoleUrl) + PATH + "/" + issuer.name() + "/callback";
    }

    /** Accepts an address that was copied from the browser, and omits the default port as a browser does. */
    private static String root(String consoleUrl) {
        return consoleUrl.replaceFirst("((?<!/)/console)?/*$", "").replaceFirst("^(https://[^/]+):443\\b", "$1");
    }

    /** The location is relative, so it holds behind a proxy and cannot lead to another site. Browsers never send the fragment. */
    private static Answer callback(Context ctx) {
        var response = new AuthorizationResponse(
                ResourceNames.ofPath(ctx.pathParam("name")),
                ApiRequest.of(ctx).someParams(AuthorizationResponse.PARAMETERS));
        return Answer.of(302)
                .header("Location", "../../../../console/signin#" + response.text())
                .header("Cache-Control", "no-store")
                .header("Referrer-Policy", "no-referrer");
    }
}
