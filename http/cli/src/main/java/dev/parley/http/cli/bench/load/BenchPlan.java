package dev.parley.http.cli.bench.load;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * What to measure.
 *
 * @param targets connections are spread over them
 * @param connections each has one request under way
 * @param keys how many different ones, 1 to 999,999,999
 * @param readPercent of {@link Workload#MIXED}
 * @param linesPerBulk of {@link Workload#BULK}
 * @param threads that drive the connections
 * @param access how they get in
 */
public record BenchPlan(
        List<InetSocketAddress> targets,
        Protocol protocol,
        Workload workload,
        int connections,
        Duration duration,
        Duration warmup,
        int keys,
        int valueBytes,
        int readPercent,
        int linesPerBulk,
        int threads,
        BenchAccess access) {

    public BenchPlan {
        targets = List.copyOf(targets);
    }

    /** Of nodes that are open to everybody. */
    public BenchPlan(
            List<InetSocketAddress> targets,
            Protocol protocol,
            Workload workload,
            int connections,
            Duration duration,
            Duration warmup,
            int keys,
            int valueBytes,
            int readPercent,
            int linesPerBulk,
            int threads) {
        this(
                targets,
                protocol,
                workload,
                connections,
                duration,
                warmup,
                keys,
                valueBytes,
                readPercent,
                linesPerBulk,
                threads,
                BenchAccess.OPEN);
    }

    /** The same targets and keys, other work. */
    public BenchPlan with(Workload other, int connectionsThen, Duration durationThen) {
        return new BenchPlan(
                targets,
                protocol,
                other,
                connectionsThen,
                durationThen,
                Duration.ZERO,
                keys,
                valueBytes,
                readPercent,
                linesPerBulk,
                threads,
                access);
    }

    public BenchPlan withKeys(int count) {
        return new BenchPlan(
                targets,
                protocol,
                workload,
                connections,
                duration,
                warmup,
                count,
                valueBytes,
                readPercent,
                linesPerBulk,
                threads,
                access);
    }

    /** The same work by another protocol. */
    public BenchPlan by(Protocol other) {
        return new BenchPlan(
                targets,
                other,
                workload,
                connections,
                duration,
                warmup,
                keys,
                valueBytes,
                readPercent,
                linesPerBulk,
                threads,
                access);
    }

    /** How nodes are spoken to. */
    public enum Protocol {
        PARLEY,
        /** The JSON gateway of etcd. */
        ETCD,
        /** etcd's gRPC API, which Parley has as well. The clients of a thread share one connection to each target. */
        GRPC;

        public boolean knows(Workload workload) {
            return switch (workload) {
                case PUT, GET, GET_STALE, FILL -> true;
                case KUBERNETES -> this == GRPC;
                case FLEET -> this != ETCD;
                case MIXED, BULK, LOCK, EVENTS -> this != GRPC;
            };
        }
    }

    public enum Workload {
        /** One key a request. */
        PUT,
        /** Linearizable. */
        GET,
        GET_STALE,
        /** Puts and linearizable gets. */
        MIXED,
        /** Many puts in one request. */
        BULK,
        /** Acquires a lock that {@link #CLIENTS_PER_LOCK} connections want, and releases it at once. */
        LOCK,
        /** Each connection is a stream of all that {@link #WRITERS} other connections put. Events are counted. */
        EVENTS,
        /** The calls of a Kubernetes API server on {@code keys} pods; see {@link KubernetesLoad}. */
        KUBERNETES,
        /** Each connection is a client that waits for changes of its configuration; see {@link FleetLoad}. */
        FLEET,
        /** Every key once, in order; what reading workloads begin with. */
        FILL;

        public static final int CLIENTS_PER_LOCK = 8;
        public static final int WRITERS = 8;
        public static final int KUBERNETES_PODS = 10_000;

        public boolean reads() {
            return this == GET || this == GET_STALE || this == MIXED;
        }
    }
}
