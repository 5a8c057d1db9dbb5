package dev.parley.client;

import dev.parley.client.config.BoundState;
import dev.parley.client.instance.PollReply;
import dev.parley.client.instance.PollRequest;
import java.time.Duration;
import java.util.List;

/** Where a {@link ConfigBinding} gets its values from. One thread at a time reads from a source; any thread may close it. */
interface BindingSource extends AutoCloseable {
    /** Describes what is bound. The text is part of the cache file's name, so it must not change between versions. */
    String name();

    /** @throws IllegalArgumentException if the state does not fit the type */
    <T> T bind(BoundState state, Class<T> type);

    /**
     * @param timeout for each request, beyond the time for which the poll may be held
     * @throws ParleyException if a node refuses the read, none answers in time, or the thread is interrupted
     */
    PollReply<BoundState> poll(PollRequest request, Duration timeout);

    /** Reads the state that clients outside all roll-outs get. */
    BoundState readStable(Duration timeout);

    /** Whether the program should be given the next state. */
    boolean isUpdate(BoundState previous, BoundState next);

    /** What the program's operator should know about a state, such as a profile without entries. */
    default List<String> warnings(BoundState state) {
        return List.of();
    }

    /** Whether the next state has lost so much, such as the whole application, that the program keeps its values. */
    boolean hasVanished(BoundState lastStable, BoundState next);

    /** Says what was deleted if {@link #hasVanished} holds. */
    String whatVanished();

    @Override
    default void close() {}
}
