package dev.parley.consistency.workload;

import dev.parley.consistency.client.Contents;
import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Directories;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.cluster.Restoration;
import dev.parley.consistency.workload.Restorer.Restored;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Restores an archive as its user would: with the release, into a new node on this machine, which is removed afterwards. */
final class RestoredNode implements Restorer {
    private static final Duration READY_WITHIN = Duration.ofSeconds(90);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int LOG_CHARACTERS = 500;

    private final NodeBuild build;

    RestoredNode(NodeBuild build) {
        this.build = build;
    }

    @Override
    public Restored restore(Path archive, String prefix, NodeClient source) {
        if (!Files.isRegularFile(build.jar())) {
            throw new ClusterException("cannot restore the backup, because the jar " + build.jar()
                    + " does not exist; build it, or pass another with --jar");
        }
        String cluster = source.send("GET", "/v1/status").member("cluster").asText();
        if (cluster.isEmpty()) {
            throw new ClusterException(source.name() + " did not name its cluster");
        }
        Restoration restoration = new Restoration(build, cluster);
        Path directory = Directories.temporary("parley-restored-");
        try {
            Optional<String> refused = restoration.restore(archive, directory);
            return refused.isPresent()
                    ? new Restored.Refused(refused.get())
                    : new Restored.Found(contents(restoration, directory, prefix, source.credentials()));
        } finally {
            Directories.delete(directory);
        }
    }

    private static Contents contents(
            Restoration restoration, Path directory, String prefix, ClusterCredentials credentials) {
        try (Cluster restored = restoration.start(directory)) {
            Machine node = restored.machines().getFirst();
            Polling.await(() -> node.state() == Machine.State.DOWN || MachineProbe.isReady(node), READY_WITHIN);
            if (!MachineProbe.isReady(node)) {
                String log = node.log().strip();
                throw new ClusterException("the restored node was not ready within " + READY_WITHIN.toSeconds()
                        + " s; its log ends with: " + log.substring(Math.max(0, log.length() - LOG_CHARACTERS)));
            }
            try (NodeClient client = new NodeClient(node, credentials, TIMEOUT)) {
                return Contents.read(client, "prefix=" + NodeClient.encode(prefix))
                        .orElseThrow(() -> new ClusterException("the restored node did not return its content"));
            }
        }
    }
}
