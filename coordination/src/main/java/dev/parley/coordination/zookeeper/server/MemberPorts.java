package dev.parley.coordination.zookeeper.server;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;

/**
 * The ports at which a member of an ensemble listens. ZooKeeper opens some of them only when it leads, and never says which one was
 * taken.
 */
final class MemberPorts {
    /** A process that is just ending may still hold them. */
    private static final int TRIES = 10;

    private static final long AGAIN_MILLIS = 100;

    private MemberPorts() {}

    /** @throws ServerStartException when another program keeps one of them */
    static void awaitFree(EmbeddedConfig config) {
        EmbeddedConfig.Peer self = config.peers().stream()
                .filter(peer -> peer.id() == config.myId())
                .findFirst()
                .orElseThrow();
        awaitFree(config.clientHost(), config.clientPort());
        awaitFree(self);
    }

    /** As {@link #awaitFree(EmbeddedConfig)}, for the ports between servers only. */
    static void awaitFree(EmbeddedConfig.Peer self) {
        awaitFree(self.host(), self.quorumPort());
        awaitFree(self.host(), self.electionPort());
    }

    private static void awaitFree(String host, int port) {
        Optional<BindException> taken = taken(host, port);
        for (int tries = 1; taken.isPresent(); tries++) {
            if (tries == TRIES) {
                throw ServerStartException.portTaken(port, taken.get());
            }
            pause();
            taken = taken(host, port);
        }
    }

    /** Other failures pass: ZooKeeper keeps trying, because the name of a new pod may come to DNS after the pod. */
    private static Optional<BindException> taken(String host, int port) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(host, port));
            return Optional.empty();
        } catch (BindException failure) {
            boolean inUse = String.valueOf(failure.getMessage()).contains("already in use");
            return inUse ? Optional.of(failure) : Optional.empty();
        } catch (IOException unknownAddress) {
            return Optional.empty();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(AGAIN_MILLIS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a port to become free", interrupted);
        }
    }
}
