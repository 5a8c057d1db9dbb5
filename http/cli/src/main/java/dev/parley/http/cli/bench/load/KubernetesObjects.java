package dev.parley.http.cli.bench.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * The objects of {@link KubernetesLoad}, numbered from zero: first the pods, then one Lease object for every ten pods. Like an API server's
 * cache, it knows the revision at which each object was last seen.
 */
final class KubernetesObjects {
    static final String ROOT = "/bench-registry/";
    static final String PODS = ROOT + "pods/";
    static final String LEASES = ROOT + "leases/";
    static final int NAMESPACES = 250;

    private static final int PODS_PER_LEASE = 10;
    private static final int POD_BYTES_MIN = 2_000;
    private static final int POD_BYTES_MAX = 10_000;
    private static final int LEASE_BYTES = 500;

    private final int pods;
    private final ByteString[] keys;
    private final long[] revisions;
    private final SplittableRandom random;

    /** Values are random slices of these bytes, so that a store gains nothing by compressing them. */
    private final byte[] pool = new byte[1 << 20];

    KubernetesObjects(int pods, SplittableRandom random) {
        this.pods = pods;
        this.random = random;
        keys = new ByteString[pods + Math.ceilDiv(pods, PODS_PER_LEASE)];
        revisions = new long[keys.length];
        Arrays.setAll(
                keys,
                object -> ByteString.copyFromUtf8(
                        isPod(object) ? namespace(namespaceOf(object)) + "pod-" + object : LEASES + "node-" + object));
        random.nextBytes(pool);
    }

    /** The prefix of the pods of a namespace. */
    static String namespace(int number) {
        return String.format(Locale.ROOT, "%sns-%03d/", PODS, number);
    }

    static int namespaceOf(int pod) {
        return pod % NAMESPACES;
    }

    /** The first key after all keys with a prefix that ends in a slash. */
    static ByteString endOf(String prefix) {
        return ByteString.copyFromUtf8(prefix.substring(0, prefix.length() - 1) + '0');
    }

    /** The time that {@link #value} put into a value. */
    static long writtenAt(ByteString value) {
        return value.asReadOnlyByteBuffer().getLong();
    }

    int count() {
        return keys.length;
    }

    int pods() {
        return pods;
    }

    boolean isPod(int object) {
        return object < pods;
    }

    int randomPod() {
        return random.nextInt(pods);
    }

    int randomLease() {
        return random.nextInt(pods, keys.length);
    }

    ByteString key(int object) {
        return keys[object];
    }

    /** A new value that begins with the time, from which the receiver of its event computes the delay. */
    ByteString value(int object, long nowNanos) {
        int size = isPod(object) ? random.nextInt(POD_BYTES_MIN, POD_BYTES_MAX + 1) : LEASE_BYTES;
        int start = random.nextInt(pool.length - size);
        byte[] value = Arrays.copyOfRange(pool, start, start + size);
        ByteBuffer.wrap(value).putLong(nowNanos);
        return UnsafeByteOperations.unsafeWrap(value);
    }

    /** Zero for an object that has not been seen. */
    long revision(int object) {
        return revisions[object];
    }

    void seenAt(int object, long revision) {
        revisions[object] = Math.max(revisions[object], revision);
    }
}
