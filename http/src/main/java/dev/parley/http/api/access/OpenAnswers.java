package dev.parley.http.api.access;

import dev.parley.http.api.resource.Caller;
import dev.parley.http.message.Answer;
import dev.parley.http.message.WebSocketClosing;
import dev.parley.http.message.WebSocketHandler;
import dev.parley.http.message.WebSocketSession;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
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
                boolean more = onBehalf(writing);
                if (!more && !all.remove(open)) {
                    throw new IOException("a right was withdrawn");
                }
                return more;
            }

            /** A stream may be written by another thread than the one that served the request. */
            private boolean onBehalf(Writing writing) throws IOException {
                try {
                    return caller.onBehalf(() -> {
                                try {
                                    return writing.write();
                                } catch (IOException broken) {
                                    throw new UncheckedIOException(broken);
                                }
                            })
                            .get();
                } catch (UncheckedIOException broken) {
                    throw broken.getCause();
                }
            }

            @Override
            public void close() {
                all.remove(open);
                stream.close();
            }
        };
    }

    /** Each message is handled on behalf of whoever opened the socket. */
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
        public void opened(WebSocketSession session) {
            forget = add(caller, () -> session.close(WebSocketClosing.POLICY, "a right was withdrawn"));
            caller.run(() -> handler.opened(session));
        }

        @Override
        public void text(String message) {
            caller.run(() -> handler.text(message));
        }

        @Override
        public void binary(byte[] message) {
            caller.run(() -> handler.binary(message));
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
