package dev.parley.coordination.failure;

import java.time.Duration;
import java.util.Locale;

/**
 * The last failure at one port of one peer or server.
 *
 * @param detail what the operating system, a library or the other side said; may be empty
 * @param lasted the time between the first and the last of the consecutive failures
 */
public record FailedConnection(Port port, String address, FailureCause cause, String detail, Duration lasted) {
    /** What the node tried to use at the address. */
    public enum Port {
        HTTP("the node"),
        ELECTION("ZooKeeper's election port"),
        QUORUM("ZooKeeper's quorum port"),
        CLIENT("ZooKeeper's client port"),
        LOGIN("ZooKeeper");

        private final String description;

        Port(String description) {
            this.description = description;
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A ZooKeeper server closes each client's connection for as long as it has no quorum, whatever the cause. */
    public boolean isClosedByZooKeeper() {
        return port == Port.CLIENT && cause == FailureCause.CLOSED;
    }

    /** A sentence without its subject, which is the node. */
    public String text() {
        return "cannot connect to " + port.description + " at " + address + ": " + cause.description()
                + (detail.isEmpty() ? "" : " (" + detail + ")");
    }
}
