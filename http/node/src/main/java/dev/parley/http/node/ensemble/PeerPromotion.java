package dev.parley.http.node.ensemble;

import dev.parley.coordination.zookeeper.voters.EnsembleView;
import dev.parley.coordination.zookeeper.voters.VoterChange;
import dev.parley.http.api.cluster.Voters.ChangeResult;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings.Embedded;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.DurableDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests a vote for a node that has started empty with {@code zookeeper.embedded.peers}. After a restore or a recovery, the first node is
 * the only voter. The other peers are configured to vote, so the cluster regains its voters without a change of the configuration.
 *
 * <p>The file {@code identity/awaits-vote} carries the request across restarts. Without that file, a node that has copied the data could
 * not be told from a node that the operator has demoted.
 */
public final class PeerPromotion {

    private static final Logger LOG = LoggerFactory.getLogger(PeerPromotion.class);
    private static final Duration ROUND_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(60);

    private final Path marker;
    private final String node;
    private final Embedded settings;
    private final VoterService voters;
    private final Replica replica;

    public PeerPromotion(Path dataDirectory, String node, Embedded settings, VoterService voters, Replica replica) {
        this.marker = dataDirectory.resolve("identity/awaits-vote");
        this.node = node;
        this.settings = settings;
        this.voters = voters;
        this.replica = replica;
    }

    /** Requests the vote in the background if one is due. Must be called before the node copies any data. */
    public void start(boolean isEmpty, StopSignal stop) {
        if (isEmpty) {
            NodeIdentity.replace(marker, "");
        }
        if (Files.exists(marker)) {
            Thread.ofVirtual().name("peer-promotion").start(stop.retryingOnDamage(() -> run(stop)));
        }
    }

    /** Returns when this node votes, or when the voters show that its list of peers is outdated. */
    private void run(StopSignal stop) {
        List<Integer> peers =
                settings.peers().stream().map(ZooKeeperPeer::serverId).toList();
        while (stop.of(ROUND_INTERVAL)) {
            Optional<EnsembleView> view =
                    voters.view().filter(known -> replica.status().ready());
            if (view.isEmpty()) {
                continue;
            }
            Set<Integer> voting = view.get().membership().ids();
            if (voting.contains(settings.serverId()) || !peers.containsAll(voting)) {
                deleteMarker();
                return;
            }
            ChangeResult result = voters.change(VoterChange.promote(node), CHANGE_TIMEOUT);
            if (result instanceof ChangeResult.Committed) {
                LOG.atInfo().log("this node is now a voter because it is listed in zookeeper.embedded.peers");
                deleteMarker();
                return;
            }
            LOG.atDebug().addKeyValue("result", result).log("this node has not been promoted to a voter yet");
        }
    }

    private void deleteMarker() {
        try {
            Files.deleteIfExists(marker);
            DurableDirectories.forceNameOf(marker);
        } catch (IOException failure) {
            LOG.atWarn()
                    .setCause(failure)
                    .log("could not delete the promotion marker; this node may request promotion"
                            + " again at its next start");
        }
    }
}
