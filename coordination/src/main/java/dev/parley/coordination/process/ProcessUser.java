package dev.parley.coordination.process;

import dev.parley.store.access.Need;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Mode;
import dev.parley.store.view.InstanceUsers;
import dev.parley.store.view.Ownership;
import java.util.Optional;

/** The user as whom one instance acts, with the permissions that this user has at the moment. Any thread. */
final class ProcessUser {
    private record Known(String name, String identity) {}

    private final Replica replica;
    private final String process;
    private final long token;

    /** An instance may still be stopping when the state no longer names its user. */
    private volatile Known last = new Known("", "");

    ProcessUser(Replica replica, String process, long token) {
        this.replica = replica;
        this.process = process;
        this.token = token;
        name(); // The placement may be gone by the time of the instance's first request.
    }

    /** Empty when the instance has no user. */
    String name() {
        Optional<StateView> newest = replica.view();
        if (newest.isPresent()) {
            try (StateView view = newest.get()) {
                return name(view);
            }
        }
        return last.name();
    }

    private String name(StateView view) {
        long revision = view.position().revision();
        Optional<String> current = InstanceUsers.of(view, process, token);
        if (current.isPresent()) {
            last = new Known(current.get(), Ownership.identity(view, current.get(), revision));
            return current.get();
        }
        Known known = last;
        return Ownership.isSame(known.identity(), Ownership.identity(view, known.name(), revision))
                ? known.name()
                : Ownership.retired(known.name());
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
