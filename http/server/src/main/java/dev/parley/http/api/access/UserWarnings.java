package dev.parley.http.api.access;

import dev.parley.store.access.UserBinding;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import java.util.List;
import java.util.Optional;

/** Advises on claims that {@link AccessChangeCheck} lets pass, such as those of a user who only reads. */
final class UserWarnings {
    private UserWarnings() {}

    /** The user is saved by now, so a node without a view only loses the warning. */
    static List<String> of(String name, Replica replica) {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return List.of();
        }
        try (StateView view = newest.get()) {
            long revision = view.position().revision();
            return switch (Access.user(view, name, revision)
                    .map(Access.User::binding)
                    .orElseGet(UserBinding.Local::new)) {
                case UserBinding.Workload workload ->
                    Access.issuer(view, workload.issuer(), revision)
                            .map(issuer ->
                                    LooseClaims.warnings(name, issuer.settings().url(), workload.claims()))
                            .orElse(List.of());
                default -> List.of();
            };
        }
    }
}
