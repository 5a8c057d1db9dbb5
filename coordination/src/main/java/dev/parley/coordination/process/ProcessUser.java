package dev.parley.coordination.process;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Mode;
import dev.parley.store.view.Ownership;
import java.util.Optional;

/** The user who registered a process: as whom it acts, with the rights that this user has at the moment. Any thread. */
final class ProcessUser {
    private final Replica replica;
    private final String process;

    /** The newest that was known. While a process ends, nothing says any more whose it was. */
    private volatile String name = "";

    ProcessUser(Replica replica, String process) {
        this.replica = replica;
        this.process = process;
    }

    /** Empty when the process belongs to nobody. */
    String name() {
        Optional<StateView> newest = replica.view();
        if (newest.isPresent()) {
            try (StateView view = newest.get()) {
                return name(view);
            }
        }
        return name;
    }

    private String name(MapView view) {
        Access.ownerOf(view, AccessKind.PROCESS, process).ifPresent(owner -> name = owner);
        return name;
    }

    /** Why the process may not do something as of a state; empty when it may. */
    Optional<String> refusal(StateView view, Need need) {
        return Access.state(view).mode() == Mode.ENFORCE
                ? Access.rights(view, name(view), view.position().revision())
                        .missing(need)
                        .map(missing -> why(view, missing.toString()))
                : Optional.empty();
    }

    /** @param missing the right that was missing when the process asked */
    String why(String missing) {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return "the process lacks the permission: " + missing;
        }
        try (StateView view = newest.get()) {
            return why(view, missing);
        }
    }

    private String why(StateView view, String missing) {
        String user = name(view);
        if (user.isEmpty()) {
            return "the process has no owner, so it lacks the permission: " + missing
                    + "; register it again to run it with your permissions";
        }
        return Access.user(view, user, view.position().revision()).isPresent()
                ? "the process acts as the user " + user + ", who lacks the permission: " + missing
                : "the process acts as the user " + Ownership.nameOf(user)
                        + ", who was deleted; register it again to run it with your permissions";
    }
}
