package dev.parley.consistency.maintenance;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A method of etcd's gRPC API with its request. The field numbers are those of etcd's rpc.proto, kv.proto and v3lock.proto. */
record EtcdRpc(String method, ProtobufMessage request) {
    private static final String RANGE = "etcdserverpb.KV/Range";
    private static final String WATCH = "etcdserverpb.Watch/Watch";
    private static final String KEEP_ALIVE = "etcdserverpb.Lease/LeaseKeepAlive";
    private static final int DESCEND = 2;
    private static final int BY_MOD_REVISION = 3;

    boolean isStream() {
        return method.equals(WATCH) || method.equals(KEEP_ALIVE);
    }

    /**
     * Whether etcd's Go client sends the call again after this failure. That client repeats no write that reached a node, and its
     * {@code KeepAliveOnce} takes etcd's own errors as final.
     */
    boolean isRetriedAfter(FailedCall failure) {
        return switch (method) {
            case RANGE, WATCH -> failure.isUnavailable();
            case KEEP_ALIVE -> failure.reason() == FailedCall.Reason.TRANSPORT;
            default -> false;
        };
    }

    private static ProtobufMessage named(String name) {
        return ProtobufMessage.EMPTY.with(1, name);
    }

    /** @param directory ends with a slash, which 0 follows in ASCII */
    private static ProtobufMessage below(String directory) {
        return named(directory).with(2, directory.substring(0, directory.length() - 1) + "0");
    }

    static EtcdRpc put(String key, String value) {
        return new EtcdRpc("etcdserverpb.KV/Put", named(key).with(2, value));
    }

    static EtcdRpc putAll(List<String> keys, String value) {
        List<ProtobufMessage> puts = keys.stream()
                .map(key -> ProtobufMessage.EMPTY.with(2, put(key, value).request()))
                .toList();
        return new EtcdRpc("etcdserverpb.KV/Txn", ProtobufMessage.repeated(2, puts));
    }

    static EtcdRpc get(String key) {
        return new EtcdRpc(RANGE, named(key));
    }

    static EtcdRpc list(String directory) {
        return new EtcdRpc(RANGE, below(directory));
    }

    static EtcdRpc count(String directory) {
        return new EtcdRpc(RANGE, below(directory).with(9, 1));
    }

    /** Asks for one key, which the node can only find by reading them all. */
    static EtcdRpc newest(String directory) {
        return new EtcdRpc(RANGE, below(directory).with(3, 1).with(5, DESCEND).with(6, BY_MOD_REVISION));
    }

    static EtcdRpc watch(String directory, long from) {
        return new EtcdRpc(WATCH, ProtobufMessage.EMPTY.with(1, below(directory).with(3, from)));
    }

    static EtcdRpc grant(Duration ttl) {
        return new EtcdRpc("etcdserverpb.Lease/LeaseGrant", ProtobufMessage.EMPTY.with(1, ttl.toSeconds()));
    }

    static EtcdRpc keepAlive(long lease) {
        return new EtcdRpc(KEEP_ALIVE, ProtobufMessage.EMPTY.with(1, lease));
    }

    static EtcdRpc revoke(long lease) {
        return new EtcdRpc("etcdserverpb.Lease/LeaseRevoke", ProtobufMessage.EMPTY.with(1, lease));
    }

    static EtcdRpc lock(String name, long lease) {
        return new EtcdRpc("v3lockpb.Lock/Lock", named(name).with(2, lease));
    }

    static EtcdRpc changePassword(String user, String password) {
        return new EtcdRpc("etcdserverpb.Auth/UserChangePassword", named(user).with(2, password));
    }

    static long revisionOf(ProtobufMessage response) {
        return response.message(1).number(3);
    }

    static Optional<String> valueOf(ProtobufMessage range) {
        return range.messages(2).stream().findFirst().map(item -> item.text(5));
    }

    static long countOf(ProtobufMessage range) {
        return range.number(4);
    }

    static long leaseOf(ProtobufMessage grant) {
        return grant.number(2);
    }

    static long ttlOf(ProtobufMessage keepAlive) {
        return keepAlive.number(3);
    }

    static String keyOf(ProtobufMessage lock) {
        return lock.text(2);
    }

    static boolean isCreated(ProtobufMessage watch) {
        return watch.number(3) != 0;
    }

    /** Returns the revision of each event, or throws if the node has cancelled the watch. */
    static List<Long> eventsOf(ProtobufMessage watch) {
        if (watch.number(4) != 0) {
            throw new FailedCall("the watch was cancelled: " + watch.text(6));
        }
        return watch.messages(11).stream()
                .map(event -> event.message(2).number(3))
                .toList();
    }
}
