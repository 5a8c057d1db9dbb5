package dev.parley.http.message;

import dev.parley.store.memory.AnswerMemory;

/** Counts the answer to a command toward its request's part of the {@link HeapShare}. The request's end releases it. */
public record HeapForAnswer(HeapShare.Part heap) implements AnswerMemory {
    /** The outcome, the growing buffer of the response, and the response itself exist at the same time. */
    private static final int COPIES = 3;

    @Override
    public boolean reserve(long bytes) {
        long needed = COPIES * bytes;
        return heap.hasRoom(heap.share().withHeadroom(needed)) && heap.account().take(needed);
    }

    /** The command has been applied, so its answer may exceed the share by an eighth. */
    @Override
    public boolean take(long bytes) {
        long needed = COPIES * bytes;
        return heap.account().take(needed) || heap.overdraw(needed, heap.share().limit() / 8);
    }

    @Override
    public void release(long bytes) {
        heap.release(COPIES * bytes);
    }
}
