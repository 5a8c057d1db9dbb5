package dev.parley.http.api.cluster.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;

/** What the other nodes of the cluster may ask this one, below {@code /internal}. Any thread. */
public interface InternalAnswers extends Signer {
    /** The header that carries the cluster's secret. */
    String SECRET_HEADER = "Parley-Cluster-Secret";

    /** The header in which a node describes its history when it probes another node. */
    String HISTORY_HEADER = "Parley-History";

    /** The secret as that header has it: what is not plain ASCII cannot stand there as it is. */
    static String headerOf(String secret) {
        return secret.chars().allMatch(c -> c > ' ' && c < 0x7f) ? secret : URLEncoder.encode(secret, UTF_8);
    }

    /** The cluster's secret, as {@link #SECRET_HEADER} has it, for requests to the other nodes. */
    String secret();

    /** Whether this is the cluster's secret, or one that is admitted beside it; takes the same time for every wrong one. */
    boolean admits(Optional<String> shownSecret);

    /** Each takes GET. */
    List<String> paths();

    /**
     * JSON, for one of the paths.
     *
     * @param history the request's {@link #HISTORY_HEADER}
     */
    String answer(String path, Optional<String> history);

    /** For a node that needs this one's tables. */
    default SnapshotOffers snapshots() {
        return SnapshotOffers.none();
    }
}
