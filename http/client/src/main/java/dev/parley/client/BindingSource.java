package dev.parley.client;

import dev.parley.client.bind.ValueBinder;
import dev.parley.client.config.BoundState;
import java.time.Duration;
import java.util.Optional;

/** Where a {@link ConfigBinding} gets its values from. One thread at a time reads from a source; any thread may close it. */
interface BindingSource extends AutoCloseable {
    /** Describes what is bound. The text is part of the cache file's name, so it must not change between versions. */
    String name();

    ValueBinder binder();

    /** The random name under which this binding takes part in roll-outs. */
    String session();

    /**
     * Reads the state that clients outside all roll-outs get. Any thread may call this method, and it does not affect {@link #awaitChange}.
     *
     * @throws ParleyException if a node refuses the read, or none answers in time
     */
    BoundState readStable(Duration timeout);

    /**
     * Reads the current state, from which {@link #awaitChange} continues.
     *
     * @throws ParleyException if a node refuses the read, or none answers in time
     */
    BoundState read(Duration timeout);

    /**
     * Waits for the next state.
     *
     * @return empty once the source is closed
     * @throws ParleyException if the source cannot continue without a new {@link #read}
     */
    Optional<BoundState> awaitChange();

    /** Whether the program should be given the next state. */
    boolean isUpdate(BoundState previous, BoundState next);

    @Override
    void close();
}
