package dev.parley.consistency.maintenance;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** An operator's routine tasks that stop no node, for {@link PairActions}. */
final class OperatorActions {
    /** A bystander's watch that is further behind has already failed its own check. */
    private static final int REVISIONS_KEPT = 500;

    private static final String ROTATING_USER = "rotating";

    private OperatorActions() {}

    static String backUp(MaintenanceSite site) {
        long acknowledged = site.newRevision();
        try (var admin = new NodeClient(site.target(), MaintenanceSite.TIMEOUT)) {
            Path file = Files.createTempFile("maintenance-", ".backup");
            try {
                Reply reply = FailedCall.unlessSuccess(admin.save("/v1/backup", file, MaintenanceSite.TIMEOUT));
                long revision =
                        reply.header("parley-revision").map(Long::parseLong).orElse(0L);
                if (revision < acknowledged) {
                    throw new FailedCall("a backup ended at revision " + revision + ", before " + acknowledged);
                }
                return "a backup of " + Files.size(file) + " bytes";
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static String compact(MaintenanceSite site) {
        long revision = site.newRevision() - REVISIONS_KEPT;
        if (revision < 1) {
            return "no history to compact yet";
        }
        site.call("POST", "/v1/compact", "{\"revision\":" + revision + "}");
        return "compacted to revision " + revision;
    }

    static String issueAndRevokeToken(MaintenanceSite site) {
        Machine node = site.target();
        site.call("PUT", "/v1/access/users/" + ROTATING_USER, "{\"roles\":[\"root\"]}");
        Json issued = site.call("POST", "/v1/access/tokens", "{\"user\":\"" + ROTATING_USER + "\"}");
        var credentials = node.credentials().withToken(issued.get("token").asText());
        try (var holder = new NodeClient(node, credentials, MaintenanceSite.TIMEOUT)) {
            FailedCall.unlessSuccess(holder.send("GET", "/v1/members"));
            site.call("DELETE", "/v1/access/tokens/" + issued.get("id").asText(), "");
            Reply afterwards = holder.send("GET", "/v1/members");
            if (afterwards.status() != 401) {
                throw new FailedCall("a revoked token got " + afterwards.describe());
            }
        }
        return "a token worked until it was revoked";
    }

    static String renewCertificates(MaintenanceSite site) {
        Certificate former = certificateOf(site.target());
        site.cluster().renewCertificates();
        MaintenanceSite.await(
                () -> !certificateOf(site.target()).equals(former), () -> "a node kept its former certificate");
        return "a node presented its new certificate";
    }

    private static Certificate certificateOf(Machine node) {
        SSLSocketFactory sockets = node.credentials().tls().orElseThrow().getSocketFactory();
        try (var socket = (SSLSocket)
                sockets.createSocket(node.url().getHost(), node.url().getPort())) {
            socket.setSoTimeout((int) MaintenanceSite.TIMEOUT.toMillis());
            SSLSession session = socket.getSession();
            // A resumed session would show the certificate of its first handshake.
            session.invalidate();
            return session.getPeerCertificates()[0];
        } catch (IOException failure) {
            throw new FailedCall("a handshake failed: " + failure);
        }
    }
}
