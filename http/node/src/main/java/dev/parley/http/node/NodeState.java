package dev.parley.http.node;

import dev.parley.coordination.failure.FailedConnection;
import dev.parley.coordination.health.DiskStatus;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.plugin.Plugins;
import dev.parley.http.api.cluster.HistoryConflict;
import dev.parley.http.api.cluster.NodeFacts;
import dev.parley.http.api.cluster.RecentRefusals;
import dev.parley.http.api.cluster.peer.PublishedSecret;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.LocalTables;
import dev.parley.http.node.directory.StoreFiles;
import dev.parley.http.node.ensemble.VoterService;
import dev.parley.http.node.runtime.QueuedAppender;
import dev.parley.http.node.security.Exposure;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.storage.DiskShortage;
import dev.parley.store.table.FoundDamage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Answers the API's questions about this node by asking the parts that know. It has no mutable state of its own. */
record NodeState(
        NodeSetup setup,
        NodeRuntime runtime,
        JoinProgress progress,
        NodeServer server,
        VoterService voters,
        GossipParts gossip,
        StoreFiles storeFiles,
        Exposure exposure,
        HistoryAlarm alarm,
        DiskMonitor disk,
        StatusBoard board,
        long startNanos)
        implements NodeFacts {
    @Override
    public Duration uptime() {
        return Duration.ofNanos(runtime.nanos() - startNanos);
    }

    @Override
    public NodeFacts.ZooKeeper zookeeper() {
        // A node that joined with an external address may have been given a server since.
        boolean embedded = setup.config().zookeeper() instanceof ZooKeeperSettings.Embedded
                || server.running().isPresent();
        return new NodeFacts.ZooKeeper(
                progress.isConnected() ? "connected" : "suspended", embedded ? "embedded" : "external");
    }

    @Override
    public long zookeeperDigestMismatches() {
        return server.running()
                .map(own -> own.ensemble().server().digestMismatches())
                .orElse(0L);
    }

    @Override
    public Set<String> alive() {
        return progress.presence().alive();
    }

    @Override
    public Set<String> suspected() {
        return gossip.mesh().suspected();
    }

    @Override
    public Set<String> unavailable() {
        return board.reports().unavailable(suspected());
    }

    @Override
    public Optional<DiskStatus> ownDisk() {
        return Optional.ofNullable(
                board.reports().disks().current().get(setup.self().node()));
    }

    @Override
    public Optional<DiskMonitor> diskMonitor() {
        return Optional.of(disk);
    }

    @Override
    public long unwrittenBytes() {
        return server.running()
                .map(own -> own.ensemble().server().unwrittenBytes())
                .orElse(0L);
    }

    @Override
    public long droppedLogLines() {
        return QueuedAppender.droppedLines();
    }

    @Override
    public Optional<Rebuild> rebuild() {
        return progress.rebuild();
    }

    @Override
    public String waitingFor() {
        return runtime.replica().levelObstacle().orElseGet(progress::waitsFor);
    }

    @Override
    public List<FailedConnection> connectionFailures() {
        return runtime.failures().current();
    }

    @Override
    public Optional<RecentRefusals> recentRefusals() {
        return Optional.of(runtime.replica().refusals());
    }

    @Override
    public Map<String, String> sharedSettings() {
        return setup.config().shared();
    }

    @Override
    public OptionalInt formatLevelMax() {
        return setup.config().storage().formatLevelMax();
    }

    @Override
    public long logBytesMax() {
        return progress.logBytesMax();
    }

    @Override
    public OptionalInt entryBytesMax() {
        return progress.entryBytesMax();
    }

    @Override
    public boolean acceptsPublishedSecret() {
        return PublishedSecret.isAmong(setup.config().secret(), setup.config().otherSecrets());
    }

    @Override
    public boolean isExposed() {
        return exposure.isThere();
    }

    @Override
    public Optional<DiskShortage> diskShortage() {
        return storeFiles.diskShortage();
    }

    @Override
    public Optional<DiskSpace> diskSpace() {
        return tables().map(Path::toFile).map(disk -> new DiskSpace(disk.getUsableSpace(), disk.getTotalSpace()));
    }

    @Override
    public Optional<String> tableDamage() {
        return storeFiles.damage().map(FoundDamage::what);
    }

    @Override
    public long tableBytes() {
        return tables().map(LocalTables::bytes).orElse(0L);
    }

    @Override
    public List<HistoryConflict> historyConflicts() {
        return alarm.conflicts();
    }

    @Override
    public List<String> setAside() {
        return tables().map(LocalTables::setAside).orElse(List.of());
    }

    private Optional<Path> tables() {
        return storeFiles.isOpen() ? Optional.of(setup.directory().tables()) : Optional.empty();
    }

    @Override
    public Plugins plugins() {
        return setup.plugins();
    }
}
