package dev.parley.coordination.config.read;

import dev.parley.coordination.config.layer.ConfigForms;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.ProgramForm;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.view.ConfigEntry;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The entries of a prefix in one of the forms for programs. Reading them throws {@link LayerReader.TooLarge}.
 *
 * @param digest equal for equal entries
 * @param body is rendered only for a client that does not have these entries yet
 */
public record PrefixListing(String digest, Supplier<byte[]> body) {
    private PrefixListing(List<ConfigLayer> layers, Supplier<byte[]> body) {
        this(LayerHashes.digest(layers), body);
    }

    /** Paths are relative to a whole folder, so {@code shop} means {@code shop/} and does not match {@code shopping}. */
    public static Bytes folder(Bytes prefix) {
        if (prefix.size() == 0 || prefix.at(prefix.size() - 1) == '/' || prefix.size() > Key.SIZE_BYTES_MAX) {
            return prefix;
        }
        byte[] folder = Arrays.copyOf(prefix.unsafeArray(), prefix.size() + 1);
        folder[prefix.size()] = '/';
        return Bytes.wrap(folder);
    }

    /** The entries under their full paths. */
    public static PrefixListing absolute(StateSnapshot read, KeyRange range, ProgramForm form) {
        Map<String, Bytes> entries = LayerReader.entries(read, range, 0);
        return new PrefixListing(List.of(new ConfigLayer("", entries)), () -> ConfigForms.absolute(form, entries));
    }

    /** The entries under their paths within a {@linkplain #folder folder}, in the order of their file if the folder is a layer. */
    public static PrefixListing relative(StateSnapshot read, LongConsumer reserveHeap, Bytes folder, ProgramForm form) {
        if (form == ProgramForm.PROPERTIES || form == ProgramForm.ENV) {
            LayerReader.Merged merged = LayerReader.merge(read, List.of(folder), reserveHeap);
            return new PrefixListing(
                    merged.layers(),
                    () -> ConfigForms.relativeLines(
                            form, merged.config().inOrder(merged.config().scalars(), Scalar::name)));
        }
        Map<String, Bytes> entries = LayerReader.entries(read, KeyRange.prefix(folder), folder.size());
        KeyOrder order = LayerNames.isLayer(folder.utf8())
                ? read.get(Keyspace.CONFIG, Key.of(folder.utf8() + KeyOrder.ENTRY))
                        .map(live -> new KeyOrder(ConfigEntry.of(live).json()))
                        .orElse(KeyOrder.NONE)
                : KeyOrder.NONE;
        return new PrefixListing(
                List.of(new ConfigLayer("", entries, order)), () -> ConfigForms.relative(form, entries, order));
    }
}
