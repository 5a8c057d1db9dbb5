package dev.parley.client;

/** The work of a {@linkplain ParleyClient#singleton singleton}. */
@FunctionalInterface
public interface SingletonTask {
    /**
     * Either works until the thread is interrupted, which happens when the term is lost or the singleton is closed, or starts the work,
     * registers {@linkplain HeldLock#onStop what stops it}, and returns. Returning does not end the term.
     *
     * @param term the leadership, with which the task should {@linkplain KeyClient#fencedBy fence} its writes
     */
    void run(HeldLock term) throws Exception;
}
