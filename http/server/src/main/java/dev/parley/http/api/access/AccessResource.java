package dev.parley.http.api.access;

import dev.parley.http.api.answer.AccessAnswers;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.cluster.peer.PublishedSecret;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Conditions;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Permissions;
import dev.parley.store.access.Rights;
import dev.parley.store.access.Verb;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Family;
import dev.parley.store.view.Access.Mode;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code /v1/access}: how rights are enforced, who has which, and what would have been refused. */
public final class AccessResource implements Resource {
    /** Every user may see whether access control is enforced. */
    private static final RouteRights MODE_RIGHTS = RouteRights.of((request, none) ->
            request.changes() ? List.of(Need.of(Verb.MANAGE, AccessKind.ACCESS, "mode")) : List.of());

    static final RouteRights LIST_RIGHTS = RouteRights.of(
            (request, none) -> List.of(Need.of(RouteRights.adminVerb(request), AccessKind.ACCESS, KeyRange.ALL)));
    private static final RouteRights USER_RIGHTS = RouteRights.of((request, name) ->
            List.of(Need.of(RouteRights.adminVerb(request), AccessKind.ACCESS, UserFields.nameInPath(name))));
    static final RouteRights NAME_RIGHTS = RouteRights.of((request, name) ->
            List.of(Need.of(RouteRights.adminVerb(request), AccessKind.ACCESS, ResourceNames.ofPath(name))));

    private static final List<String> WRITE_PARAMETERS = List.of("timeout", AccessDoubt.ALLOW);

    private final AccessControl access;
    private final RemainingAccess remaining;

    public AccessResource(AccessControl access, RemainingAccess remaining) {
        this.remaining = remaining;
        this.access = access;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/access", MODE_RIGHTS, AuditClass.ACCESS)
                        .get("read the mode of access control", this::state)
                        .put("change the mode of access control", this::setMode),
                Route.replicated("/v1/access/check", RouteRights.ANY_USER, AuditClass.ACCESS)
                        .get("check a permission", this::check),
                Route.local("/v1/access/report", LIST_RIGHTS, AuditClass.ACCESS)
                        .get("read the report of refusals", this::report)
                        .delete("clear the report of refusals", this::forgetReport),
                Route.replicated("/v1/access/users", LIST_RIGHTS, AuditClass.ACCESS)
                        .get("list the users", ctx -> list(ApiRequest.of(ctx), Family.USER)),
                Route.replicated("/v1/access/roles", LIST_RIGHTS, AuditClass.ACCESS)
                        .get("list the roles", ctx -> list(ApiRequest.of(ctx), Family.ROLE)),
                Route.conditional("/v1/access/users/<name>", USER_RIGHTS, AuditClass.ACCESS)
                        .get("read the user <name>", ctx -> get(ctx, Family.USER))
                        .put("save the user <name>", this::putUser)
                        .delete(
                                "delete the user <name>",
                                ctx -> deleteUser(ApiRequest.of(ctx), UserFields.nameInPath(ctx.pathParam("name")))),
                Route.conditional("/v1/access/roles/<name>", NAME_RIGHTS, AuditClass.ACCESS)
                        .get("read the role <name>", ctx -> get(ctx, Family.ROLE))
                        .put("save the role <name>", this::putRole)
                        .delete(
                                "delete the role <name>",
                                ctx -> delete(
                                        ApiRequest.of(ctx),
                                        new AccessCommand.DeleteRole(ResourceNames.ofPath(ctx.pathParam("name"))))));
    }

    static Answer delete(ApiRequest request, AccessCommand command) {
        Duration timeout = request.onlyTimeout();
        return WriteHeaders.of(request)
                .write(request.replica(), Conditions.of(request).before(command), request, Bytes.EMPTY, timeout);
    }

    private Answer deleteUser(ApiRequest request, String name) {
        return deleteWithUsers(request, new AccessCommand.DeleteUser(name), Family.USER.keyOf(name), remaining);
    }

    /** Deletes a user, or an issuer with its people. A client that prefers a body learns what ended with them, and what did not. */
    static Answer deleteWithUsers(ApiRequest request, AccessCommand command, Key deleted, RemainingAccess remaining) {
        Caller caller = request.caller();
        Answer answer = WithdrawalAnswers.described(request, delete(request, command), (json, view, revision) -> {
            Optional<DeletionConsequences> deletion = DeletionConsequences.of(caller, view, deleted, revision);
            WithdrawalAnswers.writeSentences(
                    json,
                    "consequences",
                    deletion.map(DeletionConsequences::sentences).orElse(List.of()));
            deletion.ifPresent(known -> WithdrawalAnswers.writeWarnings(
                    json, remaining.afterDeleting(caller, view, revision, known.users())));
        });
        // As for every response with a body about one user or issuer.
        return answer.status() == 200
                ? answer.etag(
                        answer.header(Answer.REVISION).flatMap(Numbers::parse).orElseThrow())
                : answer;
    }

    private static Optional<AccessDoubt> allowed(ApiRequest request) {
        return request.params(WRITE_PARAMETERS).text(AccessDoubt.ALLOW).map(text -> AccessDoubt.parse(text)
                .orElseThrow(
                        () -> Problem.parameter(AccessDoubt.ALLOW, "allow must be loose-claims or temporary-roles.")));
    }

    /** Saves a user, a role, an issuer or the mode. */
    static Answer write(ApiRequest request, Function<JsonObject, AccessCommand> read) {
        Duration timeout = request.params(WRITE_PARAMETERS).timeout();
        Optional<AccessDoubt> allowed = allowed(request);
        Conditions conditions = Conditions.of(request);
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        AccessCommand command = JsonObject.read(request, content, read);
        if (AccessChangeCheck.concerns(command)) {
            try (OpenRead state = new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica())) {
                // A repeated request gets its first answer, whatever has changed since.
                if (!companions.isAnswered(request.caller(), state.view())) {
                    new AccessChangeCheck(state.view(), state.revision(), request.caller()).require(command, allowed);
                }
            }
        }
        Bytes fingerprinted = companions
                .idempotencyKey()
                .flatMap(key -> withoutPassword(request, content, command, key))
                .orElse(content);
        return companions.write(request.replica(), conditions.before(command), request, fingerprinted, timeout);
    }

    /**
     * What identifies a body with a password when the request is repeated. The fingerprint of a request is a fast hash that is stored in the
     * log and in backups, where it would let a reader test guesses without the cost of bcrypt.
     */
    private static Optional<Bytes> withoutPassword(
            ApiRequest request, Bytes content, AccessCommand command, String idempotencyKey) {
        String otherFields =
                switch (command) {
                    case AccessCommand.PutUser user -> user.roles().toString();
                    case AccessCommand.PutBoundUser user -> user.roles() + "\n" + user.binding();
                    default -> "";
                };
        return JsonObject.read(request, content, body -> body.text("password"))
                .map(password -> Passwords.repeatableHash(password, request.path() + "\n" + idempotencyKey))
                .map(hash -> Bytes.utf8(otherFields + "\n" + hash));
    }

    // -- the mode ---------------------------------------------------------------------------------------------------

    private Answer state(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        try (OpenRead read = ReadLevel.of(request.params(ReadLevel.NEWEST)).open(request.replica())) {
            JsonWriter json = new JsonWriter(128);
            Mode mode = Access.state(read.view()).mode();
            String user = request.caller().user();
            json.object().name("mode").text(text(mode)).name("user").text(user);
            Rights rights = Access.rights(read.view(), user, read.revision());
            if (mode == Mode.ENFORCE && !rights.isUnlimited()) {
                writeRoles(json, read, user);
                json.name("permissions").array();
                rights.permissions().stream()
                        .map(Permission::toString)
                        .distinct()
                        .forEach(json::text);
                json.endArray();
            }
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private static void writeRoles(JsonWriter json, OpenRead read, String user) {
        json.name("roles").array();
        Access.user(read.view(), user, read.revision())
                .map(Access.User::roles)
                .orElse(List.of())
                .forEach(json::text);
        json.endArray();
    }

    private static String text(Mode mode) {
        return mode.name().toLowerCase(Locale.ROOT);
    }

    private Answer setMode(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.onlyTimeout(); // no mode is a doubtful change that could be allowed
        return write(request, body -> {
            String wanted = body.only(List.of("mode", "force")).requiredText("mode");
            Mode mode = Stream.of(Mode.values())
                    .filter(known -> text(known).equals(wanted))
                    .findFirst()
                    .orElseThrow(() -> Problem.field("/mode", "mode must be off, observe or enforce."));
            request.trail().describe("set the mode of access control to " + wanted);
            if (mode == Mode.ENFORCE && !access.enforces() && access.acceptsPublishedSecret()) {
                throw Problem.of(ProblemType.ACCESS_REFUSED, PublishedSecret.OBJECTION_TO_ENFORCING);
            }
            if (!body.flag("force") && mode == Mode.ENFORCE) {
                requireOwners(request);
            }
            if (mode != Mode.ENFORCE) {
                access.lockout().objection().ifPresent(objection -> {
                    throw Problem.of(ProblemType.ACCESS_REFUSED, objection);
                });
            }
            return new AccessCommand.SetMode(mode.ordinal());
        });
    }

    private static void requireOwners(ApiRequest request) {
        try (OpenRead read = ReadLevel.of(request.params(List.of("timeout"))).open(request.replica())) {
            Ownerless.objectionToEnforcing(read.view(), "add --force, or \"force\":true to the request")
                    .ifPresent(objection -> {
                        throw Problem.of(ProblemType.ACCESS_REFUSED, objection);
                    });
        }
    }

    private Answer report(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        JsonWriter json = new JsonWriter(1 << 10);
        json.object().name("refusals").array();
        for (ObservedRefusals.Refusal refusal : access.observed()) {
            json.object().name("user").text(refusal.user());
            json.name("missing").text(refusal.missing()).name("times").number(refusal.times());
            json.end();
        }
        json.endArray().name("without_user").array();
        request.replica().view().ifPresent(newest -> {
            try (StateView view = newest) {
                for (Ownerless item : Ownerless.in(view)) {
                    json.object().name("kind").text(item.kind().text());
                    json.name("name").text(item.name()).end();
                }
            }
        });
        return Answer.json(200, json.endArray().end());
    }

    private Answer forgetReport(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        access.forgetObserved();
        return Answer.of(204);
    }

    // -- who may what -----------------------------------------------------------------------------------------------

    private Answer check(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        List<String> known = new ArrayList<>(ReadLevel.NEWEST);
        known.addAll(List.of("user", "permission"));
        var params = request.params(known);
        String user = params.text("user").orElse(request.caller().user());
        Permission wanted = params.text("permission")
                .flatMap(PermissionText::parse)
                .orElseThrow(() -> Problem.parameter(
                        "permission", "permission must be a verb, a kind and a name, as in: write key orders/7"));
        if (!user.equals(request.caller().user())) {
            request.caller().require(Need.of(Verb.READ, AccessKind.ACCESS, user.isEmpty() ? "-" : user));
        }
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            Rights rights = Access.rights(read.view(), user, read.revision());
            Optional<Permission> missing = rights.missing(wanted);
            JsonWriter json = new JsonWriter(256);
            json.object().name("allowed").bool(missing.isEmpty());
            missing.ifPresent(part -> json.name("missing").text(part.toString()));
            writeRoles(json, read, user);
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private Answer list(ApiRequest request, Family family) {
        try (OpenRead read = ReadLevel.of(request.params(ReadLevel.NEWEST)).open(request.replica())) {
            JsonWriter json = new JsonWriter(1 << 10);
            json.object().name(family.text() + "s").array();
            Access.all(read.view(), family, read.revision()).stream()
                    .filter(entry -> request.caller().sees(AccessKind.ACCESS, entry.name()))
                    .forEach(entry -> AccessAnswers.write(json, entry));
            json.endArray().name("revision").number(read.revision());
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private Answer get(Context ctx, Family family) {
        ApiRequest request = ApiRequest.of(ctx);
        String sent = ctx.pathParam("name");
        String name = family == Family.USER ? UserFields.nameInPath(sent) : ResourceNames.ofPath(sent);
        try (OpenRead read = ReadLevel.of(request.params(ReadLevel.NEWEST)).open(request.replica())) {
            Access.Entry entry = Access.find(read.view(), family, name, read.revision())
                    .orElseThrow(() -> read.mark(AccessAnswers.unknown(family.text(), name)));
            JsonWriter json = new JsonWriter(256);
            AccessAnswers.write(json, entry);
            return read.mark(Answer.json(200, json).etag(entry.revision()));
        }
    }

    private Answer putUser(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String name = UserFields.nameInPath(ctx.pathParam("name"));
        Answer stored = write(request, body -> {
            body.only(List.of("roles", "password", "issuer", "claims"));
            List<String> roles = UserFields.roles(body);
            String hash = body.text("password")
                    .map(password -> access.hash(name, password))
                    .orElse(AccessCommand.PutUser.SAME_PASSWORD);
            return UserFields.binding(body)
                    .<AccessCommand>map(binding -> new AccessCommand.PutBoundUser(name, roles, hash, binding))
                    .orElseGet(() -> new AccessCommand.PutUser(name, roles, hash));
        });
        List<String> warnings =
                new ArrayList<>(allowed(request).isPresent() ? List.of() : UserWarnings.of(name, request.replica()));
        WithdrawalAnswers.afterWrite(request, view -> remaining.afterChange(request.caller(), view, stored.tag(), name))
                .ifPresent(warnings::addAll);
        return withWarnings(stored, warnings);
    }

    private Answer putRole(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String name = ResourceNames.ofPath(ctx.pathParam("name"));
        List<Permission> permissions = new ArrayList<>();
        Answer stored = write(request, body -> {
            List<String> texts =
                    body.only(List.of("permissions")).texts("permissions", Limits.PERMISSIONS_PER_ROLE_MAX);
            for (int i = 0; i < texts.size(); i++) {
                String pointer = "/permissions/" + i;
                permissions.add(
                        PermissionText.parse(texts.get(i))
                                .orElseThrow(
                                        () -> Problem.field(
                                                pointer,
                                                "A permission is a verb (read, write or manage), a kind and a name, as"
                                                        + " in: write key orders/*. The kind secret only takes the verb read,"
                                                        + " and schema and incident only take write."
                                                        + " The kinds config, secret and incident can name one environment, as in: write config@staging *")));
            }
            return new AccessCommand.PutRole(name, new Permissions(permissions));
        });
        return withWarnings(stored, RoleWarnings.of(permissions, request.caller(), request.replica()));
    }

    private static Answer withWarnings(Answer stored, List<String> warnings) {
        if (warnings.isEmpty()) {
            return stored;
        }
        JsonWriter json = new JsonWriter(256).object().name("revision").number(stored.tag());
        WithdrawalAnswers.writeWarnings(json, warnings);
        return stored.body(Answer.JSON, json.end().toBytes());
    }
}
