package dev.parley.coordination.tls;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files from which a node reads its {@link NodeCertificates}.
 *
 * @param zooKeeperAuthorities need not exist
 */
public record NodeTlsFiles(
        CredentialFiles self,
        Path nodeAuthorities,
        Path clientAuthorities,
        Optional<CredentialFiles> forClients,
        Optional<Path> zooKeeperAuthorities) {

    /** The files as {@code parley cert create} names them. */
    public static NodeTlsFiles in(Path directory) {
        return new NodeTlsFiles(
                CredentialFiles.of(directory.resolve(NodeCertificates.SELF_FILE)),
                directory.resolve(NodeCertificates.NODES_FILE),
                directory.resolve(NodeCertificates.CLIENTS_FILE),
                Optional.empty(),
                Optional.of(directory.resolve(NodeCertificates.ZOOKEEPER_FILE)));
    }

    /** The files with which a command on the node's machine verifies whichever certificate the node presents. */
    public List<Path> trustedByLocalClients() {
        return Stream.concat(Stream.of(nodeAuthorities), forClients.map(CredentialFiles::certificate).stream())
                .toList();
    }
}
