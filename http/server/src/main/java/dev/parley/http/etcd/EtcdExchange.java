package dev.parley.http.etcd;

import com.google.protobuf.Message;
import dev.parley.http.message.Request;
import java.util.List;
import java.util.Optional;

/** The client's side of a call with several messages. One thread reads. Messages are sent one at a time, by any thread. */
public interface EtcdExchange {
    /**
     * Waits for the next message; empty when the client wants nothing more.
     *
     * @param type the default of the message
     * @throws EtcdFailure when the message is malformed, or {@link #end} was called
     * @throws Request.ClientGone when the client went away
     */
    <M extends Message> Optional<M> next(M type);

    /** Sends a message at once, and waits until the client's connection has taken it. @throws Request.ClientGone as {@link #next} */
    void send(Message message);

    /** As {@link #send} for each message, in order. They may share a write. */
    default void sendAll(List<? extends Message> messages) {
        messages.forEach(this::send);
    }

    /** As {@link #sendAll}, for messages whose memory the caller has taken, including {@link #bytesToSend}. */
    default void sendReserved(List<? extends Message> messages) {
        sendAll(messages);
    }

    /** The memory that {@link #sendReserved} needs besides a message of this size. The default allows for a copy in JSON. */
    default long bytesToSend(long messageBytes) {
        return 2 * messageBytes;
    }

    /** Has the one who reads fail with this, now or with the next message. Any thread. */
    void end(EtcdFailure why);

    CallScope scope();
}
