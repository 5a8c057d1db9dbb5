package dev.parley.http.node.directory;

import dev.parley.http.api.access.EnforcementMark;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.storage.DurableDirectories;
import dev.parley.store.storage.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who a node is, over restarts: one small file for each fact, replaced as a whole and durable on return. */
public final class NodeIdentity {
    private static final int SECRET_BYTES = 24;
    private static final int NAME_BYTES = 4;
    private static final String NEW_LOG = "new-log";
    private static final int INCARNATIONS_CHARS_MAX = 2_000;
    private static final int FORMER_LOGS_MAX = 20;

    private final Path directory;

    public NodeIdentity(Path directory) {
        this.directory = directory;
    }

    /**
     * The name of the node here, which is {@code configured} from the first start on. Until the node has been in a cluster it can
     * get another one: the first may have been refused there.
     *
     * @throws StartFailure when another node lives here
     */
    public String node(Optional<String> configured, RandomGenerator random) {
        if (configured.isPresent() && knownLog().isEmpty() && newLog().isEmpty()) {
            return read("node").equals(configured) ? configured.get() : write("node", configured.get());
        }
        return agreed(
                "node",
                configured,
                "node.id",
                kept -> "choose another directory with --data",
                () -> "n-" + randomHex(random, NAME_BYTES));
    }

    /**
     * The cluster the node belongs to.
     *
     * @param otherwise at the first start, when none is configured
     * @throws StartFailure when it is another one
     */
    public String cluster(Optional<String> configured, String otherwise) {
        return agreed("cluster", configured, "cluster.id", this::clusterRemedy, () -> otherwise);
    }

    /** Only a directory that has not been started since its restore is known to be a restored one. */
    private String clusterRemedy(String kept) {
        String change = "set cluster.id to " + kept + " or remove it on every node";
        return UnfoundedLog.in(this).filter(log -> !log.replaces()).isPresent()
                ? "the directory was restored under another id, so " + change + ", or restore again with --cluster.id"
                : "if this is the right directory, " + change + "; otherwise choose another directory with --data";
    }

    private String agreed(
            String fact,
            Optional<String> configured,
            String key,
            UnaryOperator<String> remedy,
            Supplier<String> first) {
        Optional<String> kept = read(fact);
        if (kept.isPresent() && configured.isPresent() && !kept.equals(configured)) {
            throw new StartFailure(key + " is set to " + configured.get() + ", but the data directory "
                    + directory.getParent() + " belongs to " + kept.get() + "; " + remedy.apply(kept.get()));
        }
        return kept.orElseGet(() -> write(fact, configured.orElseGet(first)));
    }

    /** The configured secret, or one made up here at the first start. */
    public String secret(Optional<String> configured, RandomGenerator random) {
        return configured.or(() -> read("secret")).orElseGet(() -> write("secret", randomHex(random, SECRET_BYTES)));
    }

    /** Call it once for each start. */
    public EnforcementMark enforcement() {
        return new EnforcementFile(directory.resolve("enforces-rights"));
    }

    /** The secret that an earlier start generated. */
    public Optional<String> knownSecret() {
        return read("secret");
    }

    /** The cluster of an earlier start. */
    public Optional<String> knownCluster() {
        return read("cluster");
    }

    /** The log this node followed last, even when its tables are gone. */
    public Optional<String> knownLog() {
        return read("log");
    }

    public void rememberLog(String log) {
        if (!read("log").equals(Optional.of(log))) {
            write("log", log);
        }
    }

    /** The newest processes that were this node, several because one may be killed soon after another. */
    public Optional<String> knownIncarnations() {
        return read("incarnations");
    }

    public void rememberIncarnation(String incarnation) {
        String all = incarnation + " " + knownIncarnations().orElse("");
        write("incarnations", all.substring(0, Math.min(all.length(), INCARNATIONS_CHARS_MAX)));
    }

    /** Whether a version after 1.5 has served requests from this directory, which proves the cluster's format level. */
    public boolean hasServed() {
        return read("served").isPresent();
    }

    public void rememberService() {
        write("served", "true");
    }

    /** Where an external ZooKeeper was at the last start. */
    public Optional<String> knownZooKeeper() {
        return read("zookeeper");
    }

    public void rememberZooKeeper(String connect) {
        if (!read("zookeeper").equals(Optional.of(connect))) {
            write("zookeeper", connect);
        }
    }

    /** The embedded ensemble that this node last ran in, in its stored form. */
    public Optional<String> knownEnsemble() {
        return read("ensemble");
    }

    public void rememberEnsemble(String text) {
        if (!knownEnsemble().equals(Optional.of(text.strip()))) {
            write("ensemble", text.strip());
        }
    }

    /** The logs that recoveries of this cluster have given up, newest first. */
    public List<String> formerLogs() {
        return read("former-logs").map(logs -> List.of(logs.split(" "))).orElse(List.of());
    }

    void rememberFormerLog(String log) {
        rememberFormerLogs(Stream.concat(Stream.of(log), formerLogs().stream()).toList());
    }

    public void rememberFormerLogs(List<String> logs) {
        write("former-logs", logs.stream().limit(FORMER_LOGS_MAX).collect(Collectors.joining(" ")));
    }

    /** The last revision of this log that a recovery found to be committed. */
    Optional<Long> confirmedRevision(UUID log) {
        String prefix = log + " ";
        return read("confirmed-revision")
                .filter(text -> text.startsWith(prefix))
                .map(text -> Long.valueOf(text.substring(prefix.length())));
    }

    void rememberConfirmedRevision(UUID log, long revision) {
        write("confirmed-revision", log + " " + revision);
    }

    /** The URL of the node whose history last made this node stop serving. */
    public Optional<String> conflictingNode() {
        return read("conflicting-node");
    }

    /** @param url empty once the conflict is resolved */
    public void rememberConflictingNode(String url) {
        write("conflicting-node", url);
    }

    /** Replaces the default that a node without data has assumed. */
    public void adoptCluster(String cluster) {
        write("cluster", cluster);
    }

    /**
     * A backup that was restored in order to replace its cluster.
     *
     * @param takenAtMillis Unix time
     */
    public record RestoredBackup(String cluster, long takenAtMillis) {}

    /** Empty if this directory was not restored, or was restored as a copy. */
    public Optional<RestoredBackup> restoredBackup() {
        return read("restored-backup")
                .map(text -> text.split(" ", 2))
                .map(parts -> new RestoredBackup(parts[1], Long.parseLong(parts[0])));
    }

    void rememberRestoredBackup(Optional<RestoredBackup> backup) {
        write(
                "restored-backup",
                backup.map(known -> known.takenAtMillis() + " " + known.cluster())
                        .orElse(""));
    }

    /** See {@link UnfoundedLog}. */
    public Optional<String> newLog() {
        return read(NEW_LOG);
    }

    void rememberNewLog(String text) {
        write(NEW_LOG, text);
    }

    /** It is founded; from now on the node founds none. */
    public void forgetNewLog() {
        try {
            Files.deleteIfExists(directory.resolve(NEW_LOG));
            DurableDirectories.force(directory);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** A text nobody can guess. */
    public static String newSecret(RandomGenerator random) {
        return randomHex(random, SECRET_BYTES);
    }

    private static String randomHex(RandomGenerator random, int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private Optional<String> read(String fact) {
        try {
            Path file = directory.resolve(fact);
            return Files.exists(file)
                    ? Optional.of(Files.readString(file).strip()).filter(text -> !text.isEmpty())
                    : Optional.empty();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private String write(String fact, String value) {
        replace(directory.resolve(fact), value + "\n");
        return value;
    }

    /** Writes a file that only this user reads, durably and as a whole. */
    public static void replace(Path file, String text) {
        replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public static void replace(Path file, byte[] content) {
        Path aside = file.resolveSibling(file.getFileName() + ".new");
        try {
            DiskMonitor.callsAt(file).sync(() -> {
                PrivateFiles.create(aside);
                try (FileChannel channel = FileChannel.open(aside, StandardOpenOption.WRITE)) {
                    channel.write(ByteBuffer.wrap(content));
                    channel.force(true);
                }
                DurableDirectories.renameWithoutSync(aside, file);
            });
            DurableDirectories.forceNameOf(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
