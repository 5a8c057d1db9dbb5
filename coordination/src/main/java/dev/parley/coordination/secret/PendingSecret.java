package dev.parley.coordination.secret;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Key;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ConfigProposals;
import dev.parley.store.view.Review;
import dev.parley.store.view.Reviews;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A value with a secret in a change that has not been decided yet. No client gets the value, and nobody can reseal it, but the change can
 * be applied only while the nodes have its keys.
 *
 * @param review empty if the members are voting on the change
 */
public record PendingSecret(Key path, SortedSet<String> keyIds, Optional<Review> review) {

    /** Visits the open reviews and then the proposals. An outdated review counts too, because it can become current again. */
    public static void forEach(StateView view, Consumer<PendingSecret> action) {
        long newest = view.position().revision();
        for (Review review : Reviews.all(view, newest)) {
            if (review.awaitsDecision(view)) {
                in(Reviews.change(view, newest, review).changes(), Optional.of(review))
                        .forEach(action);
            }
        }
        for (long id : ConfigProposals.pending(view)) {
            ConfigProposals.find(view, id).ifPresent(proposal -> in(proposal.changes(), Optional.empty())
                    .forEach(action));
        }
    }

    /** The ids of the keys that the changes need, and that are not among the given ones. */
    public static SortedSet<String> missingKeys(List<ConfigChange> changes, SealingKeys keys) {
        return in(changes, Optional.empty()).stream()
                .flatMap(secret -> secret.missingKeys(keys).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<PendingSecret> in(List<ConfigChange> changes, Optional<Review> review) {
        return changes.stream()
                .flatMap(change -> change.json().filter(SealedText::occursIn).stream()
                        .map(json -> new PendingSecret(change.path(), SealedText.keyIds(json), review)))
                .toList();
    }

    public List<String> missingKeys(SealingKeys keys) {
        return keyIds.stream().filter(id -> !keys.ids().contains(id)).toList();
    }

    /** Whether the value needs no other key than the one that seals new secrets. */
    public boolean isCurrent(SealingKeys keys) {
        return keyIds.stream().allMatch(id -> keys.ids().indexOf(id) == 0);
    }
}
