package dev.parley.http.cli.access;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Permission;
import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A role that {@code parley service new} creates. Does no I/O.
 *
 * <p>Keys and configuration are separated by a slash, which no application has in its name. The names of locks, processes and the other
 * kinds are separated by a dash, so {@code orders-*} includes the names of an application {@code orders-api}. Such names belong to the
 * application with the longer name, and are cut out of the other one's role.
 */
public record ApplicationRole(String name, List<Permission> permissions) {
    public static final String PREFIX = "app-";

    // The libraries keep the last run of each job, and the instances of each service, below these prefixes.
    public static final String JOB_KEYS = "once-per/";
    public static final String SERVICE_KEYS = "services/";

    private static final List<AccessKind> KINDS_WITH_PATHS = List.of(AccessKind.KEY, AccessKind.CONFIG);
    private static final List<AccessKind> KINDS_WITH_NAMES = List.of(
            AccessKind.LOCK,
            AccessKind.PROCESS,
            AccessKind.LEDGER,
            AccessKind.CHANNEL,
            AccessKind.GROUP,
            AccessKind.CHAT);

    /** Reads and writes everything that is named after the application. */
    public static ApplicationRole writer(String application) {
        List<Permission> permissions = new ArrayList<>();
        for (AccessKind kind : Stream.concat(KINDS_WITH_PATHS.stream(), KINDS_WITH_NAMES.stream())
                .toList()) {
            for (Verb verb : List.of(Verb.READ, Verb.WRITE)) {
                permissions.add(new Permission(verb, kind, KeyRange.single(Key.of(application))));
                permissions.add(new Permission(verb, kind, prefix(application + "/")));
                if (KINDS_WITH_NAMES.contains(kind)) {
                    permissions.add(new Permission(verb, kind, prefix(application + "-")));
                }
            }
        }
        permissions.addAll(forLocks(prefix(RestartSemaphore.stem(application) + ".")));
        return new ApplicationRole(PREFIX + application, permissions);
    }

    /**
     * Reads the configuration and the secrets of one environment, and takes turns at restarting there. Each environment has a role of its
     * own, so that the token of one never gains the permissions of another. Spring Boot also asks for the profile {@code default},
     * whichever profiles are active.
     */
    public static ApplicationRole reader(String application, List<String> profiles) {
        List<String> readable =
                Stream.concat(profiles.stream(), Stream.of(LayerNames.DEFAULT)).toList();
        List<Permission> permissions = LayerNames.prefixes(List.of(application), readable).stream()
                .flatMap(layer -> Stream.of(AccessKind.CONFIG, AccessKind.SECRET)
                        .map(kind -> new Permission(Verb.READ, kind, prefix(layer))))
                .toList();
        List<Permission> turns = forLocks(KeyRange.single(Key.of(RestartSemaphore.name(application, profiles))));
        return new ApplicationRole(
                PREFIX + application + "." + String.join(".", profiles),
                Stream.concat(permissions.stream(), turns.stream()).toList());
    }

    /** This role with what the libraries need to run singletons and jobs under a name, to register under it, and to find any service. */
    public ApplicationRole coordinating(String subject) {
        List<Permission> added = new ArrayList<>();
        for (Verb verb : List.of(Verb.READ, Verb.WRITE)) {
            added.addAll(forNames(verb, AccessKind.LOCK, subject, "-", "/", ":"));
            added.addAll(forNames(verb, AccessKind.GROUP, subject, "-"));
            added.addAll(forNames(verb, AccessKind.KEY, JOB_KEYS + subject, "-", "/", ":"));
            added.add(new Permission(verb, AccessKind.KEY, prefix(subject + "/")));
        }
        added.add(new Permission(Verb.WRITE, AccessKind.KEY, prefix(SERVICE_KEYS + subject + "/")));
        added.add(new Permission(Verb.READ, AccessKind.KEY, prefix(SERVICE_KEYS)));
        return with(added.stream());
    }

    /** This role with the permission to change the application's own layers of these profiles. */
    public ApplicationRole writingLayers(String application, List<String> profiles) {
        return with(profiles.stream()
                .map(profile -> new Permission(
                        Verb.WRITE, AccessKind.CONFIG, prefix(LayerNames.prefix(application, profile)))));
    }

    private ApplicationRole with(Stream<Permission> added) {
        return new ApplicationRole(
                name, Stream.concat(permissions.stream(), added).distinct().toList());
    }

    /** The name itself, and the names that continue it with one of the separators. */
    private static List<Permission> forNames(Verb verb, AccessKind kind, String name, String... separators) {
        return Stream.concat(
                        Stream.of(KeyRange.single(Key.of(name))),
                        Stream.of(separators).map(separator -> prefix(name + separator)))
                .map(range -> new Permission(verb, kind, range))
                .toList();
    }

    /** This role without the semaphores through which the application's instances take turns at restarting. */
    public ApplicationRole withoutRestarts(String application) {
        return new ApplicationRole(
                name,
                permissions.stream()
                        .filter(permission -> !isForRestarts(permission, application))
                        .toList());
    }

    public static boolean isForRestarts(Permission permission, String application) {
        return permission.kind() == AccessKind.LOCK
                && !permission.range().isEmpty()
                && prefix(RestartSemaphore.stem(application) + ".").contains(permission.range());
    }

    private static List<Permission> forLocks(KeyRange names) {
        return List.of(
                new Permission(Verb.READ, AccessKind.LOCK, names), new Permission(Verb.WRITE, AccessKind.LOCK, names));
    }

    /** @param listing the response to {@code GET /v1/access/roles}; a problem lists none */
    public static List<ApplicationRole> allIn(JsonNode listing) {
        return listing.path("roles")
                .valueStream()
                .filter(role -> role.path("name").asString("").startsWith(PREFIX))
                .map(role -> new ApplicationRole(
                        role.path("name").asString(""),
                        role.path("permissions")
                                .valueStream()
                                .flatMap(text -> PermissionText.parse(text.asString("")).stream())
                                .toList()))
                .toList();
    }

    public String user() {
        return name.substring(PREFIX.length());
    }

    public List<String> permissionTexts() {
        return permissions.stream().map(Permission::toString).toList();
    }

    /** Empty if the role was not created by {@code parley service new}, or was changed beyond recognition. */
    public Optional<String> application() {
        boolean writesOwnKeys = permissions.contains(new Permission(Verb.WRITE, AccessKind.KEY, prefix(user() + "/")));
        // The user of one environment can have keys under its own name too, but no configuration.
        if (writesOwnKeys && permissions.contains(new Permission(Verb.READ, AccessKind.CONFIG, prefix(user() + "/")))) {
            return Optional.of(user());
        }
        for (int dot = user().indexOf('.'); dot > 0; dot = user().indexOf('.', dot + 1)) {
            String application = user().substring(0, dot);
            KeyRange base = prefix(LayerNames.prefix(application, LayerNames.BASE));
            if (permissions.contains(new Permission(Verb.READ, AccessKind.SECRET, base))) {
                return Optional.of(application);
            }
        }
        return writesOwnKeys ? Optional.of(user()) : Optional.empty();
    }

    /** Whether the other role is of an application whose names this role covers only because they begin like its own. */
    public boolean reaches(ApplicationRole other) {
        return !without(other).equals(this);
    }

    /** This role without the names of the other role's application, if that is named like this one with a dash and more. */
    public ApplicationRole without(ApplicationRole other) {
        Optional<String> neighbour = other.application().filter(longer -> application()
                .filter(own -> longer.startsWith(own + "-"))
                .isPresent());
        if (neighbour.isEmpty()) {
            return this;
        }
        String own = application().orElseThrow();
        ApplicationRole rest = this;
        for (String folder : List.of("", JOB_KEYS)) {
            String theirs = folder + neighbour.get();
            // One range has the name itself and all that continue it with a dash, a dot or a slash.
            rest = rest.cut(
                    folder + own,
                    new KeyRange(Bytes.utf8(theirs), prefix(theirs + "/").end()),
                    permission -> true);
            // Only some kinds have names with a colon, and only a role that coordinates has those.
            KeyRange colon = prefix(theirs + ":");
            rest = rest.cut(
                    folder + own,
                    colon,
                    permission ->
                            other.permissions.contains(new Permission(permission.verb(), permission.kind(), colon)));
        }
        return rest;
    }

    private ApplicationRole cut(String own, KeyRange theirs, Predicate<Permission> isAffected) {
        Bytes start = theirs.start();
        Bytes end = theirs.end().orElseThrow();
        KeyRange dashed = prefix(own + "-");
        List<Permission> kept = new ArrayList<>();
        for (Permission permission : permissions) {
            KeyRange range = permission.range();
            // Earlier cuts leave ranges. One name or a prefix other than the dash was granted on purpose, and stays.
            boolean isFromDash = range.equals(dashed)
                    || dashed.contains(range)
                            && range.onlyKey().isEmpty()
                            && !range.equals(KeyRange.prefix(range.start()));
            if (isFromDash && range.overlaps(theirs) && isAffected.test(permission)) {
                Stream.of(new KeyRange(range.start(), Optional.of(start)), new KeyRange(end, range.end()))
                        .filter(part -> !part.isEmpty())
                        .forEach(part -> kept.add(new Permission(permission.verb(), permission.kind(), part)));
            } else {
                kept.add(permission);
            }
        }
        return new ApplicationRole(name, kept);
    }

    private static KeyRange prefix(String text) {
        return KeyRange.prefix(Bytes.utf8(text));
    }
}
