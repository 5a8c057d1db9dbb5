package dev.parley.http.etcd;

import dev.parley.http.api.access.AccessControl;
import dev.parley.http.api.access.Ownerless;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.cluster.peer.PublishedSecret;
import dev.parley.http.audit.AuditText;
import dev.parley.http.etcd.EtcdFailure.Code;
import dev.parley.http.etcd.message.AuthStatusResponse;
import dev.parley.http.etcd.message.AuthUserAddRequest;
import dev.parley.http.etcd.message.AuthUserGetResponse;
import dev.parley.http.etcd.message.AuthUserListResponse;
import dev.parley.http.etcd.message.AuthUserPasswordRequest;
import dev.parley.http.etcd.message.AuthUserRevokeRequest;
import dev.parley.http.etcd.message.AuthUserRoleRequest;
import dev.parley.http.etcd.message.AuthenticateRequest;
import dev.parley.http.etcd.message.AuthenticateResponse;
import dev.parley.http.etcd.message.Empty;
import dev.parley.http.etcd.message.HeaderResponse;
import dev.parley.store.access.Need;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Limits;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Family;
import dev.parley.store.view.Access.Mode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The service {@code Auth}: the same users, roles and rights as those of {@code /v1/access}. What is about roles has a class of its own.
 */
final class AuthCalls {
    /** With more than 2^14 rounds, a password would take longer than a second to check. */
    private static final Pattern BCRYPT = Pattern.compile("\\$2[aby]\\$(0[4-9]|1[0-4])\\$[./A-Za-z0-9]{53}");

    private final StateAccess store;
    private final Headers headers;
    private final AccessControl access;
    private final AuthEntries entries;

    AuthCalls(StateAccess store, Headers headers, AccessControl access) {
        this.store = store;
        this.headers = headers;
        this.access = access;
        this.entries = new AuthEntries(store, headers);
    }

    List<EtcdCall> all() {
        Empty nothing = Empty.getDefaultInstance();
        AuthUserPasswordRequest named = AuthUserPasswordRequest.getDefaultInstance();
        CallNeeds<Empty> toSetMode = AuthEntries.toManage(request -> "mode");
        List<EtcdCall> all = new ArrayList<>(new RoleCalls(store, entries).all());
        all.addAll(List.of(
                AuthEntries.call(
                        "status",
                        "AuthStatus",
                        "read the mode of access control",
                        nothing,
                        CallNeeds.open(),
                        this::status),
                AuthEntries.call(
                        "enable",
                        "AuthEnable",
                        "set the mode of access control to enforce",
                        nothing,
                        toSetMode,
                        this::enable),
                AuthEntries.call(
                        "disable",
                        "AuthDisable",
                        "set the mode of access control to off",
                        nothing,
                        toSetMode,
                        this::disable),
                AuthEntries.call(
                        "authenticate",
                        "Authenticate",
                        "sign in with a password",
                        AuthenticateRequest.getDefaultInstance(),
                        CallNeeds.login(),
                        this::authenticate),
                AuthEntries.call(
                        "user/add",
                        "UserAdd",
                        "create the user[ <object>]",
                        AuthUserAddRequest.getDefaultInstance(),
                        AuthEntries.toManage(AuthUserAddRequest::getName),
                        this::addUser),
                AuthEntries.call(
                        "user/get",
                        "UserGet",
                        "read a user",
                        named,
                        CallNeeds.toReadAs(AuthCalls::toSeeUser),
                        this::user),
                AuthEntries.call(
                        "user/list",
                        "UserList",
                        "list the users",
                        nothing,
                        CallNeeds.toRead(AuthEntries.READ_ALL),
                        this::users),
                AuthEntries.call(
                        "user/delete",
                        "UserDelete",
                        "delete the user[ <object>]",
                        named,
                        AuthEntries.toManage(AuthUserPasswordRequest::getName),
                        this::deleteUser),
                AuthEntries.call(
                        "user/changepw",
                        "UserChangePassword",
                        "change the password[ of <object>]",
                        named,
                        AuthEntries.toManage(AuthUserPasswordRequest::getName),
                        this::changePassword),
                AuthEntries.call(
                        "user/grant",
                        "UserGrantRole",
                        "grant a role[ to <object>]",
                        AuthUserRoleRequest.getDefaultInstance(),
                        AuthEntries.toManage(AuthUserRoleRequest::getUser),
                        this::grant),
                AuthEntries.call(
                        "user/revoke",
                        "UserRevokeRole",
                        "revoke a role[ from <object>]",
                        AuthUserRevokeRequest.getDefaultInstance(),
                        AuthEntries.toManage(AuthUserRevokeRequest::getName),
                        this::revoke)));
        return all;
    }

    // -- whether rights are enforced --------------------------------------------------------------------------------

    private AuthStatusResponse status(Empty request, CallScope scope) {
        try (StateView view = store.open(true, scope)) {
            Access.State state = Access.state(view);
            return AuthStatusResponse.newBuilder()
                    .setHeader(headers.at(view.position().revision()))
                    .setEnabled(state.mode() == Mode.ENFORCE)
                    .setAuthRevision(state.since())
                    .build();
        }
    }

    private HeaderResponse enable(Empty request, CallScope scope) {
        try (StateView view = store.open(false, scope)) {
            Access.User root = Access.user(view, Access.ROOT, view.position().revision())
                    .orElseThrow(() -> AuthEntries.refused("root user does not exist"));
            if (!root.roles().contains(Access.ROOT)) {
                throw AuthEntries.refused("root user does not have root role");
            }
            if (!access.enforces() && access.acceptsPublishedSecret()) {
                throw EtcdFailure.of(Code.FAILED_PRECONDITION, PublishedSecret.OBJECTION_TO_ENFORCING);
            }
            Ownerless.objectionToEnforcing(view, "run parley access enforce --force")
                    .ifPresent(objection -> {
                        throw EtcdFailure.of(Code.FAILED_PRECONDITION, objection);
                    });
        }
        return entries.submit(new AccessCommand.SetMode(Mode.ENFORCE.ordinal()), scope);
    }

    private HeaderResponse disable(Empty request, CallScope scope) {
        access.lockout().objection().ifPresent(objection -> {
            throw EtcdFailure.of(Code.FAILED_PRECONDITION, objection);
        });
        return entries.submit(new AccessCommand.SetMode(Mode.OFF.ordinal()), scope);
    }

    private AuthenticateResponse authenticate(AuthenticateRequest request, CallScope scope) {
        try (StateView view = store.open(true, scope)) {
            if (Access.state(view).mode() != Mode.ENFORCE) {
                throw AuthEntries.refused("authentication is not enabled");
            }
            String token = access.logIn(scope.caller(), request.getName(), request.getPassword())
                    .orElseThrow(() -> EtcdFailure.invalid("authentication failed, invalid user ID or password"));
            return AuthenticateResponse.newBuilder()
                    .setHeader(headers.at(view.position().revision()))
                    .setToken(token)
                    .build();
        }
    }

    // -- users ------------------------------------------------------------------------------------------------------

    private Access.User user(String name, CallScope scope) {
        try (StateView view = store.open(false, scope)) {
            return Access.user(view, name, view.position().revision())
                    .orElseThrow(() -> AuthEntries.refused("user name not found"));
        }
    }

    private HeaderResponse addUser(AuthUserAddRequest request, CallScope scope) {
        AuthEntries.requireUserName(request.getName());
        try (StateView view = store.open(false, scope)) {
            if (Access.user(view, request.getName(), view.position().revision()).isPresent()) {
                throw AuthEntries.refused("user name already exists");
            }
        }
        boolean without = request.getOptions().getNoPassword()
                || request.getPassword().isEmpty()
                        && request.getHashedPassword().isEmpty();
        String hash = without ? "" : hash(request.getName(), request.getPassword(), request.getHashedPassword());
        return entries.submit(new AccessCommand.PutUser(request.getName(), List.of(), hash), scope);
    }

    /** @param hashed by bcrypt and in base64, as newer clients send it */
    private String hash(String user, String password, String hashed) {
        if (hashed.isEmpty()) {
            return access.hash(user, password);
        }
        return decoded(hashed)
                .filter(hash -> BCRYPT.matcher(hash).matches())
                .orElseThrow(() -> EtcdFailure.of(
                        Code.INVALID_ARGUMENT,
                        "hashedPassword must be a base64-encoded bcrypt hash with a cost from 4 to 14"));
    }

    private static Optional<String> decoded(String base64) {
        try {
            return Optional.of(new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Everybody may look at themselves. */
    private static List<Need> toSeeUser(Caller caller, AuthUserPasswordRequest request) {
        return caller.user().equals(request.getName()) ? List.of() : List.of(AuthEntries.READ_ALL);
    }

    private AuthUserGetResponse user(AuthUserPasswordRequest request, CallScope scope) {
        Access.User user = user(request.getName(), scope);
        return AuthUserGetResponse.newBuilder()
                .setHeader(entries.header(scope))
                .addAllRoles(user.roles())
                .build();
    }

    private AuthUserListResponse users(Empty request, CallScope scope) {
        return AuthUserListResponse.newBuilder()
                .setHeader(entries.header(scope))
                .addAllUsers(entries.names(Family.USER, scope))
                .build();
    }

    private HeaderResponse deleteUser(AuthUserPasswordRequest request, CallScope scope) {
        AuthEntries.requireUserName(request.getName());
        return entries.submit(new AccessCommand.DeleteUser(request.getName()), scope);
    }

    private HeaderResponse changePassword(AuthUserPasswordRequest request, CallScope scope) {
        Access.User user = user(request.getName(), scope);
        String hash = hash(user.name(), request.getPassword(), request.getHashedPassword());
        return entries.submit(
                AuthEntries.unchanged(user, new AccessCommand.PutUser(user.name(), user.roles(), hash)), scope);
    }

    private HeaderResponse grant(AuthUserRoleRequest request, CallScope scope) {
        scope.caller()
                .trail()
                .describe("grant the role " + AuditText.name(request.getRole()) + " to " + request.getUser());
        Access.User user = user(request.getUser(), scope);
        List<String> roles = new ArrayList<>(user.roles());
        if (!Bounds.isName(request.getRole())) {
            throw AuthEntries.refused("role name not found");
        }
        if (!roles.contains(request.getRole())) {
            if (roles.size() == Limits.LABELS_MAX) {
                throw AuthEntries.refused("a user can have at most " + Limits.LABELS_MAX + " roles");
            }
            roles.add(request.getRole());
        }
        return entries.submit(AuthEntries.with(user, roles), scope);
    }

    private HeaderResponse revoke(AuthUserRevokeRequest request, CallScope scope) {
        scope.caller()
                .trail()
                .describe("revoke the role " + AuditText.name(request.getRole()) + " from " + request.getName());
        Access.User user = user(request.getName(), scope);
        List<String> roles = new ArrayList<>(user.roles());
        if (!roles.remove(request.getRole())) {
            throw AuthEntries.refused("role is not granted to the user");
        }
        return entries.submit(AuthEntries.with(user, roles), scope);
    }
}
