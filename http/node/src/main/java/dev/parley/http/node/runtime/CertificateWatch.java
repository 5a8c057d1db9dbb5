package dev.parley.http.node.runtime;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.coordination.tls.NodeCertificates.Unusable;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.http.node.config.TlsSettings;
import dev.parley.store.view.ClusterEvents.Field;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the files of this node's certificates. One thread. */
public final class CertificateWatch {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);
    private static final Duration EVERY = Duration.ofSeconds(5);

    private final NodeTls tls;
    private final EventLog events;
    private final Consumer<NodeCertificates> use;
    private final LongSupplier epochMillis;
    private String told = "";

    /** @param use what else reads certificates gets the new ones */
    public CertificateWatch(NodeTls tls, EventLog events, Consumer<NodeCertificates> use, LongSupplier epochMillis) {
        this.tls = tls;
        this.use = use;
        this.events = events;
        this.epochMillis = epochMillis;
    }

    /** @throws StartFailure when the certificates cannot be used */
    public static NodeTls open(TlsSettings settings, LongSupplier epochMillis) {
        try {
            return NodeTls.open(settings.mode(), settings.directory(), Instant.ofEpochMilli(epochMillis.getAsLong()));
        } catch (Unusable unusable) {
            throw new StartFailure(String.valueOf(unusable.getMessage()), unusable);
        }
    }

    /** Until the node stops. */
    public void run(StopSignal pause) {
        while (pause.of(EVERY)) {
            look();
        }
    }

    /** Certificates that cannot be used are reported once, and those before them stay in use. */
    void look() {
        try {
            if (tls.reload(Instant.ofEpochMilli(epochMillis.getAsLong()))) {
                use.accept(tls.certificates());
                String expiry = tls.certificates().self().expiry().toString();
                LOG.atInfo().addKeyValue("expires", expiry).log("new certificates are in use");
                events.add(Event.SYSTEM, "certificate_renewed", "", new Field("expires", expiry));
            }
            told = "";
        } catch (Unusable unusable) {
            String why = String.valueOf(unusable.getMessage());
            if (!why.equals(told)) {
                told = why;
                LOG.atError().addKeyValue("why", why).log("new certificates are not used");
                events.add(Event.SYSTEM, "certificate_refused", "", new Field("why", why));
            }
        }
    }
}
