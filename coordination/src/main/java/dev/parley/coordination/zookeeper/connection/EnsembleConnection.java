package dev.parley.coordination.zookeeper.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.coordination.zookeeper.server.JvmSettings;
import dev.parley.coordination.zookeeper.server.ServingMember;
import dev.parley.store.turns.Mutex;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.ACLProvider;
import org.apache.curator.retry.BoundedExponentialBackoffRetry;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One session with the ensemble at a time, kept alive by Curator. Recipes use {@link #curator()}; the log uses the raw
 * handle it is given as a {@link SessionListener}, because Curator's retries may store an entry twice.
 *
 * <p>Any thread. Opening does not wait for the ensemble.
 */
public final class EnsembleConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EnsembleConnection.class);
    private static final int CONNECTION_TIMEOUT_MILLIS = 10_000;
    private static final long SUSPENDED_ATTEMPT_NANOS = Duration.ofMillis(100).toNanos();

    /** Where the current connection, or attempt to connect, leads. */
    private volatile Ensemble ensemble;

    /** Where the next attempt will lead. */
    private volatile Ensemble target;

    private volatile boolean suspended;

    private final ConnectionConfig config;
    private final Mutex lock = new Mutex();
    private final List<SessionListener> listeners = new ArrayList<>();
    private final CuratorFramework curator;
    private final LoginRetry login;
    private final Thread heartbeats =
            Thread.ofPlatform().daemon().name("zookeeper-heartbeat").unstarted(new Heartbeats());

    private volatile PasswordDigest digest = PasswordDigest.ofThisProcess();

    /** See {@link DerivedPassword}. Never goes back to false. */
    private volatile boolean sendsSecret;

    // Guarded by lock.
    private Handle current = Handle.NONE;
    private long session;
    private long sessionId;

    // Written under the lock and read without it: who asks may hold what a listener waits for.
    private volatile boolean connected;
    private volatile Duration sessionTimeout;

    private EnsembleConnection(Ensemble ensemble, ConnectionConfig config) {
        this.ensemble = ensemble;
        this.target = ensemble;
        this.config = config;
        this.sendsSecret = ensemble instanceof Ensemble.Embedded;
        this.sessionTimeout = config.sessionTimeout();
        this.login =
                new LoginRetry(() -> SaslLogin.diagnose(clientConfig(ensemble, config)), this::replaceRejectedClient);
        this.curator = CuratorFrameworkFactory.builder()
                .connectString(ensemble.connectString())
                .sessionTimeoutMs((int) config.sessionTimeout().toMillis())
                .connectionTimeoutMs(CONNECTION_TIMEOUT_MILLIS)
                .retryPolicy(new BoundedExponentialBackoffRetry(50, 1_000, 5))
                .ensembleTracker(false)
                .dontUseContainerParents()
                .aclProvider(new NamespaceAcl())
                .zookeeperFactory(new HandleFactory())
                .zkClientConfig(clientConfig(ensemble, config))
                .build();
    }

    /** Starts connecting and returns at once. */
    public static EnsembleConnection open(Ensemble ensemble, ConnectionConfig config) {
        EnsembleConnection connection = openWithoutHeartbeats(ensemble, config);
        connection.heartbeats.start();
        return connection;
    }

    /** Like {@link #open}, for a caller that must not mistake the move away from a slow server for a connection that the server closed. */
    public static EnsembleConnection openWithoutHeartbeats(Ensemble ensemble, ConnectionConfig config) {
        JvmSettings.apply();
        EnsembleConnection connection = new EnsembleConnection(ensemble, config);
        connection.curator.start();
        return connection;
    }

    /** Everything below the configured namespace: use {@link #path}. */
    public CuratorFramework curator() {
        return curator;
    }

    /** The client of the current session, without Curator's retries. */
    public ZooKeeper handle() throws KeeperException, InterruptedException {
        try {
            return curator.getZookeeperClient().getZooKeeper();
        } catch (KeeperException | InterruptedException failure) {
            throw failure;
        } catch (Exception failure) {
            throw new IllegalStateException("cannot get the ZooKeeper client from Curator", failure);
        }
    }

    public LoginRetry login() {
        return login;
    }

    /** A client that merely could not get its credentials is still alive, and tries again whenever it connects. */
    private void replaceRejectedClient() {
        try {
            if (handle().getState() == ZooKeeper.States.AUTH_FAILED) {
                curator.getZookeeperClient().reset();
            }
        } catch (Exception failure) {
            LOG.debug("could not replace the client whose login was rejected", failure);
            login.failed();
        }
    }

    /** The absolute path of {@code below}, which starts with a slash. */
    public String path(String below) {
        return config.namespace() + below;
    }

    /** See {@link Ensemble#serving}. */
    public Optional<ServingMember> serving() {
        return ensemble.serving();
    }

    /** Whether the servers run outside this process. */
    public boolean isExternal() {
        return ensemble instanceof Ensemble.External;
    }

    /**
     * Continues the session at other servers of the same ensemble: at once at a server in this process, and otherwise when the current
     * connection ends. Called by one thread.
     */
    public void moveTo(Ensemble other) throws IOException {
        target = other;
        if (other instanceof Ensemble.Embedded && isExternal()) {
            reconnect();
        }
    }

    /**
     * While {@code value} is true, this node stays away from the ensemble, so its session expires as in a network partition. The caller must
     * repeat the call, because an attempt that was already under way can still connect.
     */
    public void suspend(boolean value) {
        suspended = value;
        if (value && connected) {
            try {
                reconnect();
            } catch (IOException failure) {
                LOG.warn("the connection to the ZooKeeper server could not be closed", failure);
            }
        }
    }

    /** Drops the current connection, if there is one, and continues the session at the next server. */
    private void reconnect() throws IOException {
        Optional<ZooKeeper> client = connectedClient();
        if (client.isPresent()) {
            client.get().updateServerList(target.connectString());
            // The client's thread may be waiting on the closed socket, and a request wakes it.
            ping(client.get());
        }
    }

    private Optional<ZooKeeper> connectedClient() {
        return lock.get(() -> connected ? Optional.of(current.zooKeeper()) : Optional.empty());
    }

    private static Future<Boolean> ping(ZooKeeper client) {
        var answered = new CompletableFuture<Boolean>();
        client.exists("/", false, (code, path, context, stat) -> answered.complete(true), null);
        return answered;
    }

    /** Runs the {@link SessionHeartbeat} of this connection until its thread is interrupted. */
    private final class Heartbeats implements Runnable, SessionHeartbeat.Target {
        @Override
        public void run() {
            var heartbeat = new SessionHeartbeat(this);
            try {
                while (true) {
                    Thread.sleep(SessionHeartbeat.tickOf(sessionTimeout));
                    heartbeat.tick();
                }
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public Future<?> sendHeartbeat() {
            return connectedClient().map(EnsembleConnection::ping).orElse(CompletableFuture.completedFuture(false));
        }

        @Override
        public void leaveServer() {
            boolean hasOtherServers = target.connectString().contains(",");
            if (hasOtherServers) {
                LOG.warn("the ZooKeeper server is not responding; connecting to another server");
                try {
                    reconnect();
                } catch (IOException failure) {
                    LOG.warn("the connection to the ZooKeeper server could not be closed", failure);
                }
            }
        }
    }

    /** {@link #serving} must not offer the server in this process while the session still runs over another one. */
    private Ensemble beginAttempt() {
        if (suspended) {
            // The client treats any exception as a failed attempt. Blocking instead would keep it from being closed.
            LockSupport.parkNanos(SUSPENDED_ATTEMPT_NANOS);
            throw new IllegalStateException("the connection to ZooKeeper is suspended");
        }
        Ensemble next = target;
        ensemble = next;
        return next;
    }

    /** What every znode of the cluster is created with. */
    public List<ACL> acl() {
        return aclOf(passwordsOf(config.secret()));
    }

    List<ACL> derivedAcl() {
        return aclOf(Stream.of(DerivedPassword.of(config.secret())));
    }

    private List<ACL> aclOf(Stream<String> passwords) {
        // ZooKeeper asks the list whether it contains null, which Stream.toList answers and List.of does not.
        return passwords
                .map(password -> new ACL(ZooDefs.Perms.ALL, digest.id(password)))
                .toList();
    }

    /** Whether sessions authenticate with the cluster's secret as well as with the {@link DerivedPassword}. */
    public boolean sendsSecret() {
        return sendsSecret;
    }

    void sendSecret() throws KeeperException, InterruptedException {
        sendsSecret = true; // first, so that a handle that replaces this one authenticates with it too
        authenticate(handle(), secrets());
    }

    private static void authenticate(ZooKeeper session, Stream<String> passwords) {
        passwords.forEach(
                password -> session.addAuthInfo("digest", credentials(password).getBytes(UTF_8)));
    }

    /**
     * From now on hashes the secrets as the servers do.
     *
     * @param stored an ACL that the servers have accepted this session by, or have derived from it
     * @return false if the ACL names none of this node's secrets; nothing changes then
     */
    public boolean adoptDigestOf(List<ACL> stored) {
        Optional<PasswordDigest> used =
                PasswordDigest.usedIn(stored, passwords().toList());
        used.ifPresent(found -> digest = found);
        return used.isPresent();
    }

    /** As whom each session authenticates: one for each password, and first those of {@link #acl}. */
    public List<Id> ids() {
        return passwords().map(digest::id).toList();
    }

    List<Id> secretIds() {
        return secrets().map(digest::id).toList();
    }

    List<Id> idsOfOtherSecrets() {
        return config.otherSecrets().stream()
                .flatMap(this::passwordsOf)
                .map(digest::id)
                .toList();
    }

    private Stream<String> passwords() {
        return secrets().flatMap(this::passwordsOf);
    }

    private Stream<String> passwordsOf(String secret) {
        return sendsSecret ? Stream.of(secret, DerivedPassword.of(secret)) : Stream.of(DerivedPassword.of(secret));
    }

    private Stream<String> secrets() {
        return Stream.concat(Stream.of(config.secret()), config.otherSecrets().stream());
    }

    /** As {@link #acl} for the cluster's znodes; open for those above its namespace. */
    public List<ACL> aclFor(String path) {
        return new NamespaceAcl().getAclForPath(path);
    }

    /** Whether it is right now; for people, as it may have changed on return. */
    public boolean isConnected() {
        return connected;
    }

    /** How long this node may be silent, as the ensemble granted it; before the first session, as was asked for. */
    public Duration sessionTimeout() {
        return sessionTimeout;
    }

    /** @return false when no ensemble answered in that time */
    public boolean awaitConnected(long timeoutMillis) {
        try {
            return curator.blockUntilConnected((int) Math.min(timeoutMillis, Integer.MAX_VALUE), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** From now on told what happens; first, at once, that it is connected, if it is. */
    public void addListener(SessionListener listener) {
        lock.run(() -> {
            listeners.add(listener);
            if (connected) {
                listener.connected(current.zooKeeper(), session);
            }
        });
    }

    /** No call arrives after the return, unless made from within one. */
    public void removeListener(SessionListener listener) {
        lock.run(() -> listeners.remove(listener));
    }

    /** Ends the session: ephemeral znodes vanish at once. May be called twice. */
    @Override
    public void close() {
        login.close();
        lock.run(() -> {
            becomeDisconnected();
            current = Handle.NONE;
        });
        heartbeats.interrupt();
        curator.close();
    }

    private void onEvent(Handle handle, WatchedEvent event) {
        if (event.getType() != Watcher.Event.EventType.None) {
            return;
        }
        lock.run(() -> {
            if (handle != current) {
                return;
            }
            switch (event.getState()) {
                case SyncConnected -> becomeConnected(handle.zooKeeper());
                case Disconnected, Expired, Closed -> becomeDisconnected();
                case AuthFailed -> {
                    becomeDisconnected();
                    login.failed();
                }
                case SaslAuthenticated -> login.succeeded();
                default -> {} // read-only mode is not used
            }
        });
    }

    private void becomeConnected(ZooKeeper zooKeeper) {
        if (zooKeeper.getSessionId() != sessionId) {
            sessionId = zooKeeper.getSessionId();
            session++;
        }
        connected = true;
        sessionTimeout = Duration.ofMillis(zooKeeper.getSessionTimeout());
        for (SessionListener listener : List.copyOf(listeners)) {
            listener.connected(zooKeeper, session);
        }
    }

    private void becomeDisconnected() {
        if (connected) {
            connected = false;
            for (SessionListener listener : List.copyOf(listeners)) {
                listener.disconnected();
            }
        }
    }

    /** A handle, known to its own watcher from the moment it is made. */
    private record Handle(CompletableFuture<ZooKeeper> made) {
        static final Handle NONE = new Handle(new CompletableFuture<>());

        ZooKeeper zooKeeper() {
            return made.join();
        }
    }

    /** Makes handles whose events reach this class first, on ZooKeeper's own thread, and Curator after it. */
    private final class HandleFactory implements ZookeeperFactory {
        @Override
        public ZooKeeper newZooKeeper(
                String connectString, int sessionTimeoutMillis, Watcher curatorWatcher, boolean canBeReadOnly)
                throws Exception {
            return newZooKeeper(
                    connectString, sessionTimeoutMillis, curatorWatcher, canBeReadOnly, clientConfig(ensemble, config));
        }

        @Override
        public ZooKeeper newZooKeeper(
                String connectString,
                int sessionTimeoutMillis,
                Watcher curatorWatcher,
                boolean canBeReadOnly,
                ZKClientConfig clientConfig)
                throws Exception {
            Handle handle = new Handle(new CompletableFuture<>());
            lock.run(() -> {
                becomeDisconnected();
                current = handle;
            });
            Watcher watcher = event -> {
                onEvent(handle, event);
                curatorWatcher.process(event);
            };
            ZooKeeper made = new ZooKeeper(
                    connectString,
                    sessionTimeoutMillis,
                    watcher,
                    false,
                    new FastRetryHosts(ensemble, EnsembleConnection.this::beginAttempt),
                    clientConfig);
            authenticate(made, passwords());
            handle.made().complete(made);
            return made;
        }
    }

    /** What lies above this cluster's namespace is shared with other clusters and other secrets. */
    private final class NamespaceAcl implements ACLProvider {
        @Override
        public List<ACL> getDefaultAcl() {
            return acl();
        }

        @Override
        public List<ACL> getAclForPath(String path) {
            String namespace = config.namespace();
            return path.equals(namespace) || path.startsWith(namespace + "/") ? acl() : ZooDefs.Ids.OPEN_ACL_UNSAFE;
        }
    }

    private static ZKClientConfig clientConfig(Ensemble ensemble, ConnectionConfig connection) {
        ZKClientConfig config = new ZKClientConfig();
        connection.tls().forEach(config::setProperty);
        config.setProperty(ZKClientConfig.JUTE_MAXBUFFER, Integer.toString(JvmSettings.PACKET_BYTES_MAX));
        SaslLogin.configure(config, ensemble, connection.account());
        return config;
    }

    static String credentials(String secret) {
        return PasswordDigest.USER_PREFIX + secret;
    }
}
