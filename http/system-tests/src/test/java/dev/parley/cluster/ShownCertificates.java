package dev.parley.cluster;

import dev.parley.coordination.tls.ClientTls;
import dev.parley.coordination.tls.CredentialFiles;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.node.config.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Assertions;

/** Asks the ports of a cluster's nodes, those of ZooKeeper too, which certificate they show. */
record ShownCertificates(Path pki, int port, int nodes) {
    /** Waits until all of them show what is in the nodes' files now. Only ZooKeeper's leader listens at its quorum port. */
    void awaitThoseOfTheFiles() {
        for (int node = 0; node < nodes; node++) {
            int number = node;
            Ports zooKeeper = Ports.derivedFrom(port + node);
            for (int each : List.of(port + node, zooKeeper.client(), zooKeeper.election())) {
                ParleyProcess.await("new certificate at port " + each, () -> showsThatOfTheFile(number, each));
            }
        }
        ParleyProcess.await("new certificate at a quorum port", () -> IntStream.range(0, nodes)
                .anyMatch(node ->
                        showsThatOfTheFile(node, Ports.derivedFrom(port + node).quorum())));
    }

    private boolean showsThatOfTheFile(int node, int at) {
        Path file = pki.resolve("n" + (node + 1) + "/tls/node.pem");
        try {
            // A new context has no session to resume, which would have the former certificate.
            SSLContext asNode = ClientTls.context(Optional.of(pki.resolve("ca.pem")), Optional.of(file), Instant.now());
            try (var socket = (SSLSocket) asNode.getSocketFactory().createSocket("127.0.0.1", at)) {
                socket.setSoTimeout(10_000);
                socket.startHandshake(); // fails when the key is not that of the certificate
                return socket.getSession()
                        .getPeerCertificates()[0]
                        .equals(CredentialFiles.of(file).read(Instant.now()).certificate());
            }
        } catch (IOException nobody) {
            return false;
        } catch (GeneralSecurityException damaged) {
            return Assertions.fail(damaged);
        }
    }
}
