package dev.parley.http.cli.bench.load;

import com.google.protobuf.ByteString;
import dev.parley.http.cli.bench.load.BenchPlan.Workload;
import dev.parley.http.cli.bench.load.GrpcClient.Connection;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.etcd.message.PutResponse;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.etcd.message.RangeResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** Puts or gets by gRPC. Each client is a closed loop, and the clients of one target share a connection, as they do in etcd's Go client. */
final class GrpcLoop {
    private final BenchPlan plan;
    private final Requests requests;
    private final LongSupplier nanos;
    private final Tally tally;
    private final long endNanos;
    private int callsInFlight;

    /** The revision of the latest response. A linearizable call that starts afterwards must not answer from an older one. */
    private long newestRevision;

    GrpcLoop(BenchPlan plan, Requests requests, LongSupplier nanos, long startNanos) {
        this.plan = plan;
        this.requests = requests;
        this.nanos = nanos;
        long measureFrom = startNanos + plan.warmup().toNanos();
        this.tally = new Tally(measureFrom);
        this.endNanos = measureFrom + plan.duration().toNanos();
    }

    Tally run(int clients, int firstTarget) {
        try (var client = new GrpcClient()) {
            int targets = plan.targets().size();
            List<Connection> connections = new ArrayList<>();
            for (int i = 0; i < Math.min(clients, targets); i++) {
                connections.add(client.connect(plan.targets().get((firstTarget + i) % targets)));
            }
            for (int i = 0; i < clients; i++) {
                next(connections.get(i % connections.size()));
            }
            while (callsInFlight > 0 && client.hasConnections() && tally.isMeasuring(nanos.getAsLong(), endNanos)) {
                poll(client);
            }
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
        return tally;
    }

    /** A broken connection is not opened again; the clients of the other targets go on. */
    private void poll(GrpcClient client) {
        try {
            client.poll();
        } catch (IOException broken) {
            tally.failed("connection", 1);
        }
    }

    private void next(Connection connection) {
        if (!requests.hasNext()) {
            return;
        }
        callsInFlight++;
        if (plan.workload().reads()) {
            get(connection, requests.nextKey());
        } else {
            put(connection, requests.nextKey());
        }
    }

    private void put(Connection connection, ByteString key) {
        var request = PutRequest.newBuilder().setKey(key).setValue(requests.nextValue());
        long revisionBefore = newestRevision;
        long sentAt = nanos.getAsLong();
        connection.call(GrpcClient.PUT, request.build(), PutResponse.parser(), response -> {
            if (response.isEmpty()) {
                tally.failed("call", 1);
            } else {
                count(sentAt, response.get().getHeader().getRevision(), revisionBefore + 1);
            }
            callsInFlight--;
            next(connection);
        });
    }

    private void get(Connection connection, ByteString key) {
        boolean isStale = plan.workload() == Workload.GET_STALE;
        var request = RangeRequest.newBuilder().setKey(key).setSerializable(isStale);
        long revisionMin = isStale ? 0 : newestRevision;
        long sentAt = nanos.getAsLong();
        connection.call(GrpcClient.RANGE, request.build(), RangeResponse.parser(), response -> {
            if (response.isEmpty()) {
                tally.failed("call", 1);
            } else if (response.get().getKvsCount() != 1
                    || !response.get().getKvs(0).getKey().equals(key)) {
                tally.failed("key not found", 1);
            } else {
                count(sentAt, response.get().getHeader().getRevision(), revisionMin);
            }
            callsInFlight--;
            next(connection);
        });
    }

    private void count(long sentAt, long revision, long revisionMin) {
        if (revision < revisionMin) {
            tally.failed("stale revision", 1);
        } else {
            newestRevision = Math.max(newestRevision, revision);
            tally.succeeded(sentAt, nanos.getAsLong(), 1);
        }
    }
}
