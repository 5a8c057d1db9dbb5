package dev.parley.coordination.config.layer;

import dev.parley.store.data.Bytes;
import org.jspecify.annotations.Nullable;

/** The JSON that an application gets for one name before and after a change, or null if the name is not set. */
public record ValueChange(
        String name, @Nullable Bytes before, @Nullable Bytes after) {}
