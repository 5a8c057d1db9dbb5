package dev.parley.http.api.signin;

import dev.parley.http.api.access.AccessControl;
import dev.parley.http.api.access.SignInLimit;
import dev.parley.http.api.access.TokenSecret;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.cluster.peer.Signer;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.audit.Trail;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Times;
import dev.parley.store.access.UserBinding;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.Command.Precondition.Match;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.Access;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** {@code /v1/access/sessions}: finishes a sign-in. A session is an ordinary token, so revoking the token ends the session. */
public final class SessionResource implements Resource {
    private static final Duration SESSION = Duration.ofHours(8);
    private static final int BODY_BYTES_MAX = 16 << 10;

    private final String cluster;
    private final Replica replica;
    private final AccessControl access;
    private final Environment environment;
    private final Signer signer;
    private final CodeFlow flow;
    private final SignInLimit limit;

    private record Body(String attempt, String response) {}

    /** @param replica the node's own, because the caller has no permissions yet */
    public SessionResource(
            String cluster, Replica replica, AccessControl access, Environment environment, Signer signer) {
        this.cluster = cluster;
        this.replica = replica;
        this.access = access;
        this.environment = environment;
        this.signer = signer;
        this.flow = new CodeFlow(access.issuers());
        this.limit = new SignInLimit(environment.nanos());
    }

    @Override
    public List<Route> routes() {
        // A replicated route would tell anonymous callers the cluster's revision.
        return List.of(Route.local("/v1/access/sessions", RouteRights.PUBLIC, AuditClass.ACCESS)
                .post("sign in through an issuer", this::create));
    }

    private Answer create(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Duration timeout = request.onlyTimeout();
        if (request.hasHeader("Idempotency-Key")) {
            throw Problem.header(
                    "Idempotency-Key",
                    "Signing in does not support Idempotency-Key, because an authorization code works only"
                            + " once. Remove the header.");
        }
        Body body = JsonObject.read(
                request,
                request.body(BODY_BYTES_MAX),
                json -> new Body(
                        json.only(List.of("attempt", "response")).requiredText("attempt"),
                        json.requiredText("response")));
        SignInAttempt attempt = SignInAttempt.parse(body.attempt(), signer)
                .filter(parsed -> parsed.terms().expiresAtMillis()
                        > environment.epochMillis().getAsLong())
                .orElseThrow(() -> SignInRefusal.INVALID_ATTEMPT.because("The sign-in began more than "
                        + SignInAttempt.VALID_FOR.toMinutes() + " minutes ago, or in another cluster. Sign in again."));
        AuthorizationResponse response = AuthorizationResponse.parse(body.response());
        return limit.run(request.address(), () -> {
            Access.Issuer issuer = issuerOf(attempt, timeout);
            SignedInPerson person = flow.redeem(issuer, attempt, response);
            var secret = new TokenSecret(
                    attempt.tokenId(), TokenSecret.make(environment.secrets()).secret());
            return startSession(issuer, person, secret, request.caller().trail(), timeout);
        });
    }

    /**
     * A linearizable read can append a barrier to the log, which anonymous callers must not cause. The command is checked again
     * when it is applied.
     */
    private OpenRead staleRead(Duration timeout) {
        return new ReadLevel(true, 0, Optional.empty(), timeout).open(replica);
    }

    private Access.Issuer issuerOf(SignInAttempt attempt, Duration timeout) {
        SignInAttempt.Terms terms = attempt.terms();
        try (OpenRead read = staleRead(timeout)) {
            if (Access.token(read.view(), attempt.tokenId(), read.revision()).isPresent()) {
                throw SignInRefusal.INVALID_ATTEMPT.because("This sign-in has already been completed.");
            }
            return Access.issuer(read.view(), terms.issuer(), read.revision())
                    .filter(issuer -> issuer.settings().signsInPeople()
                            && issuer.settings().url().equals(terms.issuerUrl()))
                    .orElseThrow(() -> SignInRefusal.INVALID_ATTEMPT.because(
                            "The issuer " + terms.issuer() + " was changed or removed during the sign-in."));
        }
    }

    private Answer startSession(
            Access.Issuer issuer, SignedInPerson person, TokenSecret secret, Trail trail, Duration timeout) {
        Optional<Access.User> known = userOf(new UserBinding.Person(issuer.name(), person.subject()), timeout);
        String user = known.map(Access.User::name).orElse(person.name());
        trail.by(user);
        trail.describe("sign in through the issuer " + issuer.name());
        if (person.groups().isEmpty()) {
            String effect = known.filter(stored -> !stored.roles().isEmpty())
                    .map(stored -> removeRoles(stored, trail, timeout)
                            ? " Your other sessions have lost their roles."
                            : " Your other sessions may still have their roles.")
                    .orElse("");
            throw SignInRefusal.GROUPS_MISSING.because(
                    "The claim " + issuer.settings().groupsClaim() + " is missing " + person.searched()
                            + ". Either you are in no group, or the issuer is not set up to send groups." + effect);
        }
        List<String> groups = person.groups().get();
        List<String> roles = issuer.settings().rolesOf(groups);
        // Anybody can have an account with a public issuer, so strangers must not reach the log.
        if (roles.isEmpty() && known.isEmpty()) {
            throw SignInRefusal.NO_ROLE.because("The issuer " + issuer.name() + " maps none of the groups of " + user
                    + " to a role. The groups are " + SignInRefusal.quote(String.join(", ", groups)) + ".");
        }
        var command = new IssuerCommand.SignIn(
                issuer.name(),
                person.subject(),
                user,
                roles,
                secret.id(),
                secret.hash(cluster),
                environment.epochMillis().getAsLong() + SESSION.toMillis());
        Result result = submit(command, trail, timeout);
        return switch (result) {
            case Result.Decided(Outcome.AccessStored stored, long revision) -> {
                trail.reached(revision);
                yield created(command, secret, revision);
            }
            case Result.Decided(Outcome.AccessRefused(String reason), long revision) ->
                throw SignInRefusal.USER_CONFLICT.because(reason);
            default -> Outcomes.answer(result, Outcomes.Asked.of(command));
        };
    }

    /**
     * Keycloak omits the groups claim once a person has left the last group. The precondition protects a user that has been changed or
     * deleted since it was read. Returns whether the cluster confirmed the removal.
     */
    private boolean removeRoles(Access.User user, Trail trail, Duration timeout) {
        var unchanged = new Precondition(new Match.OneOf(List.of(user.revision())), new Match.Absent());
        var command = new Command.WhenMatches(unchanged, new AccessCommand.PutUser(user.name(), List.of(), ""));
        return submit(command, trail, timeout) instanceof Result.Decided decided
                && decided.outcome() instanceof Outcome.AccessStored;
    }

    private Result submit(Command command, Trail trail, Duration timeout) {
        Result result =
                replica.submit(Submission.of(command).by(Submission.OPERATOR).from(trail.origin()), timeout);
        access.refresh();
        return result;
    }

    /** A person keeps the name of the first sign-in. With a second name, an author could approve their own change. */
    private Optional<Access.User> userOf(UserBinding.Person binding, Duration timeout) {
        try (OpenRead read = staleRead(timeout)) {
            return Access.users(read.view(), read.revision()).stream()
                    .filter(user -> user.binding().equals(binding))
                    .findFirst();
        }
    }

    private static Answer created(IssuerCommand.SignIn command, TokenSecret secret, long revision) {
        JsonWriter json = new JsonWriter(512).object();
        json.name("id").text(secret.id()).name("user").text(command.user());
        json.name("roles").array();
        command.roles().forEach(json::text);
        json.endArray().name("token").text(secret.text());
        json.name("expires_at").text(Times.format(command.expiresAtMillis()));
        json.name("revision").number(revision);
        return Answer.json(201, json.end()).header("Cache-Control", "no-store");
    }
}
