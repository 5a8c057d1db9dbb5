package dev.parley.http.cli.app;

import dev.parley.http.cli.access.ApplicationRole;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the users of other environments that could take a role's singletons, jobs and addresses, which belong to no environment. Does no
 * I/O.
 *
 * <p>Only {@code --coordinate} grants the keys of jobs, and those mirror the names of the locks. They therefore show what a role coordinates.
 */
final class CoordinatedNames {
    private static final KeyRange ALL_JOBS = KeyRange.prefix(Bytes.utf8(ApplicationRole.JOB_KEYS));

    private CoordinatedNames() {}

    /** @param role as it will be saved, without the names of its neighbours */
    static Optional<ApplicationRole> rival(ApplicationRole role, String subject, List<ApplicationRole> existing) {
        List<KeyRange> ofSubject = jobs(new ApplicationRole(role.name(), List.of()).coordinating(subject));
        List<KeyRange> wanted = jobs(role).stream()
                .filter(range -> ofSubject.stream().anyMatch(whole -> whole.contains(range)))
                .toList();
        return existing.stream()
                .filter(other -> !other.name().equals(role.name()))
                .filter(other -> !environments(other).equals(environments(role)))
                .filter(other -> jobs(other.without(role)).stream()
                        .anyMatch(theirs -> wanted.stream().anyMatch(theirs::overlaps)))
                .findFirst();
    }

    /** Whether the stored version of the role coordinates this name already, so that saving it again takes nothing from anybody. */
    static boolean isKept(ApplicationRole role, String subject, List<ApplicationRole> existing) {
        KeyRange job = KeyRange.single(Key.of(ApplicationRole.JOB_KEYS + subject));
        return existing.stream()
                .anyMatch(stored ->
                        stored.name().equals(role.name()) && jobs(stored).contains(job));
    }

    private static List<KeyRange> jobs(ApplicationRole role) {
        return role.permissions().stream()
                .filter(permission -> permission.verb() == Verb.WRITE && permission.kind() == AccessKind.KEY)
                .map(Permission::range)
                .filter(range -> ALL_JOBS.contains(range) && !range.equals(ALL_JOBS))
                .toList();
    }

    /** Empty for a role that was created without {@code --env}. */
    private static Set<String> environments(ApplicationRole role) {
        String suffix =
                role.user().substring(role.application().orElse(role.user()).length());
        return suffix.isEmpty()
                ? Set.of()
                : Set.copyOf(List.of(suffix.substring(1).split("\\.")));
    }
}
