package dev.parley.http.server;

import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.BodyFailure;
import dev.parley.http.message.ClientCertificate;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.http.message.RequestIds;
import dev.parley.http.message.RequestLimits;
import dev.parley.store.data.Claimant;
import dev.parley.store.turns.Party;
import dev.parley.store.turns.Turns;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;

/**
 * The handler in front of Javalin. It takes every HTTP/1.1 request, serves those of direct routes itself and passes the others to Javalin,
 * which it wraps. Jetty calls it on the thread that reads from all clients, so only handlers that never wait run there. Every other request
 * gets a virtual thread.
 */
final class ApiHandler extends Handler.Wrapper {
    /** The servlet container would normalize or refuse some paths, so it sees only this one. {@link JavalinRequest} restores the real path. */
    private static final HttpURI SERVLET_URI = HttpURI.from("/");

    private final DirectRouter router;
    private final RequestDispatcher api;
    private final AnswerWriter writer;
    private final RequestIds ids;
    private final RequestLimits limits;
    private final HeapShare heap;
    private final UserAdmission admission;
    private final Turns turns;
    private final LongSupplier nanos;

    ApiHandler(
            DirectRouter router,
            RequestDispatcher api,
            AnswerWriter writer,
            RequestIds ids,
            RequestLimits limits,
            HeapShare heap,
            UserAdmission admission,
            Turns turns,
            LongSupplier nanos) {
        this.router = router;
        this.api = api;
        this.writer = writer;
        this.ids = ids;
        this.limits = limits;
        this.heap = heap;
        this.admission = admission;
        this.turns = turns;
        this.nanos = nanos;
    }

    @Override
    public InvocationType getInvocationType() {
        return InvocationType.NON_BLOCKING;
    }

    @Override
    public boolean handle(org.eclipse.jetty.server.Request sent, Response response, Callback callback) {
        if (sent.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2) {
            return false; // for GrpcHandler
        }
        sent.addIdleTimeoutListener(timeout -> false); // a request may wait for longer than a connection may be idle
        HeapShare.Part part = heap.part(ClientEndPoint.progressOf(sent));
        JettyClient client = new JettyClient(sent, response, admission);
        ApiRequest request = requestOf(sent, client, part);
        Callback end = Callback.from(callback, part::close);
        Optional<RouteMatch> direct = router.find(request.path());
        if (direct.isEmpty()) {
            onOwnThread(request, sent, () -> passToJavalin(request, sent, response, end));
            return true;
        }
        RouteMatch match = direct.get();
        var exchange = api.begin(request, writer.to(request, sent, response, end));
        if (exchange.isPrompt(match) && client.readArrived()) {
            exchange.servePromptly(
                    match,
                    ClientEndPoint.of(sent)
                            .<Executor>map(endPoint -> endPoint::runOnSelector)
                            .orElse(RequestDispatcher.ANSWERING));
        } else {
            onOwnThread(request, sent, () -> exchange.serve(match));
        }
        return true;
    }

    private void onOwnThread(ApiRequest request, org.eclipse.jetty.server.Request sent, Runnable serve) {
        Party connection = ClientEndPoint.partyOf(sent);
        Thread.ofVirtual()
                .name("parley-http-request")
                .start(() -> turns.run(
                        () -> connection.as(request.user()), request::isAbandoned, () -> turnTimeout(request), serve));
    }

    /** The clients of other protocols cannot ask for more time, so they wait for as long as they stay connected. */
    private static Duration turnTimeout(Request request) {
        try {
            return request.path().startsWith("/v1/")
                    ? request.someParams(List.of("timeout")).timeout()
                    : Turns.NO_TIMEOUT;
        } catch (Problem reportedByHandler) {
            return Params.TIMEOUT_DEFAULT;
        }
    }

    private void passToJavalin(
            ApiRequest request, org.eclipse.jetty.server.Request sent, Response response, Callback end) {
        sent.setAttribute(ApiRequest.ATTRIBUTE, request);
        try {
            if (!super.handle(org.eclipse.jetty.server.Request.serveAs(sent, SERVLET_URI), response, end)) {
                Response.writeError(sent, response, end, HttpStatus.SERVICE_UNAVAILABLE_503); // the server is stopping
            }
        } catch (Exception | Error failure) {
            end.failed(failure);
        }
    }

    /** The path as it was sent, by which everything is routed and judged: {@code /v1/kv/../../livez} is a key. */
    static String pathOf(org.eclipse.jetty.server.Request sent) {
        return Optional.ofNullable(sent.getHttpURI().getPath()).orElse("");
    }

    private ApiRequest requestOf(org.eclipse.jetty.server.Request sent, JettyClient client, HeapShare.Part part) {
        HttpURI target = sent.getHttpURI();
        HttpFields fields = sent.getHeaders();
        List<String> headers = new ArrayList<>(2 * fields.size());
        for (HttpField field : fields) {
            headers.add(field.getName());
            headers.add(Optional.ofNullable(field.getValue()).orElse(""));
        }
        var head = new Request.Head(
                sent.getMethod(),
                pathOf(sent),
                Optional.ofNullable(target.getQuery()).orElse(""),
                target.getFragment() != null,
                headers);
        String id = ids.of(Optional.ofNullable(fields.get(RequestIds.HEADER)));
        return new ApiRequest(head, id, client, limits, part, nanos);
    }

    /** The client of one request, as Jetty knows it. Used by the thread that serves the request. */
    private static final class JettyClient implements Request.Client {
        private final org.eclipse.jetty.server.Request request;
        private final Response response;
        private final UserAdmission admission;
        private final ByteArrayOutputStream arrived = new ByteArrayOutputStream(0);
        private boolean allArrived;
        private boolean sentMore;

        JettyClient(org.eclipse.jetty.server.Request request, Response response, UserAdmission admission) {
            this.response = response;
            this.admission = admission;
            this.request = request;
        }

        @Override
        public String address() {
            return ClientEndPoint.of(request).map(ClientEndPoint::address).orElse("");
        }

        @Override
        public Optional<ClientCertificate> certificate() {
            return CertificateUsers.of(request);
        }

        @Override
        public void belongTo(Supplier<Runnable> take) {
            ClientEndPoint.of(request).ifPresent(connection -> connection.belongTo(take));
        }

        @Override
        public void chargeTo(Claimant claimant) {
            admission.claim(request, response, claimant);
        }

        /**
         * Reads what has arrived of a small body. Never waits, and gives no leave to send one.
         *
         * @return whether that is all of it, so that reading {@link #body} does not wait either
         */
        boolean readArrived() {
            if (request.getLength() > HeapShare.UNCOUNTED_BYTES
                    || request.getHeaders().contains(HttpHeader.EXPECT)) {
                return false;
            }
            while (arrived.size() <= HeapShare.UNCOUNTED_BYTES) {
                Content.Chunk chunk = request.read();
                if (chunk == null || Content.Chunk.isFailure(chunk)) {
                    return false; // reading on tells the failure again
                }
                byte[] bytes = new byte[chunk.remaining()];
                chunk.getByteBuffer().get(bytes);
                arrived.writeBytes(bytes);
                chunk.release();
                if (chunk.isLast()) {
                    allArrived = true;
                    return true;
                }
            }
            return false;
        }

        @Override
        public InputStream body() {
            InputStream first = new ByteArrayInputStream(arrived.toByteArray());
            if (allArrived) {
                return first;
            }
            InputStream rest = new Body(Content.Source.asInputStream(request));
            return arrived.size() == 0 ? rest : new SequenceInputStream(first, rest);
        }

        /**
         * Jetty reads nothing while a request is served, so it does not notice that a client is gone. This looks at the connection itself.
         * A client that has already sent its next request counts as there; the byte that was read of it goes back to Jetty.
         */
        @Override
        public boolean isGone() {
            Connection connection = request.getConnectionMetaData().getConnection();
            if (sentMore || !(connection instanceof Connection.UpgradeTo reader)) {
                return false;
            }
            EndPoint endPoint = connection.getEndPoint();
            if (!endPoint.isOpen()) {
                return true;
            }
            ByteBuffer next = BufferUtil.allocate(1);
            try {
                int read = endPoint.fill(next);
                if (read > 0) {
                    sentMore = true;
                    reader.onUpgradeTo(next);
                }
                return read < 0;
            } catch (IOException reset) {
                return true;
            }
        }

        @Override
        public void whenPossiblyGone(Runnable listener) {
            ClientEndPoint.of(request).ifPresent(connection -> {
                connection.onUnexpectedInput(listener);
                org.eclipse.jetty.server.Request.addCompletionListener(
                        request, failure -> connection.forgetInputListener());
            });
        }

        /** Says why a body cannot be read in words that the client understands. */
        private static final class Body extends FilterInputStream {
            Body(InputStream in) {
                super(in);
            }

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                try {
                    return in.read(bytes, offset, length);
                } catch (IOException | RuntimeException failure) {
                    throw explained(failure);
                }
            }

            private static IOException explained(Exception failure) {
                for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                    if (cause instanceof HttpException malformed) {
                        return new BodyFailure(Problem.of(
                                ProblemType.MALFORMED_REQUEST,
                                "The body is malformed: " + malformed.getReason() + "."));
                    }
                    if (cause instanceof TimeoutException) {
                        return new BodyFailure(Problem.of(
                                ProblemType.REQUEST_TIMEOUT, "The rest of the body did not arrive in time."));
                    }
                }
                return new IOException(failure);
            }
        }
    }
}
