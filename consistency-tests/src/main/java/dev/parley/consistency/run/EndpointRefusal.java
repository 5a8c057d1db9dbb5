package dev.parley.consistency.run;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Endpoints;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Recognizes a node that will never serve the suite, so that a run need not wait for it to become ready. */
final class EndpointRefusal {
    private EndpointRefusal() {}

    /** Returns why the node refuses the suite, as a sentence without a period; nothing if it accepts the suite, or may do so later. */
    static Optional<String> of(NodeClient node, String prefix) {
        Reply reply = node.send("GET", "/v1/kv?count_only=true&consistency=stale&prefix=" + prefix);
        String name = node.base().toString();
        String error = reply.describe().toLowerCase(Locale.ROOT);
        if (refusesCertificate(error)) {
            return Optional.of(
                    node.credentials().environment().containsKey("PARLEY_CERTIFICATE_FILE")
                            ? name
                                    + " does not trust the client certificate in PARLEY_CERTIFICATE_FILE; use one that the cluster's CA has issued and that has not expired"
                            : name
                                    + " requires a client certificate; set PARLEY_CERTIFICATE_FILE to a file with a certificate and its key");
        }
        if (error.contains("not-secured")) {
            return Optional.of(name + " serves other machines only over TLS and with enforced access control;"
                    + " secure the cluster, or set http.allow-plaintext on its nodes");
        }
        if (reply.status() == 401) {
            return Optional.of(
                    node.credentials().environment().containsKey("PARLEY_ACCESS_FILE")
                            ? name + " rejects the token in PARLEY_ACCESS_FILE"
                            : name + " requires credentials; set PARLEY_ACCESS_FILE to a file with a token");
        }
        if (reply.status() == 403) {
            return Optional.of(name + " does not let this user read the keys below " + prefix
                    + "; set PARLEY_ACCESS_FILE to the token of a user who may read and write there");
        }
        if (error.contains("pkix") || error.contains("certificate_unknown")) {
            return Optional.of("the certificate of " + name
                    + " cannot be verified; check the host name, and set PARLEY_CA_FILE to the certificate of its CA");
        }
        if (error.contains("plaintext connection") || error.contains("unsupported or unrecognized ssl")) {
            return Optional.of(name + " does not use TLS; begin its URL with http://");
        }
        if (error.startsWith(NodeClient.CONNECTION_LOST) && name.startsWith("http:") && speaksTls(name)) {
            return Optional.of(name + " requires TLS; begin its URL with https://");
        }
        return Optional.empty();
    }

    /** A node refuses with a response. A proxy, or a node that cannot verify the certificate, refuses with an alert of TLS. */
    private static boolean refusesCertificate(String error) {
        return error.contains("certificate-required")
                || (error.contains("received fatal alert")
                        && (error.contains("certificate") || error.contains("unknown_ca")));
    }

    /** Returns the sentence, without a period, for a node that has not responded for so long. */
    static String unreachable(URI url, Duration waited) {
        return url + " did not respond within " + waited.toSeconds()
                + " s; check the address, and that the node is running";
    }

    private static boolean speaksTls(String plainUrl) {
        var secure = new Endpoints(List.of(URI.create(plainUrl.replaceFirst("http", "https"))));
        Reply reply = MachineProbe.ask(secure.machines().getFirst(), "GET", "/livez");
        return reply.status() != 0 || reply.describe().contains("PKIX");
    }
}
