package dev.parley.http.api.settings;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.http.api.poll.EventWriter;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.RequestLimits;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Settings of the HTTP server.
 *
 * @param address to listen on; {@code 127.0.0.1} keeps other machines out
 * @param port 1 to 65535, or 0 for a free one
 * @param node the id of this node, which every answer carries in {@code Parley-Node}
 * @param cluster the id of the cluster
 * @param version of this program
 * @param corsOrigins that may use this node from a browser, beside the addresses of the members; {@code *} allows any
 * @param limits what one request may bring
 * @param silenceMax the longest silence of a watch; then a bookmark or a ping shows that both sides live
 * @param hookHosts that hooks may be sent to, see {@link dev.parley.coordination.hook.HookTarget#isAmong}
 * @param heapBytes that large bodies and answers may take together, see {@link HeapShare}
 * @param etcdPort another port to listen on
 * @param etcd the settings of the etcd API
 * @param hosts the names that clients may use for this node
 * @param tls empty: every port takes plain text only
 * @param admission what the operator demands of clients, or spares them
 * @param sealingKeys seal and open the secrets of the configuration
 * @param staleSpringReads whether {@code /spring} answers from this node's replica while the cluster has no majority
 */
public record HttpConfig(
        String address,
        int port,
        String node,
        String cluster,
        String version,
        List<String> corsOrigins,
        RequestLimits limits,
        Duration silenceMax,
        List<String> hookHosts,
        long heapBytes,
        Optional<Integer> etcdPort,
        EtcdCompatibility etcd,
        Hosts hosts,
        Optional<NodeTls> tls,
        Admission admission,
        SealingKeys sealingKeys,
        boolean staleSpringReads) {
    /**
     * Names of this node, beside those of the members and of this machine.
     *
     * @param known each a host, perhaps with a port, or a URL
     * @param refusesOthers whether requests under other names are refused, and not only logged
     */
    public record Hosts(List<String> known, boolean refusesOthers) {
        public Hosts {
            known = List.copyOf(known);
        }
    }

    /**
     * What differs from node to node in who is served. The rights are the same on all.
     *
     * @param requiresCertificates whether a node with TLS refuses clients that show none
     * @param opensMetrics whether {@code /metrics} takes no right
     * @param commonNameAsUser whether a client's certificate identifies the user with its common name
     * @param localClients present if clients on other machines need TLS and enforced access control; recognizes the addresses that do not
     */
    public record Admission(
            boolean requiresCertificates,
            boolean opensMetrics,
            boolean commonNameAsUser,
            Optional<Predicate<InetAddress>> localClients) {
        /** For a node that treats clients alike wherever they are. */
        public Admission(boolean requiresCertificates, boolean opensMetrics, boolean commonNameAsUser) {
            this(requiresCertificates, opensMetrics, commonNameAsUser, Optional.empty());
        }
    }

    public HttpConfig {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("port must be 0 to 65535, was " + port);
        }
        corsOrigins = List.copyOf(corsOrigins);
        hookHosts = List.copyOf(hookHosts);
    }

    /** With the default of every other setting. */
    public HttpConfig(String address, int port, String node, String cluster, String version, List<String> corsOrigins) {
        this(
                address,
                port,
                node,
                cluster,
                version,
                corsOrigins,
                RequestLimits.AGREED,
                EventWriter.SILENCE_MAX,
                List.of(),
                HeapShare.bytesOfThisHeap(),
                Optional.empty(),
                EtcdCompatibility.DEFAULT,
                new Hosts(List.of(), true),
                Optional.empty(),
                new Admission(false, false, false),
                SealingKeys.NONE,
                false);
    }

    public HttpConfig withLimits(RequestLimits other) {
        return with(
                other,
                silenceMax,
                hookHosts,
                heapBytes,
                etcdPort,
                etcd,
                hosts,
                tls,
                admission,
                sealingKeys,
                staleSpringReads);
    }

    public HttpConfig withSilenceMax(Duration other) {
        return with(
                limits,
                other,
                hookHosts,
                heapBytes,
                etcdPort,
                etcd,
                hosts,
                tls,
                admission,
                sealingKeys,
                staleSpringReads);
    }

    public HttpConfig withHookHosts(List<String> other) {
        return with(
                limits,
                silenceMax,
                other,
                heapBytes,
                etcdPort,
                etcd,
                hosts,
                tls,
                admission,
                sealingKeys,
                staleSpringReads);
    }

    public HttpConfig withHeapBytes(long other) {
        return with(
                limits,
                silenceMax,
                hookHosts,
                other,
                etcdPort,
                etcd,
                hosts,
                tls,
                admission,
                sealingKeys,
                staleSpringReads);
    }

    public HttpConfig withEtcdPort(Optional<Integer> other) {
        return with(
                limits,
                silenceMax,
                hookHosts,
                heapBytes,
                other,
                etcd,
                hosts,
                tls,
                admission,
                sealingKeys,
                staleSpringReads);
    }

    public HttpConfig withEtcd(EtcdCompatibility other) {
        return with(
                limits,
                silenceMax,
                hookHosts,
                heapBytes,
                etcdPort,
                other,
                hosts,
                tls,
                admission,
                sealingKeys,
                staleSpringReads);
    }

    public HttpConfig withHosts(Hosts other) {
        return with(
                limits,
                silenceMax,
                hookHosts,
                heapBytes,
                etcdPort,
                etcd,
                other,
                tls,
                admission,
                sealingKeys,
                staleSpringReads);
    }

    public HttpConfig withTls(Optional<NodeTls> other) {
        return with(
                limits,
                silenceMax,
                hookHosts,
                heapBytes,
                etcdPort,
                etcd,
                hosts,
                other,
                admission,
                sealingKeys,
                staleSpringReads);
    }

    public HttpConfig withAdmission(Admission other) {
        return with(
                limits,
                silenceMax,
                hookHosts,
                heapBytes,
                etcdPort,
                etcd,
                hosts,
                tls,
                other,
                sealingKeys,
                staleSpringReads);
    }

    public HttpConfig withSealingKeys(SealingKeys other) {
        return with(
                limits,
                silenceMax,
                hookHosts,
                heapBytes,
                etcdPort,
                etcd,
                hosts,
                tls,
                admission,
                other,
                staleSpringReads);
    }

    public HttpConfig withStaleSpringReads(boolean other) {
        return with(
                limits, silenceMax, hookHosts, heapBytes, etcdPort, etcd, hosts, tls, admission, sealingKeys, other);
    }

    private HttpConfig with(
            RequestLimits newLimits,
            Duration newSilence,
            List<String> newHookHosts,
            long newBytes,
            Optional<Integer> newPort,
            EtcdCompatibility newEtcd,
            Hosts newHosts,
            Optional<NodeTls> newTls,
            Admission newAdmission,
            SealingKeys newKeys,
            boolean newStaleSpringReads) {
        return new HttpConfig(
                address,
                port,
                node,
                cluster,
                version,
                corsOrigins,
                newLimits,
                newSilence,
                newHookHosts,
                newBytes,
                newPort,
                newEtcd,
                newHosts,
                newTls,
                newAdmission,
                newKeys,
                newStaleSpringReads);
    }
}
