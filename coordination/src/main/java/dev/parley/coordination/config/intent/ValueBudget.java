package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.ShownValue;
import dev.parley.store.data.Bytes;
import java.util.Optional;

/** Leaves the values out of a plan once they would make it too large. One instance serves one plan. */
public final class ValueBudget {
    private static final int SHOWN_BYTES_MAX = 4 << 20;

    private long shownBytes;

    public ShownValue show(Optional<Bytes> value) {
        if (value.isEmpty()) {
            return new ShownValue.Absent();
        }
        if (shownBytes + value.get().size() > SHOWN_BYTES_MAX) {
            return new ShownValue.Omitted();
        }
        shownBytes += value.get().size();
        return new ShownValue.Present(value.get());
    }
}
