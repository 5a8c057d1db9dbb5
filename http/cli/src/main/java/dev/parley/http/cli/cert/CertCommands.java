package dev.parley.http.cli.cert;

import dev.parley.http.cli.shared.terminal.BaseCommand;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.util.IPAddress;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley cert}: the certificates of a cluster. */
public final class CertCommands {
    private CertCommands() {}

    public static CommandLine line() {
        return CommandGroup.of("cert", "Creates the TLS certificates for a cluster.", new Create());
    }

    @Command(
            name = "create",
            description = "Creates a directory for each node, with its node.yaml, the cluster secret, the key for"
                    + " configuration secrets, and TLS certificates that are valid for a year. A new cluster"
                    + " enforces access control from its start, and the administrator's token is in admin.access."
                    + " Run the command again with the same --out to renew the certificates or to add nodes to the"
                    + " cluster. That keeps the existing settings, and creates neither a key nor a token.")
    static final class Create extends BaseCommand implements Runnable {
        @Option(
                names = "--out",
                required = true,
                paramLabel = "<directory>",
                description = "Write the files to this directory. Keep it safe, because it contains the CA keys that"
                        + " you need to renew certificates and add nodes.")
        Path out = Path.of("");

        @Option(names = "--cluster", paramLabel = "<name>", description = "The id of the cluster. Default: parley.")
        String cluster = "parley";

        @Option(
                names = "--host",
                paramLabel = "<host>",
                description = "Make the certificates valid for this host name or IPv4 address too, such as that of a"
                        + " load balancer, or *.example.org. Can be repeated.")
        List<String> hosts = new ArrayList<>();

        @Parameters(
                arity = "1..*",
                paramLabel = "<node>=<host>",
                description = "Each node's id, and the host or host:port at which the other nodes reach it.")
        List<String> nodes = new ArrayList<>();

        @Override
        public void run() {
            if (!cluster.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,127}")) {
                throw usageError("--cluster must be 1 to 128 letters, digits, '.', '_' or '-', but was " + cluster);
            }
            for (String host : hosts) {
                if (!isHost(host)) {
                    throw usageError("--host must be a host name or an IPv4 address without a port, but was " + host);
                }
            }
            List<NodePlace> places = nodes.stream().map(this::place).toList();
            if (places.stream().map(NodePlace::name).distinct().count() != places.size()) {
                throw usageError(
                        "each node needs a unique id, but the list contains a duplicate: " + String.join(" ", nodes));
            }
            var folder = new ClusterFolder(out, new CertificateMaker(cluster, Instant.now()));
            boolean isNew = !folder.hasCluster();
            folder.write(plan(folder, places), places, hosts);
            places.forEach(place -> terminal.out().println(out.resolve(place.name()) + " is for " + place.url()));
            if (isNew) {
                terminal.out().println(folder.pathOf(SharedFile.ADMIN_TOKEN) + " has the token of the user admin");
                terminal.out().println(folder.pathOf(SharedFile.SEALING_KEY) + " is the key of your secrets");
            }
        }

        /** A node that is added to a folder belongs to the cluster in it. Otherwise, it would found a cluster of its own. */
        private ClusterPlan plan(ClusterFolder folder, List<NodePlace> places) {
            if (folder.isExtendedBy(places)) {
                boolean isNamed = hasOption("--cluster");
                List<ClusterPlan> clusters = folder.clusters(cluster);
                Optional<ClusterPlan> existing = clusters.stream()
                        .filter(plan -> !isNamed || plan.id().equals(cluster))
                        .findFirst();
                if (existing.isPresent()) {
                    return existing.get();
                }
                if (!clusters.isEmpty()) {
                    throw new CertFailure(out + " belongs to the cluster "
                            + clusters.getFirst().id()
                            + "; leave out --cluster to add nodes to it, or choose another --out for the new cluster "
                            + cluster + ". Nothing was written.");
                }
                if (!folder.isUnfinished()) {
                    throw new CertFailure(
                            out + " has the keys of a cluster, but no node.yaml that describes it, so these"
                                    + " nodes would found a second cluster with the same keys; copy the node.yaml of one of the first nodes to "
                                    + out.resolve("<node>/node.yaml")
                                    + ", or choose another --out for a new cluster. Nothing was written.");
                }
            }
            return ClusterPlan.of(cluster, places, folder.sharedFiles());
        }

        private static boolean isHost(String text) {
            return text.matches("[0-9.]+")
                    ? IPAddress.isValidIPv4(text)
                    : text.matches("(\\*\\.)?[A-Za-z0-9][A-Za-z0-9.-]{0,252}");
        }

        private NodePlace place(String text) {
            return NodePlace.parse(text)
                    .orElseThrow(
                            () -> usageError("a node must have the form n1=10.0.0.1 or n1=host:7070, but was " + text));
        }
    }
}
