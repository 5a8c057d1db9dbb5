package dev.parley.http.node;

import dev.parley.http.api.NodeServices;
import dev.parley.http.api.access.EnforcementMark;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.audit.AuditWriter;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.TlsSettings;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.network.LocalAddress;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.http.server.AddressUnavailable;
import dev.parley.http.server.ParleyHttp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Where a node listens, and by which names it is addressed. */
record HttpPort(NodeConfig config, String version) {
    /** @throws StartFailure when an address is not one of this machine */
    void requireAddresses() {
        LocalAddress.problem(config.http().address()).ifPresent(problem -> {
            throw new StartFailure(problem + "; choose another http.address with --address");
        });
        if (config.zookeeper() instanceof ZooKeeperSettings.Embedded embedded) {
            LocalAddress.problem(embedded.address()).ifPresent(problem -> {
                throw new StartFailure(problem + "; choose another address with --zookeeper.embedded.address");
            });
        }
    }

    /** @throws StartFailure when another program has the port */
    ParleyHttp listen(
            String node,
            ClusterAccess cluster,
            NodeServices services,
            AuditWriter audit,
            EnforcementMark mark,
            CompletableFuture<?> mayServeGrpc) {
        var http = new HttpConfig(
                        config.http().address(),
                        config.http().port(),
                        node,
                        cluster.id(),
                        version,
                        config.http().corsOrigins())
                .withLimits(config.limits())
                .withHookHosts(config.http().allowedHookHosts())
                .withEtcdPort(config.http().etcdPort())
                .withEtcd(config.http().etcd())
                .withHosts(hosts())
                .withTls(cluster.tls())
                .withSealingKeys(config.sealingKeys())
                .withStaleSpringReads(config.http().staleSpringReads())
                .withAdmission(new HttpConfig.Admission(
                        config.requiresClientCertificates(),
                        config.http().opensMetrics(),
                        config.tls().filter(TlsSettings::commonNameAsUser).isPresent(),
                        config.restrictsOtherMachines() ? Optional.of(LocalAddress::isOwn) : Optional.empty()));
        try {
            return ParleyHttp.listen(http, services, audit, mark, mayServeGrpc);
        } catch (AddressUnavailable unavailable) {
            boolean isMain = unavailable.port() == config.http().port();
            String flag = isMain ? "--port" : "--etcd.port";
            throw new StartFailure(unavailable.getMessage() + "; choose another one with " + flag, unavailable);
        }
    }

    /** Members ask each other before the list of members is known. */
    HttpConfig.Hosts hosts() {
        List<String> known = new ArrayList<>(config.http().hosts());
        known.add(config.http().advertiseUrl());
        if (config.zookeeper() instanceof ZooKeeperSettings.Embedded embedded) {
            embedded.peers().forEach(peer -> known.add(peer.url()));
        }
        return new HttpConfig.Hosts(
                known, config.http().isLoopback() || !config.http().hosts().isEmpty());
    }
}
