package dev.parley.http.api.access;

import dev.parley.store.access.AccessKind;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Mode;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Processes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A process or hook that was created without a user, or whose user was deleted. It has no permissions while access control is enforced. */
public record Ownerless(AccessKind kind, String name) {
    private static final int NAMED_MAX = 20;

    static List<Ownerless> in(StateView view) {
        long revision = view.position().revision();
        return Stream.concat(
                        Processes.list(view, "", CountedLimit.PROCESSES.ceiling()).stream()
                                .map(process -> new Ownerless(AccessKind.PROCESS, process.name())),
                        Hooks.all(view, revision).stream().map(hook -> new Ownerless(AccessKind.HOOK, hook.id())))
                .filter(item -> !Access.isOwned(view, item.kind, item.name, revision))
                .toList();
    }

    /**
     * Returns why enforcement should not begin now, if it would stop a process or hook. The node that receives the request checks this, so
     * the check also holds at older format levels, and apply does not have to walk through all processes.
     *
     * @param wayToInsist how a client of this API enforces anyway
     */
    public static Optional<String> objectionToEnforcing(StateView view, String wayToInsist) {
        List<Ownerless> all = Access.state(view).mode() == Mode.ENFORCE ? List.of() : in(view);
        if (all.isEmpty()) {
            return Optional.empty();
        }
        String named = all.stream()
                .limit(NAMED_MAX)
                .map(item -> item.kind.text() + " " + item.name)
                .collect(Collectors.joining(", "));
        String others =
                all.size() > NAMED_MAX ? ", and " + (all.size() - NAMED_MAX) + " more in parley access report" : "";
        return Optional.of("These processes and hooks have no owner, and would lose all permissions: " + named + others
                + ". To take one over, run parley access observe, and then repeat the command or request that created"
                + " it, with a token. To enforce anyway, " + wayToInsist + ".");
    }
}
