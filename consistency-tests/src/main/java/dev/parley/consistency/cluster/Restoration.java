package dev.parley.consistency.cluster;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Verifies and restores backups, and starts nodes of them, with the tools of the release. */
public final class Restoration {
    private static final int REFUSED = 1;

    private final NodeBuild build;
    private final String cluster;

    /** @param cluster the id of the cluster that was backed up, under which alone its tokens are valid */
    public Restoration(NodeBuild build, String cluster) {
        this.build = build;
        this.cluster = cluster;
    }

    /**
     * Verifies an archive and restores it. Returns why the archive was refused; nothing when it was restored.
     *
     * @param directory for the restored data; empty or missing
     * @throws ClusterException when the tools failed, so that nothing is known about the archive
     */
    public Optional<String> restore(Path archive, Path directory) {
        return refused("verify", archive.toString())
                .or(() -> refused(
                        "restore",
                        archive.toString(),
                        // A restored node would otherwise run the jobs and call the hooks of the original cluster.
                        "--copy",
                        "--data",
                        directory.resolve("n1").toString(),
                        "--cluster.id",
                        cluster));
    }

    private Optional<String> refused(String... arguments) {
        return refusal(arguments[0], Shell.end(build.operatorCommand(arguments)));
    }

    static Optional<String> refusal(String command, Shell.Ended ended) {
        String said = command + " printed: " + ended.output().strip();
        if (ended.exit() == REFUSED) {
            // verify also fails for a sound archive that lacks chat messages, which violates no guarantee.
            boolean isSound = ended.output().lines().anyMatch(line -> line.startsWith("sound: "));
            return isSound ? Optional.empty() : Optional.of(said);
        }
        if (ended.exit() != 0) {
            throw new ClusterException("exit code " + ended.exit() + ", " + said);
        }
        return Optional.empty();
    }

    /** Starts a node with the restored data. Closing the cluster removes the directory. */
    public Cluster start(Path directory) {
        return new LocalProcesses(build, 1, directory, Map.of("PARLEY_CLUSTER_ID", cluster));
    }
}
