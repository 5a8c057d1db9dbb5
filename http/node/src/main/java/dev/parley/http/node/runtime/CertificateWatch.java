package dev.parley.http.node.runtime;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.tls.CertificateChecks;
import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.coordination.tls.NodeCertificates.Unusable;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.store.view.ClusterEvents.Field;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the files of this node's certificates. One thread. */
public final class CertificateWatch {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);
    private static final Duration EVERY = Duration.ofSeconds(5);
    private static final Pattern SCHEME_OR_PORT = Pattern.compile("^\\w+://|(:\\d+)?/?$");

    private final NodeTls tls;
    private final EventLog events;
    private final Consumer<NodeCertificates> use;
    private final LongSupplier epochMillis;
    private String told = "";

    /** The CAs for clients at the previous look, if the files as a whole were unusable then. */
    private Optional<List<X509Certificate>> pendingAuthorities = Optional.empty();

    /** @param use what else reads certificates gets the new ones */
    public CertificateWatch(NodeTls tls, EventLog events, Consumer<NodeCertificates> use, LongSupplier epochMillis) {
        this.tls = tls;
        this.use = use;
        this.events = events;
        this.epochMillis = epochMillis;
    }

    /**
     * Reads the certificates at startup, and logs why some peer or client may reject them.
     *
     * @return empty without TLS
     * @throws StartFailure when the certificates cannot be used
     */
    public static Optional<NodeTls> open(NodeConfig config, LongSupplier epochMillis) {
        return config.tls().map(settings -> {
            Instant now = Instant.ofEpochMilli(epochMillis.getAsLong());
            try {
                NodeTls tls = NodeTls.open(settings.mode(), settings.files(), hosts(config), now);
                warnings(config, tls.certificates(), now).forEach(why -> LOG.atWarn()
                        .addKeyValue("why", why)
                        .log("clients or other nodes may reject this node's certificate"));
                return tls;
            } catch (Unusable unusable) {
                throw new StartFailure(String.valueOf(unusable.getMessage()), unusable);
            }
        });
    }

    /** See {@link CertificateChecks#warnings}. The configuration must have TLS. */
    public static List<String> warnings(NodeConfig config, NodeCertificates certificates, Instant now) {
        return CertificateChecks.warnings(
                config.tls().orElseThrow().files(), certificates, hosts(config).getFirst(), now);
    }

    /** The hosts at which the node is reached, starting with the one that it advertises. */
    private static List<String> hosts(NodeConfig config) {
        List<String> places = new ArrayList<>(List.of(config.http().advertiseUrl()));
        places.addAll(config.urlsHere());
        places.addAll(config.http().hosts());
        if (config.zookeeper() instanceof ZooKeeperSettings.Embedded embedded) {
            places.add(embedded.self().url());
        }
        return places.stream()
                .map(place -> SCHEME_OR_PORT.matcher(place).replaceAll(""))
                .distinct()
                .toList();
    }

    /** Until the node stops. */
    public void run(StopSignal pause) {
        while (pause.of(EVERY)) {
            look();
        }
    }

    void look() {
        NodeCertificates before = tls.certificates();
        try {
            reload(Instant.ofEpochMilli(epochMillis.getAsLong()));
        } finally {
            if (tls.certificates().lacksAuthorityOf(before)) {
                tls.recheckConnections();
            }
        }
    }

    /** Certificates that cannot be used are reported once, and those before them stay in use. */
    private void reload(Instant now) {
        try {
            if (tls.reload(now)) {
                use.accept(tls.certificates());
                String expiry = tls.expiry().toString();
                LOG.atInfo().addKeyValue("expires", expiry).log("loaded the new certificates");
                events.add(Event.SYSTEM, "certificate_renewed", "", new Field("expires", expiry));
            }
            told = "";
            pendingAuthorities = Optional.empty();
        } catch (Unusable unusable) {
            String why = String.valueOf(unusable.getMessage());
            if (!why.equals(told)) {
                told = why;
                LOG.atError()
                        .addKeyValue("why", why)
                        .log("could not load the new certificates; the previous ones remain in use");
                events.add(Event.SYSTEM, "certificate_refused", "", new Field("why", why));
            }
            followClientAuthorities(now);
        }
    }

    /**
     * Removing a CA for clients must take effect even if that leaves its file empty, or another file is unusable. Two looks in a row have
     * to agree, because a file is also empty for a moment while it is being rewritten.
     */
    private void followClientAuthorities(Instant now) {
        Optional<List<X509Certificate>> listed = tls.readClientAuthorities()
                .filter(authorities -> !authorities.equals(tls.certificates().clientAuthorities()));
        if (listed.isPresent() && listed.equals(pendingAuthorities)) {
            tls.trustClientsOf(listed.get(), now);
            LOG.atWarn().addKeyValue("count", listed.get().size()).log("loaded only the CAs for clients");
        }
        pendingAuthorities = listed;
    }
}
