package dev.parley.coordination.zookeeper.server;

import java.lang.reflect.Field;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumZooKeeperServer;

/** Shows what ZooKeeper holds where it has no public accessor. A field that a new release has renamed fails the test. */
final class ZooKeeperInternals {
    private ZooKeeperInternals() {}

    static ZooKeeperServer serverOf(EmbeddedZooKeeper serving) {
        return (ZooKeeperServer) field(serving.serving().orElseThrow(), "zooKeeper");
    }

    static QuorumPeer peerOf(EmbeddedZooKeeper serving) {
        return ((QuorumZooKeeperServer) serverOf(serving)).self;
    }

    /** @param owner an object, or the class of a static field */
    static Object field(Object owner, String name) {
        Class<?> first = owner instanceof Class<?> named ? named : owner.getClass();
        for (Class<?> type = first; type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    return read(field, owner);
                }
            }
        }
        throw new AssertionError(first.getName() + " has no field " + name);
    }

    private static Object read(Field field, Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException denied) {
            throw new LinkageError(field + " cannot be read", denied);
        }
    }
}
