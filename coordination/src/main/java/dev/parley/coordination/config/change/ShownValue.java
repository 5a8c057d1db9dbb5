package dev.parley.coordination.config.change;

import dev.parley.store.data.Bytes;

/** One side of a difference in a preview. */
public sealed interface ShownValue {
    record Absent() implements ShownValue {}

    /** The value exists, but would make the preview too large. */
    record Omitted() implements ShownValue {}

    record Present(Bytes json) implements ShownValue {}
}
