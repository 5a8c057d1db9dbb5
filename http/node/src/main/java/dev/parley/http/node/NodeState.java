package dev.parley.http.node;

import dev.parley.coordination.zookeeper.recipe.AnnouncedMember;
import dev.parley.http.api.cluster.NodeFacts;
import dev.parley.http.api.cluster.Voters;
import dev.parley.http.node.directory.LocalTables;
import dev.parley.store.storage.DiskShortage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** What this node sees of the world right now, for those who ask it. */
final class NodeState implements NodeFacts {
    private final LongSupplier nanos;
    private final long startNanos;
    private volatile String mode;
    private final AtomicReference<BooleanSupplier> connected = new AtomicReference<>(() -> false);
    private final AtomicReference<Supplier<Duration>> sessionTimeout =
            new AtomicReference<>(() -> Duration.ofSeconds(6));
    private final AtomicReference<Supplier<Set<String>>> suspected = new AtomicReference<>(Set::of);
    private final AtomicReference<List<AnnouncedMember>> present = new AtomicReference<>(List.of());
    private final AtomicReference<Optional<Path>> tables = new AtomicReference<>(Optional.empty());
    private final AtomicReference<Optional<Rebuild>> rebuild = new AtomicReference<>(Optional.empty());
    private final AtomicReference<String> waitsFor = new AtomicReference<>("it has just begun to start");
    private final CompletableFuture<String> end = new CompletableFuture<>();
    private final AtomicReference<Supplier<Optional<DiskShortage>>> diskShortage =
            new AtomicReference<>(Optional::empty);
    private volatile long logBytesMax = Long.MAX_VALUE;
    private volatile Voters voters = Voters.NONE;
    private final AtomicReference<BooleanSupplier> exposed = new AtomicReference<>(() -> false);
    private final AtomicReference<Set<String>> alive = new AtomicReference<>(Set.of());

    NodeState(LongSupplier nanos, boolean embedded) {
        this.nanos = nanos;
        this.startNanos = nanos.getAsLong();
        this.mode = embedded ? "embedded" : "external";
    }

    /** @param now whether ZooKeeper is in reach at the moment of the question */
    void connected(BooleanSupplier now) {
        connected.set(now);
    }

    /** @param now how long this node may be silent before the others take it for gone */
    void sessionTimeout(Supplier<Duration> now) {
        sessionTimeout.set(now);
    }

    Duration sessionTimeout() {
        return sessionTimeout.get().get();
    }

    /** @param now who does not answer probes at the moment of the question */
    void suspected(Supplier<Set<String>> now) {
        suspected.set(now);
    }

    /** @param sentence what keeps this node from joining, without an end mark */
    void waitsFor(String sentence) {
        waitsFor.set(sentence);
    }

    String waitsFor() {
        return waitsFor.get();
    }

    /** The node cannot stay in the cluster. @param why one sentence for a person, without an end mark */
    void mustEnd(String why) {
        end.complete(why);
    }

    /** Completes with the reason when the node cannot stay. */
    CompletableFuture<String> end() {
        return end.copy();
    }

    void rebuild(Optional<Rebuild> now) {
        rebuild.set(now);
    }

    @Override
    public Optional<Rebuild> rebuild() {
        return rebuild.get();
    }

    void setAsideIn(Path tables) {
        this.tables.set(Optional.of(tables));
    }

    /** @param now the shortage at the moment of the question */
    void diskShortage(Supplier<Optional<DiskShortage>> now) {
        diskShortage.set(now);
    }

    @Override
    public Optional<DiskShortage> diskShortage() {
        return diskShortage.get().get();
    }

    @Override
    public Optional<DiskSpace> diskSpace() {
        return tables.get().map(Path::toFile).map(disk -> new DiskSpace(disk.getUsableSpace(), disk.getTotalSpace()));
    }

    /** The node has started a ZooKeeper server after it joined. */
    void runsServer() {
        mode = "embedded";
    }

    void voters(Voters service) {
        voters = service;
    }

    @Override
    public Voters voters() {
        return voters;
    }

    void logBytesMax(long bytes) {
        logBytesMax = bytes;
    }

    @Override
    public long logBytesMax() {
        return logBytesMax;
    }

    /** @param now see {@link #isExposed} */
    void exposed(BooleanSupplier now) {
        exposed.set(now);
    }

    @Override
    public boolean isExposed() {
        return exposed.get().getAsBoolean();
    }

    @Override
    public long tableBytes() {
        return tables.get().map(LocalTables::bytes).orElse(0L);
    }

    @Override
    public List<String> setAside() {
        return tables.get().map(LocalTables::setAside).orElse(List.of());
    }

    /** Where the other nodes are that are there now. */
    List<String> urlsOfOthers(String self) {
        return present.get().stream()
                .filter(member -> !member.leaving() && !member.node().equals(self))
                .map(AnnouncedMember::url)
                .toList();
    }

    void present(List<AnnouncedMember> members) {
        present.set(List.copyOf(members));
        var names = new TreeSet<String>();
        members.stream()
                .filter(member -> !member.leaving())
                .map(AnnouncedMember::node)
                .forEach(names::add);
        alive.set(Set.copyOf(names));
    }

    /** Who has a session, those who are leaving among them. */
    List<AnnouncedMember> everyone() {
        return present.get();
    }

    @Override
    public Duration uptime() {
        return Duration.ofNanos(nanos.getAsLong() - startNanos);
    }

    @Override
    public NodeFacts.ZooKeeper zookeeper() {
        return new NodeFacts.ZooKeeper(connected.get().getAsBoolean() ? "connected" : "suspended", mode);
    }

    @Override
    public Set<String> suspected() {
        return suspected.get().get();
    }

    @Override
    public Set<String> alive() {
        return alive.get();
    }
}
