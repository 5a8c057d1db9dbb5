package dev.parley.coordination.outgoing;

import dev.parley.store.turns.Mutex;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.eclipse.jetty.client.BytesRequestContent;
import org.eclipse.jetty.client.Connection;
import org.eclipse.jetty.client.Destination;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.HttpProxy;
import org.eclipse.jetty.client.HttpResponseException;
import org.eclipse.jetty.client.Origin;
import org.eclipse.jetty.client.ProxyAuthenticationProtocolHandler;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.WWWAuthenticationProtocolHandler;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.HttpCookieStore;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpHeaderValue;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.RetainableByteBuffer;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client for every call that leaves the cluster. It uses Jetty's client because that accepts a resolver: the JDK's client looks a
 * name up by itself, and could connect to another address than the one that was checked. Each request has a connection of its own, so the
 * {@link Egress} is consulted for each. No redirect is followed, because it leads elsewhere. Thread-safe.
 */
public final class OutgoingPost implements AutoCloseable {
    /** By which a node recognises what another one sends for its users, and refuses it. */
    public static final String HEADER = "Parley-Sent-For";

    private static final int HEAD_BYTES_MAX = 64 << 10;

    /** Allows TCP to repeat a lost SYN twice, and leaves a hook time to try the next address of its host. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(3_500);

    /** Jetty keeps an entry for each host until it has not been used for this long. */
    private static final Duration FORGET_HOST_AFTER = Duration.ofMinutes(1);

    private final Mutex lock = new Mutex();
    private final Egress egress;
    private final Optional<BodySignature> signature;

    // Guarded by lock. The first request starts the client, because many nodes never send one.
    private @Nullable HttpClient client;
    private boolean closed;

    /** Without a proxy, and with Java's CAs. */
    public OutgoingPost(Supplier<AddressRule> rule, Optional<BodySignature> signature) {
        this(Egress.direct(rule), signature);
    }

    public OutgoingPost(Egress egress, Optional<BodySignature> signature) {
        this.egress = egress;
        this.signature = signature;
    }

    /**
     * @param body that is read of the answer at most
     * @param within for everything
     */
    public record Patience(int body, Duration within) {}

    /**
     * Sends a request and waits for its answer.
     *
     * @param url http or https
     * @param sender for whom it is, such as {@code hook}
     * @param headers beside those that every request has; the body is JSON unless they have a {@code Content-Type}
     * @throws ConnectionFailure when no connection came about, or the node may not connect there
     * @throws IOException when the connection brought no answer
     * @throws TimeoutException when it brought none in time; users may see the message
     */
    public OutgoingAnswer send(URI url, String sender, Map<String, String> headers, byte[] body, Patience patience)
            throws IOException, TimeoutException, InterruptedException {
        Request request = newRequest(client(), URI.create(url.toASCIIString()))
                .method(HttpMethod.POST)
                .body(new BytesRequestContent("application/json", body))
                .headers(fields -> {
                    headers.forEach(fields::put);
                    signature.ifPresent(signing -> fields.put(BodySignature.HEADER, signing.of(body)));
                });
        return exchange(request, sender, patience);
    }

    /** As {@link #send}, but fetches a JSON document. */
    public OutgoingAnswer get(URI url, String sender, Map<String, String> headers, Patience patience)
            throws IOException, TimeoutException, InterruptedException {
        Request request = newRequest(client(), URI.create(url.toASCIIString()))
                .accept("application/json", "application/jwk-set+json")
                .headers(fields -> headers.forEach(fields::put));
        return exchange(request, sender, patience);
    }

    private OutgoingAnswer exchange(Request request, String sender, Patience patience)
            throws IOException, TimeoutException, InterruptedException {
        request.headers(fields ->
                fields.put(HttpHeader.CONNECTION, HttpHeaderValue.CLOSE).put(HEADER, sender));
        Destination destination = client().resolveDestination(request);
        UrlHost target = AllowedAddressResolver.hostOf(destination.getOrigin());
        Optional<OutgoingProxy> proxy = egress.proxyFor(target);
        // In a tunnel, the credentials would reach the target. There, only the CONNECT request carries them.
        Optional<OutgoingProxy> relay = proxy.filter(via -> !destination.isSecure());
        relay.ifPresent(via -> authorize(request, via));

        var causes = new FailureCauses(target, proxy, egress.cas());
        var reader = new BoundedAnswerReader(patience.body(), relay);
        CompletableFuture<Connection> connection = destination.newConnection();
        CompletableFuture<OutgoingAnswer> answer = connection.thenCompose(opened -> {
            opened.send(request, reader);
            return reader.answer();
        });
        try {
            OutgoingAnswer received = answer.get(patience.within().toNanos(), TimeUnit.NANOSECONDS);
            if (received.isErrorOfRelay()) {
                throw new ConnectionFailure(causes.refusedByProxy(received.status()));
            }
            return received;
        } catch (TimeoutException late) {
            if (!connection.isDone()) {
                throw new ConnectionFailure(causes.notConnected(late));
            }
            throw new TimeoutException("no response within " + patience.within().toSeconds() + " s"
                    + proxy.map(via -> " through " + via).orElse(""));
        } catch (ExecutionException failure) {
            throw connection.isCompletedExceptionally()
                    ? notConnected(failure, causes)
                    : notAnswered(failure, causes, relay.isPresent());
        } finally {
            // A connection that opens too late must not carry the request.
            answer.cancel(false);
            var unused = connection.thenAccept(Connection::close);
        }
    }

    private static void authorize(Request request, OutgoingProxy proxy) {
        proxy.authorization()
                .ifPresent(value -> request.headers(fields -> fields.put(HttpHeader.PROXY_AUTHORIZATION, value)));
    }

    private static ConnectionFailure notConnected(ExecutionException failure, FailureCauses causes) {
        return new ConnectionFailure(FailureCauses.find(failure, ConnectionFailure.class)
                .map(Throwable::getMessage)
                .or(() -> FailureCauses.find(failure, HttpResponseException.class)
                        .filter(refusal -> refusal.getCause() == null) // Jetty gives what it cannot parse a status too
                        .map(refusal -> refusal.getResponse().getStatus())
                        .map(causes::refusedByProxy))
                .or(() -> causes.tls(failure))
                .orElseGet(() -> causes.notConnected(failure)));
    }

    /** Jetty reports a connection as open before its TLS handshake, so a bad certificate shows only here. */
    private static IOException notAnswered(ExecutionException failure, FailureCauses causes, boolean isRelayed) {
        Optional<String> tls = causes.tls(failure);
        if (tls.isPresent()) {
            return new ConnectionFailure(tls.get());
        }
        if (isRelayed) {
            return new IOException(causes.notAProxy());
        }
        return failure.getCause() instanceof IOException known ? known : new IOException(failure.getCause());
    }

    /** Jetty refuses a URI whose host name has an underscore, but accepts the same name when it is set separately. */
    private static Request newRequest(HttpClient http, URI url) throws IOException {
        if (url.getHost() != null) {
            return http.newRequest(url);
        }
        UrlHost host = UrlHost.of(url).orElseThrow(() -> new IOException("the URL has no host"));
        String query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        return http.newRequest(URI.create(url.getScheme() + "://placeholder.invalid" + url.getRawPath() + query))
                .host(host.name())
                .port(host.port());
    }

    private HttpClient client() throws IOException {
        return lock.get(() -> {
            if (closed) {
                throw new IOException("the node is stopping");
            }
            if (client == null) {
                try {
                    client = startClient();
                } catch (Exception failure) {
                    throw new IOException("the HTTP client did not start", failure);
                }
            }
            return client;
        });
    }

    private HttpClient startClient() throws Exception {
        var threads = new QueuedThreadPool(16, 2);
        threads.setName("outgoing-post");
        threads.setDaemon(true);
        var tls = new SslContextFactory.Client() {
            @Override
            protected void checkConfiguration() {
                // Jetty would log a warning for every cipher suite that the JDK allows and that Jetty considers weak.
            }
        };
        tls.setSslContext(egress.cas().context());
        tls.setExcludeCipherSuites(); // the JDK's security settings decide

        var http = new HttpClient();
        http.setExecutor(threads);
        http.setScheduler(new ScheduledExecutorScheduler("outgoing-post-timer", true));
        http.setSslContextFactory(tls);
        http.setSocketAddressResolver(new AllowedAddressResolver(egress));
        egress.proxy().ifPresent(proxy -> useProxy(http, proxy));
        http.setConnectTimeout(CONNECT_TIMEOUT.toMillis());
        http.setIdleTimeout(0); // the caller's timeout covers the whole request
        http.setDestinationIdleTimeout(FORGET_HOST_AFTER.toMillis());
        http.setFollowRedirects(false);
        giveEachResponseItsOwnBuffer(http);
        http.setHttpCookieStore(new HttpCookieStore.Empty());
        http.setUserAgentField(new HttpField(HttpHeader.USER_AGENT, "Parley"));
        http.setHttpCompliance(HttpCompliance.RFC2616_LEGACY); // receivers are often small scripts
        http.setMaxRequestHeadersSize(HEAD_BYTES_MAX);
        http.setMaxResponseHeadersSize(HEAD_BYTES_MAX);
        http.start();
        // Starting installs these. A 401 or 407 is an answer like any other, and nothing is decompressed.
        http.getProtocolHandlers().remove(WWWAuthenticationProtocolHandler.NAME);
        http.getProtocolHandlers().remove(ProxyAuthenticationProtocolHandler.NAME);
        http.getContentDecoderFactories().clear();
        return http;
    }

    private static void useProxy(HttpClient http, OutgoingProxy proxy) {
        http.getProxyConfiguration()
                .addProxy(new HttpProxy(proxy.address().name(), proxy.address().port()) {
                    @Override
                    public boolean matches(Origin origin) {
                        return proxy.handles(AllowedAddressResolver.hostOf(origin));
                    }
                });
        http.getRequestListeners().addBeginListener(request -> {
            if (HttpMethod.CONNECT.is(request.getMethod())) {
                authorize(request, proxy);
            }
        });
    }

    /**
     * When a response fails, Jetty 12.1 clears its buffer after it has returned the buffer to the pool, and can thereby erase the response to
     * another request. So responses are read into heap buffers that are not reused. Only direct buffers, which are costly, stay pooled.
     */
    private static void giveEachResponseItsOwnBuffer(HttpClient http) {
        http.setUseInputDirectByteBuffers(false);
        http.setByteBufferPool(new ByteBufferPool.Wrapper(new ArrayByteBufferPool()) {
            @Override
            public RetainableByteBuffer.Mutable acquire(int size, boolean direct) {
                return direct ? super.acquire(size, true) : NON_POOLING.acquire(size, false);
            }
        });
    }

    @Override
    public void close() {
        lock.run(() -> {
            closed = true;
            LifeCycle.stop(client);
        });
    }
}
