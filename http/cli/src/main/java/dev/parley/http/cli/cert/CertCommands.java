package dev.parley.http.cli.cert;

import dev.parley.http.cli.shared.terminal.BaseCommand;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley cert}: the certificates of a cluster. */
public final class CertCommands {
    private CertCommands() {}

    public static CommandLine line() {
        return CommandGroup.of("cert", "Makes the certificates of a cluster.", new Create());
    }

    @Command(
            name = "create",
            description =
                    "Writes a folder for each node, with node.yaml, the cluster's secret and certificates for a year."
                            + " In a folder that an earlier call wrote, it renews the certificates and keeps everything else."
                            + " A node that is new to the folder is configured for the cluster of the nodes in it.")
    static final class Create extends BaseCommand implements Runnable {
        @Option(
                names = "--out",
                required = true,
                paramLabel = "<folder>",
                description = "Where to write. Keep it: it holds the keys that sign further certificates.")
        Path out = Path.of("");

        @Option(names = "--cluster", paramLabel = "<name>", description = "The cluster's name; else parley.")
        String cluster = "parley";

        @Parameters(
                arity = "1..*",
                paramLabel = "<node>=<host>",
                description = "A node's name, and the address at which the others reach it, perhaps with :port.")
        List<String> nodes = new ArrayList<>();

        @Override
        public void run() {
            if (!cluster.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,127}")) {
                throw usageError("--cluster must be 1 to 128 letters, digits, '.', '_' or '-', was " + cluster);
            }
            List<NodePlace> places = nodes.stream().map(this::place).toList();
            if (places.stream().map(NodePlace::name).distinct().count() != places.size()) {
                throw usageError("nodes must have different names, was " + String.join(" ", nodes));
            }
            var folder = new ClusterFolder(out, new CertificateMaker(cluster, Instant.now()));
            folder.write(plan(folder, places), places);
            places.forEach(
                    place -> spec.commandLine().getOut().println(out.resolve(place.name()) + " is for " + place.url()));
        }

        /** A node that is added to a folder belongs to the cluster in it. Otherwise, it would found a cluster of its own. */
        private ClusterPlan plan(ClusterFolder folder, List<NodePlace> places) {
            if (folder.isExtendedBy(places)) {
                boolean isNamed = hasOption("--cluster");
                Optional<ClusterPlan> existing = folder.clusters(cluster).stream()
                        .filter(plan -> !isNamed || plan.id().equals(cluster))
                        .findFirst();
                if (existing.isPresent()) {
                    return existing.get();
                }
                spec.commandLine()
                        .getErr()
                        .println(
                                "warning: " + out + " has no node.yaml of the cluster " + cluster
                                        + ", so the new configuration describes a new cluster of the nodes that you have listed");
            }
            return ClusterPlan.of(cluster, places);
        }

        private NodePlace place(String text) {
            return NodePlace.parse(text)
                    .orElseThrow(() -> usageError("a node must be given as n1=10.0.0.1 or n1=host:7070, was " + text));
        }
    }
}
