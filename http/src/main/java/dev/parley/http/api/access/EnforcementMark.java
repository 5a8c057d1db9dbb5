package dev.parley.http.api.access;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Whether the cluster enforced rights when this node last heard of it. A node that starts serves chat, channels and groups before it has a
 * state, and the state that it then finds may be older than the decision to enforce. Any thread.
 */
public interface EnforcementMark {
    boolean isSet();

    /** Returns when the next start of the node will find it so, or when that has failed; the next call tries again. */
    void set(boolean enforced);

    /** For a server that does not outlive its state. */
    static EnforcementMark inMemory() {
        AtomicBoolean mark = new AtomicBoolean();
        return new EnforcementMark() {
            @Override
            public boolean isSet() {
                return mark.get();
            }

            @Override
            public void set(boolean enforced) {
                mark.set(enforced);
            }
        };
    }
}
