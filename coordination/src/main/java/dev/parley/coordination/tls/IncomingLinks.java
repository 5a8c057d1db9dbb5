package dev.parley.coordination.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The links that other nodes have opened to this one, with the certificates that admitted them. A link outlives its CA, because closing
 * all links at once would cost the cluster its quorum, so an operator has to learn which links are left. Thread-safe.
 */
public final class IncomingLinks {
    private record Link(List<X509Certificate> chain, String address, BooleanSupplier isOpen) {
        String peer() {
            return Certificates.commonName(chain.getFirst())
                    .map(name -> name + " at " + address)
                    .orElse(address);
        }
    }

    private final Map<Object, Link> byConnection = new ConcurrentHashMap<>();
    private final Supplier<NodeCertificates> certificates;

    IncomingLinks(Supplier<NodeCertificates> certificates) {
        this.certificates = certificates;
    }

    /** @param chain a node's certificate, and its issuers */
    public void add(Object connection, List<X509Certificate> chain, String address, BooleanSupplier isOpen) {
        forgetClosed();
        byConnection.put(connection, new Link(List.copyOf(chain), address, isOpen));
    }

    /** Names the peers with an open link whose CA has been removed. A certificate that has only expired does not count. */
    public List<String> peersOfRemovedAuthorities() {
        forgetClosed();
        List<X509Certificate> authorities = certificates.get().nodeAuthorities();
        return byConnection.values().stream()
                .filter(link -> !Certificates.leadsTo(link.chain(), authorities))
                .map(Link::peer)
                .distinct()
                .sorted()
                .toList();
    }

    private void forgetClosed() {
        byConnection.values().removeIf(link -> !link.isOpen().getAsBoolean());
    }
}
