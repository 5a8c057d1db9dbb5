package dev.parley.http.api.access;

import dev.parley.store.access.AccessKind;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.ClientCommand;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Processes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The ordinary commands that end the next few items of an owner. A page is small enough not to hold up other users' writes.
 *
 * @param next where the next page begins; empty on the last page
 */
record ReleasePage(List<ClientCommand> commands, Optional<String> next) {
    static final int ITEMS_MAX = 1_000;

    /** Deleting a process or a hook also commits events and stops instances. */
    private static final int NAMED_ITEMS_MAX = 100;

    /** Ending the leases of a page deletes about as many keys and claims as ending the largest possible lease does. */
    static ReleasePage ofLeases(MapView view, Predicate<String> isOwner, long after) {
        List<Leases.Lease> leases = new ArrayList<>();
        long[] attached = {0};
        boolean[] isFull = {false};
        Leases.visitOwned(view, after, isOwner, lease -> {
            attached[0] += (long) lease.keys() + lease.claims();
            isFull[0] = leases.size() == ITEMS_MAX || (!leases.isEmpty() && attached[0] > Limits.KEYS_PER_LEASE_MAX);
            return !isFull[0] && leases.add(lease);
        });
        return new ReleasePage(
                leases.stream()
                        .<ClientCommand>map(lease -> new LeaseCommand.RevokeLease(lease.id()))
                        .toList(),
                isFull[0] ? Optional.of(Long.toString(leases.getLast().id())) : Optional.empty());
    }

    static ReleasePage ofProcesses(MapView view, Predicate<String> isOwner, String after) {
        return ofNames(Access.ownedBy(view, AccessKind.PROCESS, isOwner), after, name -> Processes.find(view, name)
                .map(process -> unchanged(
                        Processes.revision(process, Processes.placements(view, name)),
                        new ProcessCommand.DeleteProcess(name))));
    }

    static ReleasePage ofHooks(MapView view, long revision, Predicate<String> isOwner, String after) {
        return ofNames(Access.ownedBy(view, AccessKind.HOOK, isOwner), after, id -> Hooks.find(view, id, revision)
                .map(hook -> unchanged(hook.revision(), new HookCommand.DeleteHook(id))));
    }

    private static ReleasePage ofNames(
            List<String> names, String after, Function<String, Optional<ClientCommand>> deletion) {
        List<String> rest =
                names.stream().filter(name -> name.compareTo(after) > 0).toList();
        return new ReleasePage(
                rest.stream()
                        .limit(NAMED_ITEMS_MAX)
                        .flatMap(name -> deletion.apply(name).stream())
                        .toList(),
                rest.size() > NAMED_ITEMS_MAX ? Optional.of(rest.get(NAMED_ITEMS_MAX - 1)) : Optional.empty());
    }

    /** Whoever saves a process or a hook becomes its owner, so an item that has changed since it was read must stay. */
    private static ClientCommand unchanged(long revision, Command.Conditional deletion) {
        var precondition =
                new Precondition(new Precondition.Match.OneOf(List.of(revision)), new Precondition.Match.Absent());
        return new Command.WhenMatches(precondition, deletion);
    }
}
