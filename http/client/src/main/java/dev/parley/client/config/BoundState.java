package dev.parley.client.config;

import dev.parley.client.bind.VerbatimJson;
import dev.parley.client.instance.InstanceConfig;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * The configuration of one binding at one revision.
 *
 * @param fragments all that is stored under the bound name
 * @param layers the paths and prefixes that the binding reports on, each with a version that changes when its entries do. A prefix
 *     ends with a slash
 * @param secrets the opened secrets among the fragments
 */
public record BoundState(long revision, List<JsonNode> fragments, Map<String, String> layers, Set<String> secrets)
        implements InstanceConfig {
    public BoundState {
        fragments = List.copyOf(fragments);
        layers = Map.copyOf(layers);
        secrets = Set.copyOf(secrets);
    }

    /** Unlike {@link JsonNode#equals}, this takes a map whose keys have another order for a different value. */
    public boolean hasValuesOf(BoundState other) {
        return fragments.equals(other.fragments)
                && IntStream.range(0, fragments.size())
                        .allMatch(i -> Arrays.equals(
                                VerbatimJson.write(fragments.get(i)), VerbatimJson.write(other.fragments.get(i))));
    }

    /** Returns the SHA-256 digest in hexadecimal. */
    public static String digest(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Leaves out the values, which may be secrets. */
    @Override
    public String toString() {
        return "revision " + revision + " of " + new TreeSet<>(layers.keySet());
    }
}
