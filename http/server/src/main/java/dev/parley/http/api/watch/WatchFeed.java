package dev.parley.http.api.watch;

import dev.parley.http.message.JsonWriter;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.storage.StateView;
import dev.parley.store.watch.WatchCursor.Step;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/**
 * What one watcher follows, and how far it has read. Holds nothing of what it has not read yet. Used by the thread that
 * serves the watcher.
 */
public interface WatchFeed {
    /** Where what it follows is kept. */
    Keyspace keyspace();

    /** A change of none of these keys is none to it. */
    KeyRange range();

    /** All changes up to this revision were read. */
    long readRevision();

    /** Takes somebody's word that nothing up to this revision changed the range. */
    void skip(long unchangedUpTo);

    /** Goes on to the next message. Behind {@link Step.Changed} it is to be written. */
    Step step(StateView view);

    /** Where one begins who wants nothing again and misses nothing; what is before it has the ids of messages. */
    long next();

    /** The highest id that a message can have in this state. */
    default long newestId(StateView view) {
        return view.position().revision();
    }

    /** Writes what the last step found, {@code "revision":R,"events":[…]}, into an object that has begun. Once. May drain the buffer. */
    void write(JsonWriter json, OutputStream out, EventOutput output) throws IOException;

    /**
     * Equal for feeds that write the same from the same place on; empty when it is not worth asking who else does. A text, because it
     * remembers its hash, and thousands ask at the same moment.
     */
    default Optional<String> form() {
        return Optional.empty();
    }

    /** Why this feed cannot deliver the changes that its watcher expects, in sentences. */
    default Optional<String> obstacle(StateView view) {
        return Optional.empty();
    }

    /** Writes how far it has read into an object that has begun. */
    default void writePlace(JsonWriter json) {
        json.name("revision").number(readRevision());
    }
}
