package dev.parley.http.node.directory;

import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** Names a cluster that is made from the data of another one. */
final class ClusterIds {
    private static final int SUFFIX_BYTES = 4;
    private static final int PREFIX_CHARS_MAX = 100;

    private ClusterIds() {}

    static String derivedFrom(String original, RandomGenerator random) {
        byte[] suffix = new byte[SUFFIX_BYTES];
        random.nextBytes(suffix);
        return original.substring(0, Math.min(original.length(), PREFIX_CHARS_MAX)) + "-"
                + HexFormat.of().formatHex(suffix);
    }
}
