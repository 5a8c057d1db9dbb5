package dev.parley.coordination.zookeeper.server;

import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.coordination.tls.TestCertificate;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;

/** The files that {@link ZooKeeperTls} expects, with one certificate for all servers. */
final class ZooKeeperCertificates {
    private ZooKeeperCertificates() {}

    /** Returns a new directory below {@code parent} that holds the files. */
    static Path write(Path parent) throws Exception {
        Path folder = Files.createDirectory(parent.resolve("tls"));
        TestCertificate authority = TestCertificate.root("nodes", 2);
        // Servers must accept each other although the certificate does not name the address that they use.
        TestCertificate node = authority.issue("node", TestCertificate.Usage.NODE, 1, "node.example");
        Files.writeString(folder.resolve(NodeCertificates.NODES_FILE), authority.pem());
        KeyStore keys = KeyStore.getInstance("JKS");
        keys.load(null, null);
        keys.setKeyEntry("node", node.keys().getPrivate(), new char[0], new Certificate[] {node.certificate()});
        try (OutputStream file = Files.newOutputStream(folder.resolve(ZooKeeperTls.KEY_STORE))) {
            keys.store(file, new char[0]);
        }
        return folder;
    }
}
