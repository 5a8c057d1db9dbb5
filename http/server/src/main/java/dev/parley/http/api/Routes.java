package dev.parley.http.api;

import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.config.ConfigNotifier;
import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.RolloutReaders;
import dev.parley.coordination.config.queue.ChangeQueue;
import dev.parley.coordination.config.rollout.ReasonMask;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.process.ProcessWait;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.api.access.AccessControl;
import dev.parley.http.api.access.AccessResource;
import dev.parley.http.api.access.HoldingsResource;
import dev.parley.http.api.access.IssuerResource;
import dev.parley.http.api.access.RemainingAccess;
import dev.parley.http.api.access.TicketResource;
import dev.parley.http.api.access.TokenResource;
import dev.parley.http.api.cluster.DiagnosisResource;
import dev.parley.http.api.cluster.DiskReport;
import dev.parley.http.api.cluster.LeaderResource;
import dev.parley.http.api.cluster.MemberResource;
import dev.parley.http.api.cluster.MemberStates;
import dev.parley.http.api.cluster.NodeCheckup;
import dev.parley.http.api.cluster.OtherNodeResource;
import dev.parley.http.api.cluster.StatusResource;
import dev.parley.http.api.cluster.SystemResource;
import dev.parley.http.api.cluster.VoterResource;
import dev.parley.http.api.cluster.audit.AuditResource;
import dev.parley.http.api.cluster.event.EventsResource;
import dev.parley.http.api.cluster.event.HookResource;
import dev.parley.http.api.cluster.event.HookTestResource;
import dev.parley.http.api.cluster.event.QueueResource;
import dev.parley.http.api.cluster.metrics.LimitMeters;
import dev.parley.http.api.cluster.metrics.LoadResource;
import dev.parley.http.api.cluster.metrics.Meters;
import dev.parley.http.api.cluster.metrics.MetricsResource;
import dev.parley.http.api.cluster.peer.InternalResource;
import dev.parley.http.api.cluster.peer.LinkResource;
import dev.parley.http.api.cluster.peer.SnapshotResource;
import dev.parley.http.api.config.ApplicationReads;
import dev.parley.http.api.config.ConfigAppListResource;
import dev.parley.http.api.config.ConfigAppResource;
import dev.parley.http.api.config.ConfigHistoryResource;
import dev.parley.http.api.config.ConfigListResource;
import dev.parley.http.api.config.ConfigProposalResource;
import dev.parley.http.api.config.ConfigReleaseResource;
import dev.parley.http.api.config.ConfigResource;
import dev.parley.http.api.config.ConfigSchemaResource;
import dev.parley.http.api.config.ConfigSealResource;
import dev.parley.http.api.config.DigestReads;
import dev.parley.http.api.config.OpenSecretResource;
import dev.parley.http.api.console.ConsoleResource;
import dev.parley.http.api.gossip.ChannelResource;
import dev.parley.http.api.gossip.ChatPage;
import dev.parley.http.api.gossip.ChatResource;
import dev.parley.http.api.gossip.ChatService;
import dev.parley.http.api.gossip.GossipServices;
import dev.parley.http.api.gossip.GroupResource;
import dev.parley.http.api.instance.ConfigAckResource;
import dev.parley.http.api.instance.ConfigInstanceResource;
import dev.parley.http.api.instance.ExposureCache;
import dev.parley.http.api.instance.FleetDirectory;
import dev.parley.http.api.instance.InstanceReads;
import dev.parley.http.api.instance.InstanceRegistry;
import dev.parley.http.api.kv.BulkResource;
import dev.parley.http.api.kv.ExportResource;
import dev.parley.http.api.kv.HistoryResource;
import dev.parley.http.api.kv.KeyListResource;
import dev.parley.http.api.kv.KeyResource;
import dev.parley.http.api.kv.LeaseResource;
import dev.parley.http.api.kv.QuotaResource;
import dev.parley.http.api.kv.RangeDelete;
import dev.parley.http.api.kv.TransactionResource;
import dev.parley.http.api.ledger.LedgerResource;
import dev.parley.http.api.lock.ElectionResource;
import dev.parley.http.api.lock.GuardResource;
import dev.parley.http.api.lock.LockListResource;
import dev.parley.http.api.lock.LockResource;
import dev.parley.http.api.maintenance.BackupResource;
import dev.parley.http.api.maintenance.CompactResource;
import dev.parley.http.api.maintenance.ProofResource;
import dev.parley.http.api.maintenance.RestoreResource;
import dev.parley.http.api.maintenance.ScrubResource;
import dev.parley.http.api.overview.ConfigNameResource;
import dev.parley.http.api.overview.ConfigOverviewResource;
import dev.parley.http.api.plan.ConfigPlanResource;
import dev.parley.http.api.plan.ConfigRollbackResource;
import dev.parley.http.api.poll.LongPoll;
import dev.parley.http.api.process.CalendarResource;
import dev.parley.http.api.process.LibraryJobResource;
import dev.parley.http.api.process.ProcessBatch;
import dev.parley.http.api.process.ProcessLogs;
import dev.parley.http.api.process.ProcessResource;
import dev.parley.http.api.process.SingletonResource;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.api.read.PeerReads;
import dev.parley.http.api.review.ConfigProtectionResource;
import dev.parley.http.api.review.ConfigReviewResource;
import dev.parley.http.api.rollout.CensusLoop;
import dev.parley.http.api.rollout.ConfigRolloutResource;
import dev.parley.http.api.rollout.ConfigTrialResource;
import dev.parley.http.api.route.Protocol;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.secret.CredentialResealResource;
import dev.parley.http.api.secret.CredentialSealer;
import dev.parley.http.api.secret.SecretHealth;
import dev.parley.http.api.secret.SecretListResource;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.api.signin.SessionResource;
import dev.parley.http.api.signin.SignInResource;
import dev.parley.http.api.watch.PositionCheck;
import dev.parley.http.api.watch.WatchResource;
import dev.parley.http.api.watch.WatchService;
import dev.parley.http.api.watch.WatcherRegistry;
import dev.parley.http.api.watch.WatchesResource;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.replica.Replica;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Parley's own protocol: creates its resources from what a node offers. */
public final class Routes implements Protocol {
    private final List<Resource> resources;
    private final ApplicationReads applicationReads;
    private final CensusLoop censusLoop;

    /** @param watches the open watches of the node, which also say whether it stops */
    public Routes(HttpConfig config, NodeServices node, WatcherRegistry watches, Meters meters, AccessControl access) {
        Replica replica = node.replica();
        StatusBoard board = node.board();
        GossipServices gossip = node.gossip();
        LongSupplier nanos = node.environment().nanos();
        PeerHttp peers = new PeerHttp(config.tls());
        BooleanSupplier stopping = watches::isStopping;
        LockResource locks = new LockResource(nanos, stopping, access::isRevoked, access::fenceOfToken);
        UnaryOperator<Problem> explained = problem ->
                problem.type() == ProblemType.DISK_FULL ? DiskReport.explained(problem, node.facts()) : problem;
        MemberStates members = new MemberStates(
                config.node(), replica, node.facts(), board, gossip.chat().health());
        ProcessWait processWait = new ProcessWait(replica, nanos, stopping);
        var processes = new ProcessResource(
                node.processes(), processWait, node.environment().epochMillis());
        LongPoll longPoll = new LongPoll(replica, nanos, stopping);
        WatchService watching = new WatchService(
                replica,
                watches,
                new PositionCheck(replica, node.environment().nanos(), watches),
                node.environment(),
                config.silenceMax());
        ConfigChecker configChecker =
                ConfigChecker.withInstalledValidators(node.facts().plugins().validators(), config.sealingKeys());
        var configProposer = new ConfigProposer(
                replica,
                configChecker,
                nanos,
                new PeerReads(peers, nanos, node.internal().secret())::hasApplied,
                config.node(),
                new ConfigNotifier(gossip.channels()));
        var instances = new InstanceRegistry(config.node(), nanos, access::enforces);
        var directory = new FleetDirectory(instances, peers, node.internal(), nanos);
        var changeQueue = new ChangeQueue(replica, config.node(), node.facts()::unavailable, nanos);
        meters.limits()
                .track(CountedLimit.WAITING_CHANGES, changeQueue::waitingCount)
                .heldBy(changeQueue::largestHolders);
        var configService = new ConfigService(
                configProposer,
                configChecker,
                changeQueue,
                directory,
                node.healthQueries(),
                config.sealingKeys(),
                node.environment().secrets(),
                nanos);
        var memberResource = new MemberResource(node.facts(), members, board, nanos);
        var scrub = new ScrubResource(node.checkpoints());
        var load = new LoadResource(config.node(), meters, node.facts());
        var remaining = new RemainingAccess(
                node.environment().epochMillis(), config.admission().commonNameAsUser());
        var audit = new AuditResource(access.auditLog());
        var secrets = new SecretHealth(replica, config.sealingKeys(), nanos);
        var checkup = new NodeCheckup(config, members, access.auditLog(), secrets, node.environment(), stopping);
        meters.checkup(checkup);
        var diagnosis = new DiagnosisResource(
                checkup, members, gossip.mesh(), node.environment().epochMillis());
        var system = new SystemResource(members, board, secrets);
        List<Route> ofThisNode = Stream.of(memberResource, system, scrub, load, audit, diagnosis)
                .flatMap(resource -> resource.routes().stream())
                .toList();
        ConfigClients clients = new ConfigClients(new RolloutReaders(replica));
        var digestReads = new DigestReads(longPoll, clients, instances);
        var exposures = new ExposureCache();
        var reasonMask = new ReasonMask(config.sealingKeys());
        var instanceReads = new InstanceReads(instances, exposures, clients.reader(), reasonMask, nanos);
        applicationReads =
                new ApplicationReads(digestReads, config.sealingKeys(), instanceReads, configService.names());
        censusLoop = new CensusLoop(replica, directory, instanceReads, nanos);
        var sealer =
                new CredentialSealer(config.sealingKeys(), node.environment().secrets());
        var chat = new ChatService(gossip.chat(), gossip.groups(), nanos, stopping);
        trackLimits(meters.limits(), gossip, chat);
        trackLimits(meters.limits(), instances);
        resources = List.of(
                new KeyResource(longPoll),
                new KeyListResource(new RangeDelete()),
                new TransactionResource(),
                new QuotaResource(),
                new BulkResource(config.node(), explained),
                new ExportResource(),
                new BackupResource(config.cluster(), node.checkpoints(), gossip.chat(), node.environment()),
                new HistoryResource(),
                new CompactResource(),
                new RestoreResource(nanos),
                new ProofResource(),
                scrub,
                load,
                diagnosis,
                new LedgerResource(watching, node.checkpoints()::scratch, nanos),
                new WatchResource(watching, config.node(), clients, instances),
                new WatchesResource(watches),
                new LeaseResource(),
                locks,
                new LockListResource(),
                new ElectionResource(locks, watches, node.environment()),
                new GuardResource(),
                new ProcessBatch(
                        node.processes(),
                        processWait,
                        config.node(),
                        explained,
                        node.environment().epochMillis()),
                new ProcessLogs(
                        node.processes(),
                        config.node(),
                        peers,
                        nanos,
                        stopping,
                        node.internal().secret()),
                processes,
                new SingletonResource(processes, node.environment().epochMillis()),
                new LibraryJobResource(),
                new CalendarResource(node.environment().epochMillis()),
                new HoldingsResource(gossip.groups(), node.environment().epochMillis()),
                new AccessResource(access, remaining),
                new TokenResource(config.cluster(), node.environment(), remaining),
                new TicketResource(access),
                new SignInResource(access.issuers(), node.environment(), node.internal()),
                new SessionResource(config.cluster(), replica, access, node.environment(), node.internal()),
                // Before issuers and hooks, because :reseal follows their names.
                new CredentialResealResource(sealer),
                new IssuerResource(access.issuers(), sealer, remaining),
                audit,
                new HookTestResource(node.hooks(), config.node(), node.environment()),
                new HookResource(config.hookHosts(), node.egress(), sealer, configService),
                // Before the members: :drain stands behind a member's name.
                new OtherNodeResource(
                        replica,
                        config.node(),
                        ofThisNode,
                        peers,
                        node.internal().secret()),
                new VoterResource(node.facts(), members.chat()),
                memberResource,
                new LeaderResource(board),
                new EventsResource(board.events(), stopping, nanos),
                new QueueResource(board.events(), node.environment()),
                new MetricsResource(meters, config.admission().opensMetrics()),
                system,
                new ConfigResource(configService, longPoll, clients, instances),
                new ConfigReleaseResource(configService),
                new ConfigRollbackResource(configService),
                new ConfigPlanResource(configService),
                new ConfigListResource(digestReads),
                new ConfigAppListResource(),
                new ConfigAppResource(applicationReads),
                new ConfigSealResource(configService),
                new SecretListResource(config.sealingKeys()),
                new OpenSecretResource(config.sealingKeys()),
                new ConfigHistoryResource(),
                new ConfigProposalResource(),
                new ConfigRolloutResource(configService),
                new ConfigReviewResource(configService),
                new ConfigProtectionResource(configService),
                new ConfigAckResource(reasonMask),
                new ConfigTrialResource(reasonMask),
                new ConfigNameResource(),
                new ConfigOverviewResource(applicationReads, configService),
                new ConfigInstanceResource(
                        directory,
                        applicationReads.digests(),
                        exposures,
                        node.internal(),
                        node.environment().epochMillis()),
                new ConfigSchemaResource(configService),
                new InternalResource(node.internal()),
                access.lockout(),
                new SnapshotResource(node.internal()),
                new LinkResource(node.internal(), gossip.mesh(), access::presumeEnforced),
                new GroupResource(gossip.groups(), nanos, stopping),
                new ChannelResource(gossip.channels(), nanos, stopping),
                new ChatResource(chat),
                new ChatPage(),
                new ConsoleResource(),
                new StatusResource(config, node.facts(), stopping, board, members.chat()));
    }

    private static void trackLimits(LimitMeters limits, InstanceRegistry instances) {
        limits.track(CountedLimit.CONNECTED_INSTANCE_BYTES, instances.connectedBytes()::total)
                .heldBy(instances.connectedBytes()::largestUsers);
        limits.track(
                        CountedLimit.ABSENT_INSTANCE_BYTES,
                        () -> instances.absentBytes().total(),
                        MemoryBudget.ABSENT_INSTANCES::bytes)
                .heldBy(() -> instances.absentBytes().largestUsers());
    }

    private static void trackLimits(LimitMeters limits, GossipServices gossip, ChatService chat) {
        limits.track(CountedLimit.CHANNELS, () -> gossip.channels().sizes().size())
                .heldBy(gossip.channels()::largestHolders);
        limits.track(CountedLimit.CHANNEL_DELETIONS, gossip.channels().deletions()::count)
                .heldBy(gossip.channels().deletions()::largestHolders);
        limits.track(CountedLimit.ROOMS, gossip.chat()::roomCount).heldBy(gossip.chat()::largestRoomHolders);
        limits.track(CountedLimit.ROOM_DELETIONS, gossip.chat().deletions()::count)
                .heldBy(gossip.chat().deletions()::largestHolders);
        limits.track(CountedLimit.GROUP_MEMBERS, gossip.groups()::ownCount)
                .heldBy(gossip.groups()::largestHoldersOfMembers);
        limits.track(CountedLimit.GROUP_MEMBER_BYTES, gossip.groups()::ownBytes)
                .heldBy(gossip.groups()::largestHoldersOfBytes);
        limits.track(CountedLimit.CHAT_CLIENTS, chat.clients()::total).heldBy(chat.clients()::largestUsers);
    }

    @Override
    public List<Route> routes() {
        return resources.stream()
                .flatMap(resource -> resource.routes().stream())
                .toList();
    }

    /** The background work for roll-outs, which the server runs for as long as it listens. */
    public CensusLoop censusLoop() {
        return censusLoop;
    }

    /** Reads the configuration of applications, for other protocols that serve it too. */
    public ApplicationReads applications() {
        return applicationReads;
    }
}
