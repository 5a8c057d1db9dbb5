package dev.parley.consistency.scenario;

import dev.parley.consistency.run.TestContext;

/** What happens to a cluster in each round of a soak, while clients write. An object serves one soak. */
interface Round {

    /**
     * Does it once and repairs everything; nodes need not be ready yet when this returns. Calls {@link TestContext#healed} when nothing is wrong any more.
     *
     * @param number from 1
     * @return what shows that it took effect, in a few words
     * @throws dev.parley.consistency.cluster.ClusterException when it had no effect, so that the round shows nothing
     */
    String perform(TestContext context, int number) throws InterruptedException;

    /** Checks what the reads of the workload do not show. All nodes are ready again, and no client writes. */
    default void verify(TestContext context) {}

    /** Returns a line about all rounds so far, or an empty string if there is nothing to add to their own lines. */
    default String summary() {
        return "";
    }
}
