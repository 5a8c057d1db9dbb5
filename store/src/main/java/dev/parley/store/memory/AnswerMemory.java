package dev.parley.store.memory;

/**
 * The memory for one request's answer, from before its command is proposed until its client has read the response. Sizes are those of
 * {@link dev.parley.store.command.OutcomeSize}. Called on the replica's thread, so it never blocks.
 */
public interface AnswerMemory {
    /** For the node's own commands, which are few. */
    AnswerMemory UNLIMITED = new AnswerMemory() {
        @Override
        public boolean reserve(long bytes) {
            return true;
        }

        @Override
        public boolean take(long bytes) {
            return true;
        }

        @Override
        public void release(long bytes) {}
    };

    /** Takes memory for an answer that is expected, if that leaves room for other requests. The command can wait otherwise. */
    boolean reserve(long bytes);

    /** Takes memory for an answer that exists already, and is lost otherwise. */
    boolean take(long bytes);

    void release(long bytes);
}
