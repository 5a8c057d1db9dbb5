package dev.parley.http.cli.app;

import dev.parley.http.cli.access.ApplicationRole;
import dev.parley.http.cli.access.RestartSemaphore;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Permission;
import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Verb;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides how users and roles change when an application is renamed or deleted. Does no I/O. Steps that have already been taken are left
 * out, so an interrupted command can be repeated.
 */
final class AppAccess {
    private final String application;
    private final Map<String, List<Permission>> roles = new TreeMap<>();
    private final Map<String, List<String>> users = new TreeMap<>();
    private final Map<String, ApplicationRole> ownRoles = new TreeMap<>();

    /** Takes the responses of {@code /v1/access/roles} and {@code /v1/access/users}. */
    AppAccess(String application, JsonNode roleList, JsonNode userList) {
        this.application = application;
        roleList.path("roles")
                .forEach(role -> roles.put(
                        role.path("name").asString(""),
                        role.path("permissions")
                                .valueStream()
                                .map(AppAccess::permission)
                                .toList()));
        userList.path("users")
                .forEach(user -> users.put(
                        user.path("name").asString(""),
                        user.path("roles").valueStream().map(JsonNode::asString).toList()));
        ApplicationRole.allIn(roleList).stream()
                .filter(role -> role.application().equals(Optional.of(application)))
                .forEach(role -> ownRoles.put(role.name(), role));
    }

    private static Permission permission(JsonNode text) {
        return PermissionText.parse(text.asString(""))
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.FAILED,
                        "this version of parley does not know the permission " + text + "; upgrade it"));
    }

    /** Gives everybody the same access to the new name as to the old one. Users keep their names, so their tokens stay valid. */
    List<AppStep> grants(String newName) {
        List<AppStep> steps = new ArrayList<>();
        roles.forEach((name, permissions) -> {
            boolean isOwn = ownRoles.containsKey(name);
            String target = isOwn ? successor(name, newName) : name;
            Set<Permission> wanted = new LinkedHashSet<>(roles.getOrDefault(target, List.of()));
            if (wanted.addAll(permissions.stream()
                    .flatMap(permission -> carriedOver(permission, newName, isOwn))
                    .toList())) {
                steps.add(putRole(
                        roles.containsKey(target)
                                ? "extend the role " + target + " to " + newName + "/"
                                : "create the role " + target,
                        target,
                        wanted));
            }
        });
        users.forEach((user, held) -> {
            List<String> added = held.stream()
                    .filter(ownRoles::containsKey)
                    .map(role -> successor(role, newName))
                    .filter(role -> !held.contains(role))
                    .toList();
            if (!added.isEmpty()) {
                steps.add(putUser(
                        "give the user " + user + " the role " + String.join(", ", added),
                        user,
                        Stream.concat(held.stream(), added.stream())));
            }
        });
        return steps;
    }

    /** Keys, locks and the like are not renamed, so the application keeps its permissions for them. */
    private Stream<Permission> carriedOver(Permission permission, String newName, boolean isOwnRole) {
        if (isForConfiguration(permission)) {
            return Stream.of(renamed(permission, application, newName));
        }
        if (ApplicationRole.isForRestarts(permission, application)) {
            return Stream.of(renamed(permission, RestartSemaphore.stem(application), RestartSemaphore.stem(newName)));
        }
        // The permission for its keys is what marks a role as an application's own.
        return isOwnRole
                        && permission.kind() == AccessKind.KEY
                        && range(application).contains(permission.range())
                ? Stream.of(permission, renamed(permission, application, newName))
                : Stream.of(permission);
    }

    private static Permission renamed(Permission permission, String oldName, String newName) {
        UnaryOperator<Bytes> rename = bound -> new BinaryWriter(bound.size() + newName.length())
                .raw(Bytes.utf8(newName).unsafeArray())
                .raw(Arrays.copyOfRange(bound.unsafeArray(), oldName.length(), bound.size()))
                .toBytes();
        KeyRange range = new KeyRange(
                rename.apply(permission.range().start()),
                permission.range().end().map(rename));
        return new Permission(permission.verb(), permission.kind(), range, permission.profile());
    }

    private String successor(String role, String newName) {
        String name = ApplicationRole.PREFIX + newName + profileSuffix(role);
        List<Permission> existing = roles.get(name);
        if (existing != null
                && !new ApplicationRole(name, existing).application().equals(Optional.of(newName))) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the role " + name + " already exists and does not belong to " + newName + "; choose another name");
        }
        return name;
    }

    /** The {@code .prod} of {@code app-orders.prod}. */
    private String profileSuffix(String role) {
        return role.substring(ApplicationRole.PREFIX.length() + application.length());
    }

    /** Refuses a new name that gives the application's own roles access to the data of all teams. */
    void requireNoSharedName(String newName) {
        ownRoles.forEach((name, role) -> SharedNames.requireNone(
                newName,
                successor(name, newName),
                role.permissions().stream()
                        .flatMap(permission -> carriedOver(permission, newName, true))
                        .filter(permission -> !role.permissions().contains(permission))
                        .toList()));
    }

    /** Warns of wildcards such as {@code shop-*} that match only one of the two names. */
    List<String> wildcardWarnings(String newName) {
        List<String> warnings = new ArrayList<>();
        roles.forEach((role, permissions) -> permissions.stream()
                .filter(permission -> permission.kind().namesConfigPaths()
                        && !isForConfiguration(permission)
                        && !range(newName).contains(permission.range()))
                .filter(permission -> permission.range().contains(range(application))
                        != permission.range().contains(range(newName)))
                .forEach(permission -> warnings.add("the permission \"" + permission + "\" of the role " + role
                        + " covers only one of " + application + " and " + newName + ", and is not changed")));
        return warnings;
    }

    /** Deletes the application's own roles, after taking them from their users. */
    List<AppStep> ownRoleRemovals(boolean deletesUsers) {
        List<AppStep> steps = new ArrayList<>();
        users.forEach((user, held) -> {
            List<String> lost = held.stream().filter(ownRoles::containsKey).toList();
            if (deletesUsers && lost.equals(held) && lost.stream().anyMatch(role -> wasCreatedWith(user, role))) {
                steps.add(AppStep.delete("delete the user " + user + " and revoke its tokens", userUrl(user)));
            } else if (!lost.isEmpty()) {
                steps.add(putUser(
                        "remove the role " + String.join(", ", lost) + " from the user " + user,
                        user,
                        held.stream().filter(role -> !lost.contains(role))));
            }
        });
        ownRoles.keySet().forEach(role -> steps.add(AppStep.delete("delete the role " + role, roleUrl(role))));
        return steps;
    }

    /** Tells an application's own user from a person with its role. After a rename, {@code orders.prod} has the role {@code app-shop.prod}. */
    private boolean wasCreatedWith(String user, String role) {
        return profileSuffix(role).isEmpty()
                ? roles.getOrDefault(role, List.of()).contains(new Permission(Verb.WRITE, AccessKind.KEY, range(user)))
                : user.endsWith(profileSuffix(role));
    }

    /** A permission that stayed would apply to any future application of the same name. */
    List<AppStep> revocations() {
        List<AppStep> steps = new ArrayList<>();
        roles.forEach((role, permissions) -> {
            List<Permission> kept = permissions.stream()
                    .filter(permission ->
                            !isForConfiguration(permission) && !ApplicationRole.isForRestarts(permission, application))
                    .toList();
            if (!ownRoles.containsKey(role) && kept.size() < permissions.size()) {
                steps.add(putRole("remove the permissions for " + application + "/ from the role " + role, role, kept));
            }
        });
        return steps;
    }

    private boolean isForConfiguration(Permission permission) {
        return permission.kind().namesConfigPaths()
                && !permission.range().isEmpty()
                && range(application).contains(permission.range());
    }

    private static KeyRange range(String name) {
        return KeyRange.prefix(Bytes.utf8(name + "/"));
    }

    private static AppStep putRole(String description, String role, Collection<Permission> permissions) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        permissions.stream().map(Permission::toString).forEach(body.putArray("permissions")::add);
        return AppStep.put(description, roleUrl(role), body);
    }

    private static AppStep putUser(String description, String user, Stream<String> roles) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        roles.forEach(body.putArray("roles")::add);
        return AppStep.put(description, userUrl(user), body);
    }

    private static String roleUrl(String role) {
        return "/v1/access/roles/" + Percent.encodeName(role);
    }

    private static String userUrl(String user) {
        return "/v1/access/users/" + Percent.encodeName(user);
    }
}
