package dev.parley.http.api.access;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.message.Answer;
import dev.parley.http.message.WebSocketClosing;
import dev.parley.http.message.WebSocketHandler;
import dev.parley.http.message.WebSocketSession;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Answers that last: they end when the user loses a right that they took. Any thread. */
final class OpenAnswers {
    /** @param end cuts the answer off; may take its time */
    private record Open(Caller caller, Runnable end) {}

    /** Writes a part of a stream. @return whether there will be more */
    @FunctionalInterface
    private interface Writing {
        boolean write() throws IOException;
    }

    private final Set<Open> all = ConcurrentHashMap.newKeySet();
    private final Predicate<Caller> allowed;

    /** @param allowed whether somebody may have now what they were given */
    OpenAnswers(Predicate<Caller> allowed) {
        this.allowed = allowed;
    }

    /** Ends the answers that would be refused now. Returns at once. */
    void endForbidden() {
        all.forEach(this::endIfForbidden);
    }

    private void endIfForbidden(Open open) {
        if (!allowed.test(open.caller()) && all.remove(open)) {
            Thread.ofVirtual().name("parley-right-ended").start(open.end());
        }
    }

    /** @return forgets it */
    Runnable add(Caller caller, Runnable end) {
        Open open = begin(caller, end);
        return () -> all.remove(open);
    }

    private Open begin(Caller caller, Runnable end) {
        Open open = new Open(caller, end);
        all.add(open);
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
                if (!more && !all.remove(open)) {
                    throw new IOException("a permission was revoked");
                }
                return more;
            }

            @Override
            public void close() {
                all.remove(open);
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
