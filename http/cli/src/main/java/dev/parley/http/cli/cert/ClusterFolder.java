package dev.parley.http.cli.cert;

import dev.parley.coordination.text.UserText;
import dev.parley.coordination.tls.CredentialFiles;
import dev.parley.coordination.tls.Credentials;
import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.http.node.config.ConfigException;
import dev.parley.http.node.directory.NodeIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The folder in which an operator keeps the authorities of a cluster, with one folder for each node to take to its machine. Only this
 * user can read it. What is there already is kept, except for certificates of nodes and clients.
 */
final class ClusterFolder {
    private static final String CONFIGURATION = "node.yaml";

    /** Exists until the first call has succeeded, and so tells an interrupted call from a folder whose nodes were moved away. */
    private static final String UNFINISHED = "unfinished";

    private final Path root;
    private final CertificateMaker maker;

    ClusterFolder(Path root, CertificateMaker maker) {
        this.root = root;
        this.maker = maker;
    }

    /**
     * The clusters that the nodes in this folder are configured for, those with known peers first.
     *
     * @param defaultId for a configuration that names no cluster
     * @throws CertFailure when the folder cannot be read
     */
    List<ClusterPlan> clusters(String defaultId) {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> homes = Files.list(root)) {
            return homes.sorted()
                    .map(home -> home.resolve(CONFIGURATION))
                    .filter(Files::isRegularFile)
                    .flatMap(file -> ClusterPlan.read(file, defaultId).stream())
                    .sorted(Comparator.comparing(cluster -> cluster.peers().isEmpty()))
                    .toList();
        } catch (IOException | UncheckedIOException failure) {
            throw unwritable(failure);
        }
    }

    /** Whether an earlier call has completed a cluster in this folder. The nodes' folders may have been moved away since. */
    boolean hasCluster() {
        return (Files.exists(root.resolve("secret")) && Files.exists(root.resolve("ca.pem")))
                || !clusters("").isEmpty();
    }

    /** Whether this folder has a cluster, and one of the nodes has no configuration in it. */
    boolean isExtendedBy(List<NodePlace> nodes) {
        return hasCluster() && nodes.stream().anyMatch(node -> !isConfigured(node));
    }

    boolean isUnfinished() {
        return Files.exists(root.resolve(UNFINISHED));
    }

    private boolean isConfigured(NodePlace node) {
        return Files.exists(root.resolve(node.name()).resolve(CONFIGURATION));
    }

    Path pathOf(SharedFile file) {
        return root.resolve(file.fileName());
    }

    /** The shared files that this folder has, or that {@link #write} is going to create. */
    Map<SharedFile, Path> sharedFiles() {
        boolean isNew = !hasCluster();
        return Stream.of(SharedFile.values())
                .filter(file -> isNew || Files.exists(pathOf(file)))
                .collect(Collectors.toMap(file -> file, this::pathOf));
    }

    /** @throws CertFailure when the folder cannot be read or written */
    void write(ClusterPlan cluster, List<NodePlace> nodes, List<String> sharedHosts) {
        requireNoForeignCertificates(nodes);
        try {
            if (!hasCluster()) {
                // These come first, so that a call that is interrupted and repeated cannot leave the cluster open.
                directory(root);
                kept(root.resolve(UNFINISHED), () -> "");
                for (SharedFile file : SharedFile.values()) {
                    kept(pathOf(file), () -> file.generate(new SecureRandom()));
                }
            }
            Map<SharedFile, String> shared = nodes.stream().allMatch(this::isConfigured) ? Map.of() : contents(cluster);
            Authorities authorities = authorities();
            String secret = kept(root.resolve("secret"), () -> NodeIdentity.newSecret(new SecureRandom()) + "\n");
            for (NodePlace node : nodes) {
                Path home = directory(root.resolve(node.name()));
                List<String> hosts = Stream.concat(Stream.of(node.host()), sharedHosts.stream())
                        .toList();
                writeCertificates(home.resolve("tls"), node.name(), hosts, authorities);
                kept(home.resolve("secret"), () -> secret);
                if (!isConfigured(node)) {
                    for (var file : shared.entrySet()) {
                        kept(home.resolve(file.getKey().fileName()), file::getValue);
                    }
                    NodeIdentity.replace(home.resolve(CONFIGURATION), cluster.configuration(node, shared.keySet()));
                }
            }
            Files.deleteIfExists(root.resolve(UNFINISHED));
        } catch (IOException | UncheckedIOException failure) {
            throw unwritable(failure);
        }
    }

    /** Reads the shared files for a new node. An operator who keeps one elsewhere has usually left the nodes' copies in place. */
    private Map<SharedFile, String> contents(ClusterPlan cluster) throws IOException {
        Map<SharedFile, Path> copies = new EnumMap<>(SharedFile.class);
        // A key that has been added by hand may be named only in the configurations on the nodes' machines.
        if (Files.exists(pathOf(SharedFile.SEALING_KEY))) {
            copies.put(SharedFile.SEALING_KEY, pathOf(SharedFile.SEALING_KEY));
        }
        cluster.shared().forEach((file, copy) -> copies.put(file, Files.exists(pathOf(file)) ? pathOf(file) : copy));
        Map<SharedFile, String> contents = new EnumMap<>(SharedFile.class);
        for (var copy : copies.entrySet()) {
            if (!Files.exists(copy.getValue())) {
                throw new CertFailure("a new node needs the "
                        + copy.getKey().setting().key() + " of the other nodes, but "
                        + copy.getValue() + " does not exist; copy that file from a node to " + pathOf(copy.getKey())
                        + ". Nothing was written.");
            }
            contents.put(copy.getKey(), UserText.read(copy.getValue(), ConfigException::new));
        }
        return contents;
    }

    /** Renewal replaces certificates and their keys, so a folder that no earlier call has written must not have any. */
    private void requireNoForeignCertificates(List<NodePlace> nodes) {
        if (Files.exists(root.resolve("authorities")) || Files.exists(root.resolve("secret"))) {
            return;
        }
        Stream<Path> ofNodes = nodes.stream().flatMap(node -> Stream.of(
                        NodeCertificates.SELF_FILE, NodeCertificates.NODES_FILE, NodeCertificates.CLIENTS_FILE)
                .map(root.resolve(node.name()).resolve("tls")::resolve));
        Stream.concat(Stream.of(root.resolve("ca.pem"), root.resolve("client.pem")), ofNodes)
                .filter(Files::exists)
                .findFirst()
                .ifPresent(file -> {
                    throw new CertFailure(file + " exists, but " + root + " does not contain the authorities of an"
                            + " earlier parley cert create; choose another directory with --out. Nothing was written.");
                });
    }

    /**
     * Only certificates, which all nodes of this machine share.
     *
     * @return where they are
     * @throws CertFailure when the folder cannot be read or written
     */
    Path writeShared() {
        try {
            Path tls = root.resolve("tls");
            writeCertificates(tls, "localhost", List.of("127.0.0.1"), authorities());
            return tls;
        } catch (IOException | UncheckedIOException failure) {
            throw unwritable(failure);
        }
    }

    private CertFailure unwritable(Exception failure) {
        return new CertFailure(root + " cannot be written: " + failure);
    }

    private record Authorities(Credentials ofNodes, Credentials ofClients) {}

    /** Also writes what clients need. */
    private Authorities authorities() throws IOException {
        Path folder = directory(directory(root).resolve("authorities"));
        Credentials ofNodes = authority(folder.resolve("nodes.pem"), "nodes");
        Credentials ofClients = authority(folder.resolve("clients.pem"), "clients");
        NodeIdentity.replace(root.resolve("ca.pem"), Credentials.pem(ofNodes.chain()));
        NodeIdentity.replace(
                root.resolve("client.pem"), maker.client("client", ofClients).pem());
        return new Authorities(ofNodes, ofClients);
    }

    private void writeCertificates(Path tls, String name, List<String> hosts, Authorities authorities)
            throws IOException {
        directory(tls);
        NodeIdentity.replace(
                tls.resolve(NodeCertificates.NODES_FILE),
                Credentials.pem(authorities.ofNodes().chain()));
        NodeIdentity.replace(
                tls.resolve(NodeCertificates.CLIENTS_FILE),
                Credentials.pem(authorities.ofClients().chain()));
        NodeIdentity.replace(
                tls.resolve(NodeCertificates.SELF_FILE),
                maker.node(name, hosts, authorities.ofNodes()).pem());
    }

    private Credentials authority(Path file, String kind) throws IOException {
        try {
            if (!Files.exists(file)) {
                NodeIdentity.replace(file, maker.authority(kind).pem());
            }
            return CredentialFiles.of(file).read(Instant.now());
        } catch (GeneralSecurityException damaged) {
            throw new CertFailure(String.valueOf(damaged.getMessage()));
        }
    }

    /** What the file holds, made when it is not there. */
    private static String kept(Path file, Supplier<String> content) throws IOException {
        if (!Files.exists(file)) {
            NodeIdentity.replace(file, content.get());
        }
        return UserText.read(file, ConfigException::new);
    }

    private static Path directory(Path path) throws IOException {
        var onlyUs = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
        return Files.isDirectory(path) ? path : Files.createDirectories(path, onlyUs);
    }
}
