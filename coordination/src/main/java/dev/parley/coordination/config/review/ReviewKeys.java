package dev.parley.coordination.config.review;

import dev.parley.coordination.secret.PendingSecret;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.config.ReviewCheck;
import java.util.Optional;
import java.util.Set;

/** Tells approvers beforehand that a review has lost a key to a rotation. Each node has its own key file, so the review stays open. */
public record ReviewKeys(SealingKeys keys) {

    /** Why this node would refuse an approval; empty if it has all keys that the review's secrets need. */
    public Optional<String> obstacle(ReviewCheck check) {
        Set<String> missing = check.review().isClosed()
                ? Set.of()
                : PendingSecret.missingKeys(check.change().changes(), keys);
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("Review " + check.review().id() + " has a secret that is sealed with the key "
                        + String.join(" and ", missing) + ", which is not in this node's config.key-file. Reject the"
                        + " review and request a new one with the secret sealed again, or put the key back.");
    }
}
