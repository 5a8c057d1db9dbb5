package dev.parley.client.config;

import com.fasterxml.jackson.databind.JsonNode;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The configuration of one binding at one revision.
 *
 * @param fragments all that is stored under the bound name
 * @param scopes the paths and prefixes that the binding reports on, each with a version that changes when its entries do. A prefix
 *     ends with a slash
 * @param secrets the opened secrets among the fragments
 * @param rollouts the unfinished roll-outs whose values this state contains; empty if the state is stable
 */
public record BoundState(
        long revision, List<JsonNode> fragments, Map<String, String> scopes, Set<String> secrets, Set<Long> rollouts) {
    public BoundState(long revision, List<JsonNode> fragments, Map<String, String> scopes, Set<String> secrets) {
        this(revision, fragments, scopes, secrets, Set.of());
    }

    public BoundState {
        fragments = List.copyOf(fragments);
        scopes = Map.copyOf(scopes);
        secrets = Set.copyOf(secrets);
        rollouts = Set.copyOf(rollouts);
    }

    public BoundState withoutRollout(long finished) {
        Set<Long> others = new TreeSet<>(rollouts);
        others.remove(finished);
        return new BoundState(revision, fragments, scopes, secrets, others);
    }

    /** Returns the scopes that were added, changed or emptied since an earlier state. */
    public Set<String> scopesChangedSince(BoundState earlier) {
        Set<String> changed = new TreeSet<>(scopes.keySet());
        changed.addAll(earlier.scopes.keySet());
        changed.removeIf(scope -> Objects.equals(scopes.get(scope), earlier.scopes.get(scope)));
        return changed;
    }

    /** Returns the SHA-256 digest in hexadecimal. */
    public static String digest(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Leaves out the values, which may be secrets. */
    @Override
    public String toString() {
        return "revision " + revision + " of " + new TreeSet<>(scopes.keySet());
    }
}
