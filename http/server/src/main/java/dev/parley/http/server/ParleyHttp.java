package dev.parley.http.server;

import dev.parley.http.api.NodeServices;
import dev.parley.http.api.access.AccessControl;
import dev.parley.http.api.access.EnforcementMark;
import dev.parley.http.api.cluster.audit.RolloutEndRecorder;
import dev.parley.http.api.cluster.metrics.Meters;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.api.watch.WatcherRegistry;
import dev.parley.http.audit.AuditLog;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.RequestIds;
import dev.parley.http.server.origin.Cors;
import dev.parley.http.server.origin.HostNames;
import dev.parley.http.server.origin.HostsFile;
import dev.parley.store.turns.Turns;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.util.JavalinBindException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.thread.Invocable.InvocationType;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP server of a node. Jetty reads the requests, {@link ApiHandler} serves those for keys, streams and etcd, and
 * {@link JavalinRoutes} serves all others.
 *
 * <p>{@link ConnectionDrain} describes how the server stops.
 */
public final class ParleyHttp implements AutoCloseable {
    /** How long {@link #close()} waits for running requests at most. */
    public static final Duration STOP_PATIENCE = Duration.ofSeconds(5);

    private static final int REQUEST_HEAD_BYTES_MAX = 32 << 10;

    /** How long a client may send or take nothing in the middle of a request; between requests see {@link Http1Connections}. */
    private static final Duration IDLE_MAX = Duration.ofSeconds(60);

    private static final Logger LOG = LoggerFactory.getLogger(ParleyHttp.class);

    private final Javalin javalin;
    private final RequestDispatcher api;
    private final AccessControl access;
    private final AtomicBoolean stopping;
    private final WatcherRegistry watches;
    private final WebSockets sockets;
    private final HeapShare heap;
    private final Meters meters;
    private final CountDownLatch end;
    private final LongSupplier nanos;
    private final AtomicBoolean closed = new AtomicBoolean();

    private ParleyHttp(
            Javalin javalin,
            RequestDispatcher api,
            AccessControl access,
            AtomicBoolean stopping,
            WatcherRegistry watches,
            WebSockets sockets,
            HeapShare heap,
            Meters meters,
            CountDownLatch end,
            LongSupplier nanos) {
        this.heap = heap;
        this.meters = meters;
        this.nanos = nanos;
        this.end = end;
        this.sockets = sockets;
        this.javalin = javalin;
        this.api = api;
        this.access = access;
        this.stopping = stopping;
        this.watches = watches;
    }

    /**
     * Opens the port and serves.
     *
     * @throws AddressUnavailable when the port is taken or may not be opened
     */
    public static ParleyHttp listen(HttpConfig config, NodeServices node) {
        return listen(config, node, AuditLog.NONE, EnforcementMark.inMemory(), CompletableFuture.completedFuture(null));
    }

    /**
     * As {@link #listen(HttpConfig, NodeServices)}.
     *
     * @param audit is told of requests
     * @param mayServeGrpc the handshakes of gRPC clients wait for this future
     */
    public static ParleyHttp listen(
            HttpConfig config,
            NodeServices node,
            AuditLog audit,
            EnforcementMark mark,
            CompletableFuture<?> mayServeGrpc) {
        AtomicBoolean stopping = new AtomicBoolean();
        WatcherRegistry watches = new WatcherRegistry(stopping::get);
        Meters meters = new Meters(node.replica(), node.facts(), node.board(), watches);
        AccessControl access = AccessControl.follow(
                node.replica(), node.environment(), config, node.internal(), node.egress(), audit, mark);
        meters.audit(audit);
        meters.countKeys(node.environment().nanos());
        Protocols protocols = Protocols.of(config, node, watches, meters, access);
        HostNames hosts = new HostNames(
                config.hosts().known(),
                node.replica(),
                HostsFile.ofThisMachine(),
                () -> config.hosts().refusesOthers() || access.enforces());
        Cors cors = new Cors(config.corsOrigins(), hosts, node.replica());
        Environment environment = node.environment();
        ProblemAnswers problems = new ProblemAnswers(config.node());
        RequestDispatcher api = new RequestDispatcher(
                access,
                protocols,
                cors,
                node.replica(),
                node.facts(),
                problems,
                meters,
                environment.nanos(),
                RequestDispatcher.ANSWERING);
        RequestIds ids = new RequestIds(environment.requestIds());
        WebSockets sockets = new WebSockets();
        AnswerWriter writer = new AnswerWriter(config.node(), api, sockets);
        HeapShare heap = new HeapShare(config.heapBytes());
        Turns turns = new Turns(environment.nanos());
        meters.turns(turns);
        var router = new DirectRouter(protocols.routes());
        ServerErrors errors = new ServerErrors(problems, writer, ids);
        var admission = new ConnectionAdmission(router, heap, errors, environment.nanos(), access::enforces);
        ApiHandler handler = new ApiHandler(
                router, api, writer, ids, config.limits(), heap, admission::claim, turns, environment.nanos());
        GrpcHandler grpc = new GrpcHandler(access, protocols.etcd(), heap, admission::claim, turns, meters);
        List<Handler> handlers = new ArrayList<>();
        config.tls()
                .filter(tls -> config.admission().requiresCertificates())
                .ifPresent(tls -> handlers.add(new CertifiedOnly(tls, errors, environment.nanos())));
        config.tls()
                .filter(tls -> config.admission().commonNameAsUser())
                .ifPresent(tls -> handlers.add(new CertificateUsers(tls)));
        config.tls().ifPresent(tls -> handlers.add(new NodesOnly(tls, errors)));
        config.admission()
                .localClients()
                .ifPresent(local -> handlers.add(
                        new RemoteClientGate(local, config.admission().opensMetrics(), access, node, errors)));
        admission.reportTo(meters.limits());
        access.reportTo(meters.limits());
        handlers.addAll(List.of(admission, handler, grpc));
        Handler everything = new Everything(handlers, handler);
        config.tls().ifPresent(tls -> meters.certificate(tls::expiry, environment.epochMillis()));
        Strangers strangers = new Strangers(environment.nanos(), access::enforces);
        var ports = new Connectors(config, strangers, admission, mayServeGrpc);
        Javalin javalin = Javalin.create(settings -> {
            configure(settings, config, ports, everything, errors);
            new JavalinRoutes(protocols.routes(), api, writer).configure(settings);
        });
        try {
            javalin.start();
        } catch (JavalinBindException failure) {
            throw new AddressUnavailable(config.address(), config.port(), failure);
        }
        config.etcdPort().ifPresent(port -> listenAlso(javalin, config, ports, port));
        CountDownLatch end = new CountDownLatch(1);
        Thread.ofVirtual().name("parley-last-hour").start(() -> meters.keepLastHour(environment.epochMillis(), end));
        Thread.ofVirtual()
                .name("parley-rollouts")
                .start(() -> protocols.censusLoop().run(end));
        var rolloutEnds = new RolloutEndRecorder(node.replica(), audit, access::isOff, environment.epochMillis());
        Thread.ofVirtual().name("parley-rollout-ends").start(() -> rolloutEnds.run(end));
        return new ParleyHttp(javalin, api, access, stopping, watches, sockets, heap, meters, end, environment.nanos());
    }

    HeapShare heap() {
        return heap;
    }

    /** Opens another port, on which everything is served as well. */
    private static void listenAlso(Javalin javalin, HttpConfig config, Connectors ports, int port) {
        Server server = javalin.jettyServer().server();
        HttpConfiguration http = new HttpConfiguration();
        configure(http);
        ServerConnector connector = ports.create(server, http, port);
        server.addConnector(connector);
        try {
            connector.start();
        } catch (Exception failure) {
            stop(server);
            throw new AddressUnavailable(config.address(), port, failure);
        }
    }

    /** Configures the Jetty server that Javalin creates. */
    private static void configure(
            JavalinConfig settings, HttpConfig config, Connectors ports, Handler everything, ServerErrors errors) {
        settings.startup.showJavalinBanner = false;
        settings.startup.showOldJavalinVersionWarning = false;
        settings.startup.startupWatcherEnabled = false;
        settings.jetty.threadPool = threads();
        settings.jetty.modifyServer(server -> {
            server.setErrorHandler(errors);
            server.setHandler(new GracefulHandler(everything));
            server.setStopTimeout(STOP_PATIENCE.toMillis());
            ServerWebSocketContainer.ensure(server);
        });
        settings.jetty.modifyHttpConfiguration(ParleyHttp::configure);
        settings.jetty.addConnector((server, http) -> ports.create(server, http, config.port()));
    }

    /** The handlers of the server, in the order in which they see a request. */
    private static final class Everything extends Handler.Sequence {
        private final ApiHandler api;

        Everything(List<Handler> handlers, ApiHandler api) {
            super(handlers);
            this.api = api;
        }

        /** Javalin adds its servlet layer here. That layer blocks, so it goes behind the handler that gives it a thread. */
        @Override
        public void addHandler(Handler javalin) {
            api.setHandler(javalin);
        }

        @Override
        public InvocationType getInvocationType() {
            return InvocationType.NON_BLOCKING;
        }
    }

    /** Threads that accept connections and read requests. */
    private static QueuedThreadPool threads() {
        QueuedThreadPool pool = new QueuedThreadPool(32, 4);
        pool.setName("parley-http");
        return pool;
    }

    static void configure(HttpConfiguration http) {
        http.setUriCompliance(UriCompliance.UNSAFE);
        // A target that names a host wins over the header Host, RFC 9112 section 3.2.2.
        http.setHttpCompliance(HttpCompliance.RFC9110.with("parley", HttpCompliance.Violation.MISMATCHED_AUTHORITY));
        // Otherwise a value that Jetty knows, such as a content type, appears in the case that Jetty gives it.
        http.setHeaderCacheCaseSensitive(true);
        // Each connection would have a cache of 100 kB, in which to find a header takes longer than to read it.
        http.setHeaderCacheSize(0);
        http.setSendServerVersion(false);
        http.setSendXPoweredBy(false);
        http.setRequestHeaderSize(REQUEST_HEAD_BYTES_MAX);
        http.setResponseHeaderSize(REQUEST_HEAD_BYTES_MAX);
    }

    /** Creates the connector of each port. */
    private record Connectors(
            HttpConfig config, Strangers strangers, ConnectionAdmission admission, CompletableFuture<?> mayServeGrpc) {
        ServerConnector create(Server server, HttpConfiguration http, int port) {
            var connector =
                    new KeepAliveConnector(server, strangers, PortProtocols.of(http, config.tls(), mayServeGrpc));
            connector.setHost(config.address());
            connector.setPort(port);
            connector.setIdleTimeout(IDLE_MAX.toMillis());
            connector.setAcceptQueueSize(1_024);
            var limit = new NetworkConnectionLimit(admission.socketsMax(), connector);
            limit.setEndPointIdleTimeout(IDLE_MAX.toMillis()); // when there is no room for new ones
            connector.addBean(limit);
            admission
                    .descriptors()
                    .addPort(() -> limit.getPendingNetworkConnectionCount() + limit.getNetworkConnectionCount());
            connector.limitBy(admission.descriptors());
            return connector;
        }
    }

    /** The port it listens on. */
    public int port() {
        return javalin.port();
    }

    /** How many requests failed because of a bug since the start. */
    public long faults() {
        return api.faults();
    }

    /** The number of clients' requests that this server has answered since its start. */
    public long clientRequests() {
        return meters.clientRequests();
    }

    /** From now on the node is not ready and long polls end; everything else goes on. */
    public void stopServing() {
        stopping.set(true);
        watches.wakeAll();
    }

    /** Sends the clients away, waits for running requests for {@code patience} at most, and cuts off the rest. May be called twice. */
    public void close(Duration patience) {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        Server server = javalin.jettyServer().server();
        Duration rest = new ConnectionDrain(server, nanos).run(patience, () -> {
            stopServing();
            end.countDown();
            sockets.closeAll();
        });
        access.close();
        // Requests whose clients have gone may still be cleaning up. With a timeout of 0, Jetty does not wait for them.
        server.setStopTimeout(patience.isZero() ? 0 : Math.max(1, rest.toMillis()));
        stop(server);
    }

    @Override
    public void close() {
        close(STOP_PATIENCE);
    }

    /** Stops Jetty itself, because Javalin reports slow clients as a failure of the server. */
    private static void stop(Server server) {
        try {
            server.stop();
        } catch (TimeoutException slowClients) {
            LOG.atInfo().log("Aborted the requests that did not finish before the shutdown timeout.");
        } catch (Exception failure) {
            throw new IllegalStateException("the server did not stop", failure);
        }
    }
}
