package dev.parley.http.cli.shared.client;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.ClientRequest.Effect;
import java.io.DataInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Decides which of the command line's requests may be sent again, and gives writes the idempotency key that makes this safe. */
public final class RetryRules {
    /** Calls of the etcd API that change nothing. All of them are sent by POST. */
    private static final Set<String> ETCD_READS =
            Set.of("/v3/kv/range", "/v3/watch", "/v3/lease/leases", "/v3/lease/timetolive", "/v3/maintenance/snapshot");

    private RetryRules() {}

    static ClientRequest request(String method, String target, Map<String, String> headers, byte[] body) {
        String path = target.split("\\?", 2)[0];
        if (method.equals("GET") || ETCD_READS.contains(path)) {
            return new ClientRequest(method, target, headers, body, Effect.READ);
        }
        if (!takesIdempotencyKey(path)) {
            return new ClientRequest(method, target, headers, body, Effect.UNREPEATABLE_WRITE);
        }
        var write = new ClientRequest(method, target, headers, body, Effect.IDEMPOTENT_WRITE);
        return headers.containsKey(ClientRequest.IDEMPOTENCY_KEY)
                ? write
                : write.with(ClientRequest.IDEMPOTENCY_KEY, newIdempotencyKey());
    }

    /**
     * Changes of the members and etcd's API do not honour a key, and a request for a token refuses it. A bulk load would make the cluster
     * remember a response for each line, and so evict the responses that other clients rely on. For a user, the cluster would
     * store a fast hash of a body that may contain a password.
     */
    private static boolean takesIdempotencyKey(String path) {
        return path.startsWith("/v1/")
                && !path.startsWith("/v1/members/")
                && !path.equals("/v1/access/tokens")
                && !path.equals("/v1/access/sessions")
                && !path.equals("/v1/bulk")
                && !path.startsWith("/v1/access/users/");
    }

    /** Reads the system's random source directly, because setting up {@code SecureRandom} would slow the start of every write. */
    public static String newIdempotencyKey() {
        try (var source = new FileInputStream("/dev/urandom")) {
            byte[] random = new byte[16];
            new DataInputStream(source).readFully(random);
            return HexFormat.of().formatHex(random);
        } catch (IOException unavailable) {
            return UUID.randomUUID().toString();
        }
    }
}
