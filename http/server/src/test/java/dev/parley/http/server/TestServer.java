package dev.parley.http.server;

import dev.parley.coordination.config.HealthQueries;
import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.MeshConfig;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.Transport;
import dev.parley.coordination.gossip.channel.Channels;
import dev.parley.coordination.gossip.chat.Chat;
import dev.parley.coordination.gossip.chat.ChatConfig;
import dev.parley.coordination.gossip.chat.ClusterKnowledge;
import dev.parley.coordination.gossip.group.Groups;
import dev.parley.coordination.health.LoopSupervisor;
import dev.parley.coordination.health.NodeReports;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.health.Subsystems;
import dev.parley.coordination.hook.CallResult;
import dev.parley.coordination.outgoing.AddressRule;
import dev.parley.coordination.outgoing.Egress;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.api.NodeServices;
import dev.parley.http.api.access.AccessControl;
import dev.parley.http.api.access.EnforcementMark;
import dev.parley.http.api.cluster.NodeFacts;
import dev.parley.http.api.cluster.metrics.Meters;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.api.cluster.peer.SnapshotOffers;
import dev.parley.http.api.gossip.GossipServices;
import dev.parley.http.api.maintenance.Checkpoints;
import dev.parley.http.api.openapi.DescribedExchange;
import dev.parley.http.api.poll.EventWriter;
import dev.parley.http.api.process.ProcessService;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.api.watch.WatcherRegistry;
import dev.parley.http.audit.AuditLog;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Request;
import dev.parley.http.message.RequestLimits;
import dev.parley.http.server.origin.Cors;
import dev.parley.http.server.origin.HostNames;
import dev.parley.http.server.origin.HostsFile;
import dev.parley.store.data.Bytes;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Reading;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Hooks;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;

/** An HTTP server on a cluster of one node in memory, and a client that sends exactly the given bytes. */
public final class TestServer implements AutoCloseable {
    private static final Path SCRATCH = scratch();

    private static final int PATIENCE_MILLIS = 20_000;
    public static final SealingKeys KEYS = SealingKeys.parse(List.of(SealingKeys.newKey(new SplittableRandom(1))));
    private static final HttpConfig LOCAL =
            new HttpConfig("127.0.0.1", 0, "n1", "test", "1", List.of()).withSealingKeys(KEYS);

    private static final HttpConfig VERSIONED = withOrigins(List.of());

    private final Optional<SingleNode> node;
    private final NodeServices services;
    private final ParleyHttp http;
    private final List<AccessControl> accessWithoutNetwork = new ArrayList<>();
    public final Set<String> alive;

    private TestServer(Parts parts, HttpConfig config) {
        this.node = parts.node;
        this.alive = parts.alive;
        this.services = parts.services();
        try {
            this.http = ParleyHttp.listen(config, services, parts.audit, parts.mark, parts.mayServeGrpc);
        } catch (RuntimeException failure) {
            closeServices();
            throw failure;
        }
    }

    /** What a server is made of. Each factory method replaces the parts that its tests are about. */
    private static final class Parts {
        final Optional<SingleNode> node;
        final Replica replica;
        Set<String> alive = new ConcurrentSkipListSet<>();
        Supplier<NodeFacts> facts = () -> new Facts(alive);
        Supplier<GossipServices> gossip = TestServer::gossipedAlone;
        Checkpoints checkpoints = Checkpoints.NONE;
        StatusBoard board = board();
        ProcessService processes = ProcessService.NONE;
        Supplier<AddressRule> destinations = TestServer::destinations;
        AuditLog audit = AuditLog.NONE;
        EnforcementMark mark = EnforcementMark.inMemory();
        Environment environment = realTime();
        CompletableFuture<?> mayServeGrpc = CompletableFuture.completedFuture(null);

        /** Starts a node, which the server will close. */
        Parts() {
            this.node = Optional.of(SingleNode.start());
            this.replica = node.get().replica();
        }

        Parts(Replica replica) {
            this.node = Optional.empty();
            this.replica = replica;
        }

        Parts withClock(LongSupplier nanos) {
            environment = withoutWallClock(nanos);
            return this;
        }

        NodeServices services() {
            return new NodeServices(
                    replica,
                    facts.get(),
                    new Internal(),
                    gossip.get(),
                    checkpoints,
                    board,
                    processes,
                    HealthQueries.UNCONFIGURED,
                    Egress.direct(destinations),
                    TestServer::callHook,
                    environment);
        }

        TestServer serveWithHooksAndKeys(HttpConfig config) {
            return new TestServer(
                    this, config.withHookHosts(List.of("127.0.0.1")).withSealingKeys(KEYS));
        }
    }

    private static Environment realTime() {
        AtomicLong ids = new AtomicLong();
        return new Environment(
                System::nanoTime,
                System::currentTimeMillis,
                () -> "r" + ids.incrementAndGet(),
                new SplittableRandom(7));
    }

    private static Environment withoutWallClock(LongSupplier nanos) {
        return new Environment(nanos, () -> 0, () -> "r", new SplittableRandom(7));
    }

    private static HttpConfig withOrigins(List<String> origins) {
        return new HttpConfig("127.0.0.1", 0, "n1", "test", "1.2.3", origins);
    }

    public static TestServer start() {
        return start(List.of());
    }

    public static TestServer start(List<String> origins) {
        return start(withOrigins(origins));
    }

    public static TestServer start(RequestLimits limits) {
        return start(limits, EventWriter.SILENCE_MAX);
    }

    public static TestServer start(RequestLimits limits, Duration silenceMax) {
        return start(VERSIONED.withLimits(limits).withSilenceMax(silenceMax));
    }

    public static TestServer start(HttpConfig config) {
        return new Parts().serveWithHooksAndKeys(config);
    }

    /** @param audit is told of requests */
    public static TestServer start(AuditLog audit) {
        var parts = new Parts().withClock(System::nanoTime);
        parts.audit = audit;
        return new TestServer(parts, LOCAL);
    }

    public static TestServer start(NodeFacts facts) {
        var parts = new Parts();
        parts.facts = () -> facts;
        return new TestServer(parts, VERSIONED);
    }

    /** @param gossiped services that the test uses too, and that the server will close */
    public static TestServer start(GossipServices gossiped) {
        var parts = new Parts();
        parts.gossip = () -> gossiped;
        return parts.serveWithHooksAndKeys(VERSIONED);
    }

    /** Before a replica that the caller closes. */
    public static TestServer start(Replica replica, EnforcementMark mark) {
        var parts = new Parts(replica).withClock(System::nanoTime);
        parts.mark = mark;
        return new TestServer(parts, LOCAL);
    }

    /** Before a replica that the caller closes. @param nanos a clock that may run faster than others */
    public static TestServer start(Replica replica, LongSupplier nanos) {
        return new TestServer(new Parts(replica).withClock(nanos), LOCAL);
    }

    /** As {@link #start(Replica, LongSupplier)}, but with the time of day, processes, and hooks that may call this machine. */
    public static TestServer start(Replica replica, LongSupplier nanos, ProcessService processes) {
        var parts = new Parts(replica);
        parts.processes = processes;
        parts.environment = new Environment(nanos, System::currentTimeMillis, () -> "r", new SplittableRandom(7));
        return parts.serveWithHooksAndKeys(LOCAL);
    }

    /** Serves a replica that the caller closes, with a clock that the test sets, and may call this machine if the rule allows it. */
    public static TestServer start(Replica replica, AtomicLong epochMillis, Supplier<AddressRule> destinations) {
        return start(replica, epochMillis, destinations, LOCAL);
    }

    public static TestServer start(
            Replica replica, AtomicLong epochMillis, Supplier<AddressRule> destinations, HttpConfig config) {
        long startMillis = epochMillis.get();
        var parts = new Parts(replica);
        parts.environment = new Environment(
                () -> (epochMillis.get() - startMillis) * 1_000_000,
                epochMillis::get,
                () -> "r",
                new SplittableRandom(7));
        parts.destinations = destinations;
        return parts.serveWithHooksAndKeys(config);
    }

    /** Serves a replica that the caller closes, as a node with another key file would. */
    public static TestServer start(Replica replica, SealingKeys keys) {
        return new TestServer(
                new Parts(replica).withClock(System::nanoTime),
                LOCAL.withSealingKeys(keys).withHookHosts(List.of("127.0.0.1")));
    }

    /** @param bytes of the heap that large bodies and answers may take together */
    public static TestServer startWithHeap(long bytes) {
        return start(VERSIONED.withHeapBytes(bytes));
    }

    /** @param nanos a clock that may run faster than others, for what happens after a minute */
    static TestServer startWithHeap(long bytes, LongSupplier nanos) {
        return new TestServer(new Parts().withClock(nanos), VERSIONED.withHeapBytes(bytes));
    }

    static TestServer startDelayingGrpc(CompletableFuture<?> mayServeGrpc) {
        var parts = new Parts();
        parts.mayServeGrpc = mayServeGrpc;
        return new TestServer(parts, LOCAL);
    }

    /** Listens on another port, too. */
    static TestServer startWithEtcdPort(int port) {
        return start(VERSIONED.withEtcdPort(Optional.of(port)));
    }

    /** Serves a replica that the caller closes, as do the other methods of this name. */
    public static TestServer listen(Replica replica, List<String> origins, Set<String> alive) {
        return listen(replica, origins, alive, Checkpoints.NONE);
    }

    public static TestServer listen(Replica replica, List<String> origins, Set<String> alive, Checkpoints checkpoints) {
        return listen(replica, origins, alive, checkpoints, RequestLimits.AGREED, EventWriter.SILENCE_MAX, board());
    }

    public static TestServer listen(
            Replica replica,
            List<String> origins,
            Set<String> alive,
            Checkpoints checkpoints,
            RequestLimits limits,
            Duration silenceMax,
            StatusBoard board) {
        var parts = new Parts(replica);
        parts.alive = alive;
        parts.checkpoints = checkpoints;
        parts.board = board;
        return parts.serveWithHooksAndKeys(
                withOrigins(origins).withLimits(limits).withSilenceMax(silenceMax));
    }

    public static TestServer listen(Replica replica, ProcessService processes) {
        var parts = new Parts(replica);
        parts.processes = processes;
        return parts.serveWithHooksAndKeys(VERSIONED);
    }

    /** Plays the receivers of hooks, without a connection. The receiver of the hook {@code archived} refuses every event. */
    public static CallResult callHook(Hooks.Hook hook, Event event, Bytes body) {
        return hook.id().equals("archived")
                ? new CallResult.Refused(410, "HTTP 410", "channel_is_archived", Duration.ZERO)
                : new CallResult.Accepted(200);
    }

    /** Allows calls to the servers that tests start on this machine. */
    public static AddressRule destinations() {
        return new AddressRule(Set.of(), Set.of(), List.of(), false);
    }

    /** Returns the declarations of all routes. Their handlers belong to a node that has been closed. */
    public static List<Route> routes() {
        NodeServices node = new Parts(withoutState()).services();
        WatcherRegistry watches = new WatcherRegistry(() -> false);
        Meters meters = new Meters(node.replica(), node.facts(), node.board(), watches);
        try (AccessControl access = access(node)) {
            return Protocols.of(LOCAL, node, watches, meters, access).routes();
        } finally {
            close(node.gossip());
        }
    }

    private static Replica withoutState() {
        return new FixedReplica(
                submission -> new Replica.Result.Unknown(), new Reading.Unavailable(Replica.Refusal.NOT_READY));
    }

    /** Answers requests from another replica and without a network, until this server is closed. */
    public Function<ApiRequest, Answer> api(Replica replica, LongSupplier nanos) {
        var parts = new Parts(replica).withClock(nanos);
        parts.gossip = services::gossip;
        NodeServices node = parts.services();
        AccessControl access = access(node);
        accessWithoutNetwork.add(access);
        WatcherRegistry watches = new WatcherRegistry(() -> false);
        Meters meters = new Meters(replica, node.facts(), node.board(), watches);
        Protocols protocols = Protocols.of(LOCAL, node, watches, meters, access);
        HostNames hosts = new HostNames(List.of(), replica, HostsFile.ofThisMachine(), () -> true);
        Cors cors = new Cors(List.of(), hosts, replica);
        ProblemAnswers problems = new ProblemAnswers("n1");
        var dispatcher = new RequestDispatcher(
                access, protocols, cors, replica, node.facts(), problems, meters, nanos, Runnable::run);
        RoutePaths paths = new RoutePaths(protocols.routes());
        return request -> {
            CompletableFuture<Answer> answer = new CompletableFuture<>();
            paths.serve(request, dispatcher.begin(request, new Recording(answer)));
            return answer.join();
        };
    }

    /** Rights that nobody enforces. */
    public static AccessControl openAccess() {
        AccessControl access = access(withoutState());
        access.close(); // This only stops it from following the replica, which never changes.
        return access;
    }

    public static AccessControl access(Replica replica) {
        return access(replica, withoutWallClock(() -> 0));
    }

    static AccessControl access(NodeServices node) {
        return access(node.replica(), node.environment());
    }

    private static AccessControl access(Replica replica, Environment environment) {
        return AccessControl.follow(
                replica,
                environment,
                LOCAL,
                new Internal(),
                Egress.direct(TestServer::destinations),
                AuditLog.NONE,
                EnforcementMark.inMemory());
    }

    private record Recording(CompletableFuture<Answer> answer) implements RequestDispatcher.Sender {
        @Override
        public void send(Answer made) {
            answer.complete(made);
        }

        @Override
        public void abort(Request.ClientGone gone) {
            answer.completeExceptionally(gone);
        }
    }

    /** The status board of a node whose subsystems are not supervised. */
    public static StatusBoard board() {
        return new StatusBoard(
                new EventLog("n1", "12345678", System::currentTimeMillis),
                new NodeReports(System::nanoTime),
                Subsystems.starting(List.of("gateway", "store")));
    }

    /** Groups, channels and chat of a node without peers. */
    public static GossipServices gossipedAlone() {
        return gossiped("n1");
    }

    public static GossipServices gossiped(String node) {
        return gossiped(node, ClusterKnowledge.STATIC);
    }

    public static GossipServices gossiped(String node, ClusterKnowledge cluster) {
        Mesh mesh = new Mesh(
                MeshConfig.of(
                        "test", new PeerIdentity(node, UUID.randomUUID()), System::nanoTime, new SplittableRandom(7)),
                (peer, lane, receiver) -> {
                    throw new Transport.LinkFailure("there is nobody else");
                });
        return gossiped(mesh, cluster);
    }

    public static GossipServices gossiped(Mesh mesh, ClusterKnowledge cluster) {
        var parts = new LoopSupervisor(System::nanoTime);
        return new GossipServices(
                mesh,
                Groups.open(mesh, System::nanoTime, System::currentTimeMillis, parts.part("groups")),
                Channels.open(mesh, () -> true, System::nanoTime, System::currentTimeMillis, parts.part("channels")),
                Chat.open(
                        mesh,
                        cluster,
                        chatDirectory(),
                        ChatConfig.DEFAULT,
                        System::nanoTime,
                        System::currentTimeMillis));
    }

    /** Closes services that were not given to a server. */
    public static void close(GossipServices gossip) {
        gossip.groups().close();
        gossip.channels().close();
        gossip.chat().close();
        gossip.mesh().close();
    }

    private static Path chatDirectory() {
        try {
            return Files.createTempDirectory(SCRATCH, "node");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** A directory for all servers of this process, deleted when it ends. */
    private static Path scratch() {
        try {
            Path scratch = Files.createTempDirectory("parley-chat");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(scratch)));
            return scratch;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void delete(Path directory) {
        try (Stream<Path> below = Files.walk(directory)) {
            below.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Accepts one secret. */
    private static final class Internal implements InternalAnswers {
        @Override
        public SnapshotOffers snapshots() {
            return new StandingOffer();
        }

        @Override
        public String secret() {
            return "the-secret";
        }

        @Override
        public boolean admits(Optional<String> shownSecret) {
            return shownSecret.equals(Optional.of("the-secret"));
        }

        @Override
        public String sign(String text) {
            return Integer.toHexString(text.hashCode());
        }

        @Override
        public List<String> paths() {
            return List.of("/internal/v1/freshness");
        }

        @Override
        public String answer(String path, Optional<String> history) {
            return "{\"fresh\":false}";
        }
    }

    private record Facts(Set<String> alive) implements NodeFacts {
        @Override
        public Duration uptime() {
            return Duration.ofSeconds(42);
        }

        @Override
        public Optional<DiskMonitor> diskMonitor() {
            return Optional.of(new DiskMonitor(Map.of(), () -> 0));
        }

        @Override
        public Set<String> suspected() {
            return Set.of("n-suspected");
        }

        @Override
        public ZooKeeper zookeeper() {
            return new ZooKeeper("connected", "embedded");
        }
    }

    public SingleNode node() {
        return node.orElseThrow();
    }

    NodeServices services() {
        return services;
    }

    public ParleyHttp http() {
        return http;
    }

    public int port() {
        return http.port();
    }

    /** The newest revision, which reflects every request answered before. */
    public long revision() {
        Reading reading = node().replica().readLinearizable(0, Duration.ofMinutes(1));
        if (reading instanceof Reading.Ready(StateView view, long age)) {
            try (view) {
                return view.position().revision();
            }
        }
        throw new AssertionError(reading);
    }

    // -- requests -------------------------------------------------------------------------------------------------

    public HttpReply get(String target, String... headers) {
        return send("GET", target, "", headers);
    }

    public HttpReply put(String target, String body, String... headers) {
        return send("PUT", target, body, headers);
    }

    public HttpReply post(String target, String body, String... headers) {
        return send("POST", target, body, headers);
    }

    public HttpReply delete(String target, String... headers) {
        return send("DELETE", target, "", headers);
    }

    /** @param headers whole lines, without line ends */
    public HttpReply send(String method, String target, String body, String... headers) {
        return send(method, target, body.getBytes(StandardCharsets.UTF_8), headers);
    }

    public HttpReply send(String method, String target, byte[] body, String... headers) {
        StringBuilder head =
                new StringBuilder(method + " " + target + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n");
        for (String header : headers) {
            head.append(header).append("\r\n");
        }
        if (body.length > 0 || !method.equals("GET") && !method.equals("HEAD")) {
            head.append("Content-Length: ").append(body.length).append("\r\n");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
        bytes.writeBytes(body);
        HttpReply reply = raw(bytes.toByteArray(), method.equals("HEAD"));
        DescribedExchange.check(method, target, body, List.of(headers), reply);
        return reply;
    }

    public HttpReply raw(String bytes) {
        return raw(bytes.getBytes(StandardCharsets.ISO_8859_1), false);
    }

    /** Sends the bytes and reads one answer. */
    public HttpReply raw(byte[] bytes, boolean head) {
        try (Socket socket = connect()) {
            Thread writer = Thread.ofVirtual().start(() -> write(socket, bytes));
            HttpReply reply = HttpReply.read(new BufferedInputStream(socket.getInputStream()), head);
            writer.join();
            return reply;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    /** Sends the bytes, closes the sending half and reads until the server closes the connection. */
    public byte[] rawUntilClosed(byte[] bytes) {
        try (Socket socket = connect()) {
            Thread writer = Thread.ofVirtual().start(() -> {
                write(socket, bytes);
                try {
                    socket.shutdownOutput();
                } catch (IOException closed) {
                    // the server was faster
                }
            });
            ByteArrayOutputStream answer = new ByteArrayOutputStream();
            InputStream in = socket.getInputStream();
            byte[] buffer = new byte[8 << 10];
            try {
                for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                    answer.write(buffer, 0, read);
                }
            } catch (java.net.SocketException reset) {
                // a connection may be reset when there is nothing left to say
            }
            writer.join();
            return answer.toByteArray();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    public Socket connect() throws IOException {
        Socket socket = new Socket("127.0.0.1", port());
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.setTcpNoDelay(true);
        return socket;
    }

    private static void write(Socket socket, byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
            socket.getOutputStream().flush();
        } catch (IOException closed) {
            // the server answered and closed before it had everything: what it said is what matters
        }
    }

    static List<String> lines(String text) {
        return new ArrayList<>(text.lines().toList());
    }

    /** Cuts all connections, because a graceful stop waits a second for idle ones. For a graceful stop, close {@link #http} first. */
    @Override
    public void close() {
        try {
            http.close(Duration.ZERO);
        } finally {
            closeServices();
        }
    }

    private void closeServices() {
        accessWithoutNetwork.forEach(AccessControl::close);
        close(services.gossip());
        node.ifPresent(SingleNode::close);
    }
}
