package dev.parley.http.cli.doctor;

import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.http.api.cluster.peer.PublishedSecret;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Units;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.network.LocalAddress;
import dev.parley.http.node.runtime.CertificateWatch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Looks whether a node with valid settings would find on this machine what it needs. Changes nothing. */
public final class ConfigCheck {
    private final NodeConfig config;
    private final List<Diagnosis> findings = new ArrayList<>();

    private ConfigCheck(NodeConfig config) {
        this.config = config;
    }

    /** @param folder in which the node has to start; empty: here, as far as its files tell */
    public static List<Diagnosis> of(NodeConfig config, Optional<Path> folder) {
        var check = new ConfigCheck(config);
        check.findings.add(Diagnosis.ok("the settings are valid"
                + folder.map(place -> " if the node is started in " + place + ", the directory that contains its files")
                        .orElse("")));
        check.data();
        check.ports();
        check.certificates();
        if (PublishedSecret.isAmong(config.secret(), config.otherSecrets())) {
            check.findings.add(Diagnosis.warning("the node " + PublishedSecret.FINDING, PublishedSecret.REMEDY));
        }
        return check.findings;
    }

    private void data() {
        Path directory = config.dataDirectory().toAbsolutePath();
        Path existing = directory;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            findings.add(Diagnosis.error(
                    "the current user cannot write to " + existing,
                    "run this check as the user who runs the node, or give that user write access to " + existing));
            return;
        }
        long free = existing.toFile().getUsableSpace();
        long reserve = config.storage().reserveBytes();
        if (free < reserve) {
            findings.add(Diagnosis.error(
                    (free >> 20) + " MiB are free in " + existing + ", but storage.reserve requires "
                            + Units.formatBytes(reserve),
                    "free some disk space, or choose another data.directory"));
        } else {
            findings.add(Diagnosis.ok((free >> 20) + " MiB are free for the data in " + directory));
        }
    }

    private void ports() {
        String address = config.http().address();
        port(address, config.http().port(), "http.port");
        config.http().etcdPort().ifPresent(port -> port(address, port, "etcd.port"));
        if (config.zookeeper() instanceof ZooKeeperSettings.Embedded embedded) {
            boolean alone = embedded.others().isEmpty();
            String setting = alone ? "zookeeper.embedded.client-port" : "port in zookeeper.embedded.peers";
            ZooKeeperPeer self = embedded.self();
            port(embedded.address(), self.clientPort(), setting);
            if (!alone) {
                port(self.host(), self.quorumPort(), setting);
                port(self.host(), self.electionPort(), setting);
            }
        }
    }

    /** @param setting that chooses the port */
    private void port(String address, int port, String setting) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(address), port));
            findings.add(Diagnosis.ok("port " + port + " is free at " + address));
        } catch (UnknownHostException unknown) {
            findings.add(Diagnosis.error(
                    "cannot resolve the host " + address + ", on which the node should listen (" + setting + ": " + port
                            + ")",
                    "configure an address that belongs to this machine"));
        } catch (IOException taken) {
            findings.add(Diagnosis.error(
                    "the node cannot listen on " + address + ", port " + port + ": " + taken.getMessage(),
                    LocalAddress.problem(address).isPresent()
                            ? "configure an address that belongs to this machine"
                            : "this is expected if the node is already running; otherwise choose another " + setting));
        }
    }

    private void certificates() {
        if (config.tls().isPresent()) {
            try {
                var certificates = NodeCertificates.read(config.tls().get().files(), Instant.now());
                List<String> warnings = CertificateWatch.warnings(config, certificates, Instant.now());
                warnings.forEach(warning -> findings.add(Diagnosis.warning(warning, "replace the certificate")));
                if (warnings.isEmpty()) {
                    findings.add(Diagnosis.ok("the certificates are valid"));
                }
            } catch (NodeCertificates.Unusable unusable) {
                findings.add(Diagnosis.error(
                        String.valueOf(unusable.getMessage()),
                        "fix the file, its permissions or its password; to renew a certificate"
                                + " from parley cert create, run that command with the same --out"));
            }
        } else if (!config.isForThisMachine() && !config.http().allowPlaintext()) {
            findings.add(Diagnosis.warning(
                    config.restrictsOtherMachines()
                            ? "the node will refuse clients on other machines, because its traffic is not encrypted"
                            : "other machines can reach the node, but its traffic is not encrypted",
                    "create certificates with parley cert create, or set http.allow-plaintext if this"
                            + " is intended"));
        }
    }
}
