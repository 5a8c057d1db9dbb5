package dev.parley.http.cli.bench.load;

import com.google.protobuf.ByteString;
import dev.parley.http.cli.bench.load.GrpcClient.Connection;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.etcd.message.RangeResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Looks for a key that no benchmark has written. A workload that compacts the store would destroy the history of such a key. */
public final class ForeignKeys {
    /** The prefixes of all workloads, in the order of keys. */
    private static final List<String> OWN_PREFIXES =
            List.of(KubernetesObjects.ROOT, "bench-fleet/", "bench-watch/", "bench/");

    /** As the start of a range it is the first key, and as the end it means no limit. */
    private static final ByteString UNBOUNDED = ByteString.copyFrom(new byte[1]);

    private ForeignKeys() {}

    /** @throws IOException if the store does not list its keys */
    public static Optional<String> first(InetSocketAddress target) throws IOException {
        try (var client = new GrpcClient()) {
            Connection connection = client.connect(target);
            ByteString from = UNBOUNDED;
            for (String prefix : OWN_PREFIXES) {
                Optional<String> key = first(client, connection, from, ByteString.copyFromUtf8(prefix));
                if (key.isPresent()) {
                    return key;
                }
                from = KubernetesObjects.endOf(prefix);
            }
            return first(client, connection, from, UNBOUNDED);
        }
    }

    private static Optional<String> first(GrpcClient client, Connection connection, ByteString from, ByteString end)
            throws IOException {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(from)
                .setRangeEnd(end)
                .setLimit(1)
                .setKeysOnly(true)
                .build();
        List<Optional<RangeResponse>> responses = new ArrayList<>();
        connection.call(GrpcClient.RANGE, request, RangeResponse.parser(), responses::add);
        while (responses.isEmpty() && !client.isStalled()) {
            client.poll();
        }
        RangeResponse response = responses.stream()
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow(() -> new IOException("the store did not list its keys"));
        return response.getKvsList().stream().findFirst().map(entry -> entry.getKey()
                .toStringUtf8());
    }
}
