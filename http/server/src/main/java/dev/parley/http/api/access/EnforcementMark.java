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

    /** Whether the previous run was killed while enforcement could have begun, so that {@link #isSet} may be out of date. */
    default boolean isInDoubt() {
        return false;
    }

    /**
     * The mark is written after the decision is applied, and a node may be killed in between. The doubt is therefore written ahead, as soon
     * as the cluster has users, and is removed when the node stops in good order.
     */
    default void setInDoubt(boolean inDoubt) {}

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
