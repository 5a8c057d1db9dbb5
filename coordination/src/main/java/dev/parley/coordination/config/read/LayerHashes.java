package dev.parley.coordination.config.read;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides whether two reads have the same values, and so whether a waiting client is sent a change. All nodes must agree on these hashes. */
public final class LayerHashes {
    private static final int DIGEST_DIGITS = 32;

    private LayerHashes() {}

    public static String digest(List<ConfigLayer> layers) {
        Hasher digest = Hashing.sha256().newHasher();
        for (ConfigLayer layer : layers) {
            // The lengths keep different contents from running together into the same bytes.
            BinaryWriter out = new BinaryWriter(1 << 12)
                    .text(layer.prefix())
                    .i32(layer.entries().size() + (layer.order().isEmpty() ? 0 : 1));
            layer.entries().forEach((path, json) -> out.text(path).longBytes(json));
            if (!layer.order().isEmpty()) {
                out.text(KeyOrder.ENTRY).longBytes(layer.order().json());
            }
            digest.putBytes(out.toBytes().unsafeArray());
        }
        return digest.hash().toString().substring(0, DIGEST_DIGITS);
    }

    /**
     * One hash for each prefix; 0 for a layer without entries. A change in one layer can alter the order of another layer's entries, so only
     * the order of rivals counts.
     */
    public static List<Integer> ofEach(List<Bytes> prefixes, LayerReader.Merged merged) {
        Map<String, Integer> hashes = new HashMap<>();
        for (ConfigLayer layer : merged.layers()) {
            layer.entries().keySet().stream()
                    .filter(entry -> merged.rivals().contains(layer.prefix() + entry))
                    .forEach(entry -> hashes.merge(layer.prefix(), entry.hashCode(), (hash, next) -> 31 * hash + next));
        }
        merged.layers().forEach(layer -> layer.stored()
                .forEach((entry, json) -> hashes.merge(
                        layer.prefix(),
                        Hashing.murmur3_32_fixed()
                                .newHasher()
                                .putUnencodedChars(entry)
                                .putBytes(json.unsafeArray())
                                .hash()
                                .asInt(),
                        Integer::sum)));
        return prefixes.stream()
                .map(prefix -> hashes.getOrDefault(prefix.utf8(), 0))
                .toList();
    }

    /** During a rolling upgrade, an old and a new node must not give the same tag to different bodies. */
    public static String digest(LayerReader.Merged merged) {
        List<ConfigLayer> hashed = new ArrayList<>(merged.layers());
        // Former releases differ in when Spring's route makes the default profile's source conditional.
        boolean hasDefault = hashed.stream()
                .anyMatch(layer -> LayerNames.profileOf(layer.prefix()).equals(LayerNames.DEFAULT));
        if (hasDefault || merged.config().differsFromFormerReleases()) {
            hashed.add(new ConfigLayer("merged as of format level 10", Map.of()));
        }
        return digest(hashed);
    }
}
