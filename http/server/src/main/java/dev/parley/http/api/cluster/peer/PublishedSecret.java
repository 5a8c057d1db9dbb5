package dev.parley.http.api.cluster.peer;

import java.util.List;
import java.util.Optional;

/** The cluster secret that the Compose files use by default. Everybody can read it, and whoever presents it has every permission. */
public final class PublishedSecret {
    /** A sentence without its subject, which is the node. */
    public static final String FINDING =
            "accepts the cluster secret that is published in the Compose files, with which anyone who can reach the"
                    + " node has every permission";

    public static final String REMEDY =
            "for anything but a trial, replace the secret, as docs/operating/security.md describes under \"Exchanging"
                    + " the cluster's secret\"; give a new cluster its own PARLEY_CLUSTER_SECRET";

    /** Why such a node does not begin to enforce access control. */
    public static final String OBJECTION_TO_ENFORCING =
            "Access control would protect nothing, because this node " + FINDING
                    + ". Start a new cluster with its own PARLEY_CLUSTER_SECRET, or replace the secret as"
                    + " docs/operating/security.md describes.";

    private static final String SECRET = "a-secret-for-trying-out-only";

    private PublishedSecret() {}

    public static boolean isAdmittedBy(InternalAnswers node) {
        return node.admits(Optional.of(InternalAnswers.headerOf(SECRET)));
    }

    /** @param otherSecrets count too, because a node accepts them until the exchange of its secret is finished */
    public static boolean isAmong(Optional<String> secret, List<String> otherSecrets) {
        return secret.filter(SECRET::equals).isPresent() || otherSecrets.contains(SECRET);
    }
}
