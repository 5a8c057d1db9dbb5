package dev.parley.client;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A value that follows the cluster, such as the {@linkplain ParleyClient#instances instances} of a service. During an outage, and after it
 * has been closed, it keeps the last value that it knew.
 */
public final class LiveValue<T> implements Registration {
    /** One thread at a time reads from a source, and any thread may close it. */
    interface Source<T> {
        /** Connects, and returns the current value. */
        T open();

        /** Waits for the next value. Returns empty if the source must be opened again. */
        Optional<T> next();

        void close();
    }

    private final Source<T> source;
    private final Consumer<? super T> listener;
    private final BackgroundLoop loop;
    private volatile @Nullable T value;

    private LiveValue(Nodes nodes, String subject, Source<T> source, Consumer<? super T> listener) {
        this.source = source;
        this.listener = listener;
        loop = new BackgroundLoop(nodes, subject, new Updates());
    }

    static <T> LiveValue<T> follow(Nodes nodes, String subject, Source<T> source, Consumer<? super T> listener) {
        var live = new LiveValue<>(nodes, subject, source, listener);
        try {
            live.loop.start();
        } catch (RuntimeException | Error failure) {
            source.close();
            throw failure;
        }
        return live;
    }

    /** The newest value. The call sends no request. */
    public T get() {
        return Objects.requireNonNull(value);
    }

    @Override
    public void close() {
        loop.close();
    }

    private final class Updates implements BackgroundLoop.Activity {
        private boolean isConnected;

        /** Differs from the value after the listener has failed, so that the listener gets another attempt. */
        private @Nullable T delivered;

        @Override
        public void begin() {
            source.close();
            publish(Nodes.call(source::open));
        }

        @Override
        public void step(BackgroundLoop loop) {
            if (isConnected) {
                isConnected = false;
                Nodes.call(source::next).ifPresent(this::publish);
            } else {
                begin();
            }
        }

        private void publish(T next) {
            value = next;
            if (!next.equals(delivered)) {
                delivered = null;
                listener.accept(next);
                delivered = next;
            }
            isConnected = true;
        }

        @Override
        public boolean isObserver() {
            return true;
        }

        @Override
        public void end() {
            source.close();
        }
    }
}
