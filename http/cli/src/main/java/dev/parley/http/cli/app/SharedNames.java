package dev.parley.http.cli.app;

import dev.parley.http.cli.access.ApplicationRole;
import dev.parley.http.cli.access.RestartSemaphore;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.view.Ledgers;
import java.util.List;
import java.util.function.Predicate;

/** The names under which Parley and its libraries keep the data of all teams. A service with such a name would get access to that data. */
final class SharedNames {
    private record Reach(String power, Predicate<Permission> isGrantedBy) {}

    private SharedNames() {}

    /** @param permissions those that were derived from the service's name and from the names that it coordinates */
    static void requireNone(String service, String role, List<Permission> permissions) {
        for (Reach reach : reaches(service)) {
            if (permissions.stream().anyMatch(reach.isGrantedBy())) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "the role " + role + " could " + reach.power()
                                + "; choose another name, or grant that access with parley role put");
            }
        }
    }

    private static List<Reach> reaches(String service) {
        return List.of(
                allKeys(ApplicationRole.SERVICE_KEYS, "registrations"),
                allKeys(ApplicationRole.JOB_KEYS, "job records"),
                new Reach(
                        "delay the restarts of other services, whose semaphores are named " + RestartSemaphore.PREFIX
                                + "*",
                        permission -> grants(permission, Verb.WRITE, AccessKind.LOCK)
                                && permission.range().overlaps(prefix(RestartSemaphore.PREFIX))
                                && !ApplicationRole.isForRestarts(permission, service)),
                ledger(Ledgers.AUDIT, "every change of users, roles and tokens"),
                ledger(Ledgers.AUDIT_ROOTS, "the proofs of the audit log"));
    }

    private static Reach allKeys(String prefix, String content) {
        return new Reach(
                "change and delete other teams' " + content + ", which the libraries keep below " + prefix,
                permission -> grants(permission, Verb.WRITE, AccessKind.KEY)
                        && permission.range().contains(prefix(prefix)));
    }

    private static Reach ledger(String name, String content) {
        return new Reach(
                "read the ledger " + name + ", which has " + content,
                permission -> grants(permission, Verb.READ, AccessKind.LEDGER)
                        && permission.range().contains(Key.of(name)));
    }

    private static boolean grants(Permission permission, Verb verb, AccessKind kind) {
        return permission.verb() == verb && permission.kind() == kind;
    }

    private static KeyRange prefix(String text) {
        return KeyRange.prefix(Bytes.utf8(text));
    }
}
