package dev.parley.http.node.process;

import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.outgoing.OutgoingPost;
import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.Kinds;
import dev.parley.coordination.process.Placer;
import dev.parley.coordination.process.ProcessAgent;
import dev.parley.coordination.process.ProcessHost;
import dev.parley.coordination.process.callback.WorkerReaper;
import dev.parley.coordination.process.command.Programs;
import dev.parley.coordination.process.host.Supervisor;
import dev.parley.http.api.process.ProcessService;
import dev.parley.http.node.config.ConfigException;
import dev.parley.http.node.config.ProcessSettings;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.store.replica.FaultHandler;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.LiveMembers.LiveMember;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The processes of this node, and, while it leads, where those of all nodes run. */
public final class ProcessParts implements ProcessService, AutoCloseable {
    private static final Duration KILL_PATIENCE = Duration.ofSeconds(2);

    private final NodeKinds kinds;
    private final ProcessHost host;
    private final ProcessAgent agent;
    private final Placer placer;
    private final WorkerReaper reaper;
    private final Function<List<LiveMember>, Set<String>> draining;
    private final Duration shutdownTimeout;
    private final OutputSweeper sweeper = new OutputSweeper();
    private final AtomicBoolean closed = new AtomicBoolean();

    private ProcessParts(
            NodeKinds kinds,
            ProcessHost host,
            ProcessAgent agent,
            Placer placer,
            WorkerReaper reaper,
            Function<List<LiveMember>, Set<String>> draining,
            Duration shutdownTimeout) {
        this.kinds = kinds;
        this.host = host;
        this.agent = agent;
        this.placer = placer;
        this.reaper = reaper;
        this.draining = draining;
        this.shutdownTimeout = shutdownTimeout;
    }

    /**
     * Begins at once; runs nothing before the node has joined.
     *
     * @param session how long this node may be silent, as ZooKeeper granted it
     * @param sign makes a signature that only the cluster can make
     * @throws ConfigException when programs cannot run as the user that is configured
     */
    public static ProcessParts open(
            String node,
            ProcessSettings config,
            List<Kind> plugins,
            Replica replica,
            StatusBoard board,
            Supplier<Duration> session,
            ProcessDirectories directories,
            UnaryOperator<String> sign,
            OutgoingPost outgoing,
            FaultHandler faults,
            NodeEnvironment ambient) {
        Consumer<String> halt = why -> faults.fault(why, new IllegalStateException(why));
        var agent = new ProcessAgent(node, replica, session, ambient.nanos(), halt);
        Programs programs =
                ProgramSetup.open(config, session, agent::untilDeadline, replica::log, directories, sign, ambient);
        NodeKinds kinds = NodeKinds.open(config, plugins, programs, outgoing, replica, ambient);
        var host = new Supervisor(new Supervisor.Parts(
                kinds.kinds(),
                agent,
                kinds.output(directories.output()),
                ambient.nanos(),
                ambient.epochMillis(),
                KILL_PATIENCE,
                agent::hangs));
        Function<List<LiveMember>, Set<String>> draining = members -> draining(members, node, board);
        var placer = new Placer(replica, draining, ambient.nanos());
        var reaper = new WorkerReaper(node, replica, kinds.callbacks(), ambient.nanos());
        agent.start(host);
        placer.start();
        reaper.start();
        var parts = new ProcessParts(kinds, host, agent, placer, reaper, draining, config.shutdownTimeout());
        parts.sweeper.start(replica, host);
        return parts;
    }

    @Override
    public Set<String> draining(List<LiveMember> members) {
        return draining.apply(members);
    }

    private static Set<String> draining(List<LiveMember> members, String self, StatusBoard board) {
        return members.stream()
                .filter(liveMember ->
                        liveMember.node().equals(self) ? board.isDraining() : isLeaving(liveMember, board))
                .map(LiveMember::node)
                .collect(Collectors.toSet());
    }

    private static boolean isLeaving(LiveMember liveMember, StatusBoard board) {
        return board.reports().isLeaving(new PeerIdentity(liveMember.node(), liveMember.incarnation()));
    }

    @Override
    public Kinds kinds() {
        return kinds.kinds();
    }

    @Override
    public Optional<ProcessHost> host() {
        return Optional.of(host);
    }

    /** How long a shutdown that begins now may wait for processes. */
    public Duration timeToStop() {
        return host.held().isEmpty() ? Duration.ZERO : shutdownTimeout;
    }

    /** Hands on what runs here, or stops it. May be called twice. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        sweeper.close();
        agent.shutDown(shutdownTimeout);
        reaper.close();
        placer.close();
        kinds.close();
    }
}
