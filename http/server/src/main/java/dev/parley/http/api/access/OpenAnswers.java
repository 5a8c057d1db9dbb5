package dev.parley.http.api.access;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.message.Answer;
import dev.parley.http.message.WebSocketClosing;
import dev.parley.http.message.WebSocketHandler;
import dev.parley.http.message.WebSocketSession;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Answers that last: they end when the credential expires, or the user loses a right that they took. Any thread. */
final class OpenAnswers {
    /** @param end cuts the answer off; may take its time */
    private record Open(long id, Caller caller, Runnable end) {}

    /** Writes a part of a stream. @return whether there will be more */
    @FunctionalInterface
    private interface Writing {
        boolean write() throws IOException;
    }

    private final Set<Open> all = ConcurrentHashMap.newKeySet();

    /** The answers whose credentials expire, the earliest first. */
    private final Set<Open> expiring = new ConcurrentSkipListSet<>(
            Comparator.comparingLong((Open open) -> open.caller().expiresAtMillis())
                    .thenComparingLong(Open::id));

    /** The answers that were opened with the token of a process. */
    private final Set<Open> ofInstances = ConcurrentHashMap.newKeySet();

    private final AtomicLong ids = new AtomicLong();
    private final Predicate<Caller> allowed;

    /** @param allowed whether somebody may have now what they were given */
    OpenAnswers(Predicate<Caller> allowed) {
        this.allowed = allowed;
    }

    /** Ends the answers that would be refused now. Returns at once. */
    void endForbidden() {
        all.forEach(this::endIfForbidden);
    }

    /** As {@link #endForbidden}, but looks only at the answers whose credentials have expired since the last call. */
    void endExpired() {
        for (Open open : expiring) {
            if (!open.caller().hasExpired()) {
                return;
            }
            endIfForbidden(open);
            expiring.remove(open);
        }
    }

    /** As {@link #endForbidden}, for the answers whose instances have ended. Reads the tables once for each instance. */
    void endOrphaned() {
        Map<String, Boolean> isRunning = new HashMap<>();
        for (Open open : ofInstances) {
            Caller caller = open.caller();
            if (!isRunning.containsKey(caller.instance())) {
                isRunning.put(caller.instance(), caller.isKnown());
            }
            if (Boolean.FALSE.equals(isRunning.get(caller.instance()))) {
                endIfForbidden(open);
            }
        }
    }

    /** @return whether the answer was still open */
    private boolean remove(Open open) {
        if (open.caller().expiresAtMillis() != 0) {
            expiring.remove(open);
        }
        if (!open.caller().instance().isEmpty()) {
            ofInstances.remove(open);
        }
        return all.remove(open);
    }

    private void endIfForbidden(Open open) {
        if (!allowed.test(open.caller()) && remove(open)) {
            Thread.ofVirtual().name("parley-right-ended").start(open.end());
        }
    }

    /** @return forgets it */
    Runnable add(Caller caller, Runnable end) {
        Open open = begin(caller, end);
        return () -> remove(open);
    }

    private Open begin(Caller caller, Runnable end) {
        Open open = new Open(ids.incrementAndGet(), caller, end);
        all.add(open);
        if (caller.expiresAtMillis() != 0) {
            expiring.add(open);
        }
        if (!caller.instance().isEmpty()) {
            ofInstances.add(open);
        }
        endIfForbidden(open); // the right may have been withdrawn since it was asked for
        return open;
    }

    Answer.Stream guard(Caller caller, Answer.Stream stream, Runnable end) {
        Open open = begin(caller, end);
        return new Answer.Stream() {
            @Override
            public void writeTo(OutputStream out) throws IOException {
                run(() -> {
                    stream.writeTo(out);
                    return false;
                });
            }

            @Override
            public boolean writeNext(OutputStream out, Runnable again) throws IOException {
                return run(() -> stream.writeNext(out, again));
            }

            /** An answer either ends by itself or is cut off, never both: whoever takes it from the open ones decides. */
            private boolean run(Writing writing) throws IOException {
                boolean more = writing.write();
                if (!more && !remove(open)) {
                    throw new IOException("a permission was revoked");
                }
                return more;
            }

            @Override
            public void close() {
                remove(open);
                stream.close();
            }
        };
    }

    WebSocketHandler guard(Caller caller, WebSocketHandler handler) {
        return new GuardedSocket(caller, handler);
    }

    private final class GuardedSocket implements WebSocketHandler {
        private final Caller caller;
        private final WebSocketHandler handler;
        private volatile Runnable forget = () -> {};

        GuardedSocket(Caller caller, WebSocketHandler handler) {
            this.caller = caller;
            this.handler = handler;
        }

        @Override
        public Limits limits() {
            return handler.limits();
        }

        @Override
        public boolean neverBlocks() {
            return handler.neverBlocks();
        }

        @Override
        public void opened(WebSocketSession session) {
            forget = add(caller, () -> session.close(WebSocketClosing.POLICY, "a permission was revoked"));
            handler.opened(session);
        }

        @Override
        public void text(String message) {
            handler.text(message);
        }

        @Override
        public void binary(byte[] message) {
            handler.binary(message);
        }

        @Override
        public void pong() {
            handler.pong();
        }

        @Override
        public void closed() {
            forget.run();
            handler.closed();
        }
    }
}
