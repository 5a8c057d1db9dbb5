package dev.parley.http.cli.bench.load;

import com.google.protobuf.ByteString;
import dev.parley.http.cli.bench.load.GrpcClient.Connection;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.etcd.message.PutResponse;
import dev.parley.http.etcd.message.WatchCreateRequest;
import dev.parley.http.etcd.message.WatchRequest;
import dev.parley.http.etcd.message.WatchResponse;
import java.io.IOException;
import java.util.List;

/** A fleet on etcd's API: each client watches the prefix of the configuration, and receives only the key that has changed. */
final class WatchingFleet implements Fleet {
    private static final String PREFIX = "bench-fleet/";
    private static final WatchRequest WATCH = WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(PREFIX))
                    .setRangeEnd(KubernetesObjects.endOf(PREFIX)))
            .build();

    private final BenchPlan plan;
    private final FleetProgress progress;
    private final GrpcClient grpc = new GrpcClient();
    private final Connection writer;
    private String firstVersion = "";
    private int clients;
    private boolean hasFailed;

    WatchingFleet(BenchPlan plan, FleetProgress progress) throws IOException {
        this.plan = plan;
        this.progress = progress;
        writer = grpc.connect(plan.targets().getFirst());
    }

    /** A watch needs no first value, so a client is ready when its watch is created. */
    @Override
    public void prepare(String version) {
        firstVersion = version;
    }

    @Override
    public void addClient() throws IOException {
        int client = clients++;
        grpc.connect(plan.targets().get(client % plan.targets().size())).stream(
                GrpcClient.WATCH,
                List.of(WATCH),
                WatchResponse.parser(),
                response -> receive(client, response),
                () -> hasFailed = true);
    }

    private void receive(int client, WatchResponse response) {
        hasFailed |= response.getCanceled();
        if (response.getCreated()) {
            progress.received(client, firstVersion);
        }
        response.getEventsList()
                .forEach(event ->
                        progress.received(client, event.getKv().getValue().toStringUtf8()));
    }

    @Override
    public void change(String version) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(PREFIX + "version"))
                .setValue(ByteString.copyFromUtf8(version))
                .build();
        writer.call(GrpcClient.PUT, put, PutResponse.parser(), response -> hasFailed |= response.isEmpty());
    }

    @Override
    public void poll() throws IOException {
        grpc.poll();
        if (hasFailed) {
            throw new IOException("the store ended a watch or refused a put");
        }
    }

    @Override
    public void close() throws IOException {
        grpc.close();
    }
}
