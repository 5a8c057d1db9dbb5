package dev.parley.coordination.zookeeper.server;

import dev.parley.store.storage.FullDiskWait;
import java.io.FileNotFoundException;
import java.net.BindException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The server could not start. The message says what happened, and to which port, address or path. */
public final class ServerStartException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** What has to change before the server can start. */
    public enum Obstacle {
        /** Another program listens at the port. */
        PORT_TAKEN,
        /** This machine has no such address, or nobody knows the name. */
        ADDRESS,
        /** The disk is full. */
        DISK_FULL,
        /** This user may not use the files. */
        PERMISSION,
        /** None of these; the cause says more. */
        OTHER
    }

    private final Obstacle obstacle;

    private ServerStartException(Obstacle obstacle, String message, Throwable cause) {
        super(message, cause);
        this.obstacle = obstacle;
    }

    public Obstacle obstacle() {
        return obstacle;
    }

    static ServerStartException portTaken(int port, Throwable cause) {
        return new ServerStartException(
                Obstacle.PORT_TAKEN, "port " + port + " for the embedded ZooKeeper is already in use", cause);
    }

    static ServerStartException of(EmbeddedConfig config, Throwable failure) {
        if (failure instanceof ServerStartException known) {
            return known;
        }
        List<Throwable> causes = Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .toList();
        Optional<Throwable> bind =
                causes.stream().filter(ServerStartException::isBindFailure).findFirst();
        if (bind.isPresent()) {
            return String.valueOf(bind.get().getMessage()).contains("already in use")
                    ? portTaken(config.clientPort(), failure)
                    : new ServerStartException(
                            Obstacle.ADDRESS,
                            "the embedded ZooKeeper cannot listen on " + config.clientHost() + ":" + config.clientPort()
                                    + " (" + bind.get().getMessage() + ")",
                            failure);
        }
        if (first(causes, UnknownHostException.class).isPresent()
                || first(causes, UnresolvedAddressException.class).isPresent()) {
            return new ServerStartException(
                    Obstacle.ADDRESS,
                    "cannot resolve " + config.clientHost() + ", the listen address of the embedded ZooKeeper",
                    failure);
        }
        Throwable root = causes.getLast();
        String where = "the embedded ZooKeeper cannot use its data in " + config.dataDir();
        if (FullDiskWait.isDiskFull(failure)) {
            return new ServerStartException(Obstacle.DISK_FULL, where + ": the disk is full", failure);
        }
        boolean denied = root instanceof AccessDeniedException
                || root instanceof FileNotFoundException
                        && String.valueOf(root.getMessage()).contains("denied");
        if (denied) {
            return new ServerStartException(
                    Obstacle.PERMISSION, where + ": permission denied for " + root.getMessage(), failure);
        }
        return new ServerStartException(Obstacle.OTHER, where + ": " + root, failure);
    }

    /** With TLS on Linux, ZooKeeper listens through Netty's native transport, which throws no {@link BindException}. */
    private static boolean isBindFailure(Throwable cause) {
        return cause instanceof BindException
                || String.valueOf(cause.getMessage()).startsWith("bind(..) failed");
    }

    private static Optional<Throwable> first(List<Throwable> causes, Class<? extends Throwable> type) {
        return causes.stream().filter(type::isInstance).findFirst();
    }
}
