package dev.parley.http.api.instance;

import dev.parley.http.api.read.OpenRead;
import dev.parley.store.data.Bytes;
import java.util.function.LongConsumer;

/** Hashes the entries of one layer as a read sees them. */
@FunctionalInterface
public interface LayerDigests {
    /** @param reserveHeap is asked for the memory that reading the layer takes */
    String of(OpenRead read, Bytes prefix, LongConsumer reserveHeap);
}
