package dev.parley.http.api.access;

import dev.parley.http.api.answer.AccessAnswers;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.ResourceNames;
import dev.parley.http.message.Times;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.UserName;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Family;
import dev.parley.store.view.ClusterState;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** {@code /v1/access/tokens}: the secrets by which users prove who they are. Each is told once, to whoever asked for it. */
public final class TokenResource implements Resource {
    private static final Duration TTL_MAX = Duration.ofDays(10 * 365);

    private final String cluster;
    private final Environment environment;
    private final RemainingAccess remaining;

    public TokenResource(String cluster, Environment environment, RemainingAccess remaining) {
        this.remaining = remaining;
        this.cluster = cluster;
        this.environment = environment;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/access/tokens", RouteRights.ANY_USER, AuditClass.ACCESS)
                        .get("list the tokens", this::list)
                        .post("create a token", this::make)
                        .delete("revoke the tokens of a user", this::deleteAll),
                Route.replicated("/v1/access/tokens/<id>", RouteRights.ANY_USER, AuditClass.ACCESS)
                        .delete("revoke the token <id>[ of <object>]", this::delete));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Caller caller = request.caller();
        try (OpenRead read = ReadLevel.of(request.params(ReadLevel.NEWEST)).open(request.replica())) {
            JsonWriter json = new JsonWriter(1 << 10);
            json.object().name("tokens").array();
            for (Access.Entry entry : Access.all(read.view(), Family.TOKEN, read.revision())) {
                String user = ((Access.Token) entry).user();
                if (user.equals(caller.user()) || caller.sees(AccessKind.ACCESS, user)) {
                    AccessAnswers.write(json, entry);
                }
            }
            json.endArray().name("revision").number(read.revision());
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private Answer make(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Duration timeout = request.onlyTimeout();
        if (request.hasHeader("Idempotency-Key")) {
            throw Problem.header(
                    "Idempotency-Key",
                    "Creating a token does not support Idempotency-Key, because the token is returned only"
                            + " once. Remove the header.");
        }
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        TokenSecret secret = TokenSecret.make(environment.secrets());
        AccessCommand.PutToken command = JsonObject.read(request, content, body -> {
            body.only(List.of("user", "ttl"));
            String user = body.text("user").orElse(request.caller().user());
            UserFields.requireName("/user", user);
            return new AccessCommand.PutToken(
                    secret.id(),
                    user,
                    secret.hash(cluster),
                    end(request.caller(), user, body.duration("ttl", Duration.ofSeconds(1), TTL_MAX)),
                    passwordId(request, user));
        });
        request.trail().describe("create a token for " + command.user());
        Result result =
                request.replica().submit(WriteHeaders.of(request).submission(command, request, content), timeout);
        if (result instanceof Result.Decided(Outcome.LimitReached full, long revision)) {
            throw limitReached(full, revision, command.user());
        }
        if (!(result instanceof Result.Decided(Outcome.AccessStored stored, long revision))) {
            return Outcomes.answer(result, Outcomes.Asked.of(command));
        }
        request.trail().describe("create the token " + secret.id() + " for " + command.user());
        JsonWriter json = new JsonWriter(256);
        json.object().name("id").text(secret.id()).name("user").text(command.user());
        json.name("token").text(secret.text()).name("expires_at");
        AccessAnswers.writeEnd(json, command.expiresAtMillis());
        json.name("revision").number(revision).end();
        return Answer.json(201, json).revision(revision).header("Cache-Control", "no-store");
    }

    /**
     * Nobody proves longer who they are than by what they showed. For others, an administrator may make a token that lasts.
     *
     * @return when the token ends, Unix milliseconds; 0: never
     */
    private long end(Caller caller, String user, Optional<Duration> ttl) {
        long asked = ttl.map(time -> environment.epochMillis().getAsLong() + time.toMillis())
                .orElse(0L);
        long last = user.equals(caller.user()) ? caller.endsAtMillis() : 0;
        if (last != 0 && asked > last) {
            throw Problem.of(
                    ProblemType.FORBIDDEN,
                    "/ttl",
                    "Your current token expires at " + Times.format(last)
                            + ", and a new token for the same user cannot outlive it. Use a shorter ttl, or omit it.");
        }
        return asked == 0 ? last : asked;
    }

    /**
     * A token that users create for themselves ends with the password behind their own credential, so no chain of tokens outlives it. A token
     * for another user does not, because that user's service depends on it. Signing in must also work during an upgrade.
     */
    private static String passwordId(ApiRequest request, String user) {
        Caller caller = request.caller();
        if (!user.equals(caller.user()) || caller.passwordId().isEmpty()) {
            return "";
        }
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), request.onlyTimeout()).open(request.replica())) {
            return ClusterState.formatLevel(read.view()) >= EntryCodec.LEVEL_OF_SAFE_DEFAULTS
                    ? caller.passwordId()
                    : "";
        }
    }

    private Answer delete(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Duration timeout = request.onlyTimeout();
        var command = new AccessCommand.DeleteToken(ResourceNames.ofPath(ctx.pathParam("id")));
        return WithdrawalAnswers.described(
                request,
                WriteHeaders.of(request).write(request.replica(), command, request, Bytes.EMPTY, timeout),
                (json, view, revision) -> WithdrawalAnswers.writeWarnings(
                        json, remaining.afterRevokingToken(request.caller(), view, revision, command.id())));
    }

    private Answer deleteAll(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(List.of("user", "except", "timeout"));
        String user = params.text("user")
                .filter(UserName::isValid)
                .orElseThrow(() -> Problem.parameter("user", "user must name the user whose tokens to revoke."));
        Optional<String> except = params.text("except");
        if (except.isPresent() && !Bounds.isName(except.get())) {
            throw Problem.parameter("except", "except must be the id of a token.");
        }
        request.trail()
                .describe("revoke the tokens of " + user
                        + except.map(id -> " except " + id).orElse(""));
        var command = new AccessCommand.DeleteTokens(user, except.orElse(""));
        return WithdrawalAnswers.described(
                request,
                WriteHeaders.of(request).write(request.replica(), command, request, Bytes.EMPTY, params.timeout()),
                (json, view, revision) -> WithdrawalAnswers.writeWarnings(
                        json, remaining.afterRevokingTokens(request.caller(), view, revision, user)));
    }

    /** @param user whom the token is for */
    private static Problem limitReached(Outcome.LimitReached full, long revision, String user) {
        Problem problem = Outcomes.problem(full, revision, Outcomes.Asked.NOTHING);
        return problem.withDetail(problem.detail()
                + (full.isOwnShare()
                        ? " To revoke the tokens of " + user + ", run: parley token remove --user " + user
                                + " [--except <id>]."
                        : " An administrator can see who holds them with parley token list."));
    }
}
