package dev.parley.http.node.directory;

import dev.parley.http.api.maintenance.Checkpoints;
import dev.parley.store.log.LogIndex;
import dev.parley.store.storage.DiskShortage;
import dev.parley.store.storage.StateView;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.FoundDamage;
import dev.parley.store.table.MaintenanceLock;
import dev.parley.store.table.TableStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The files of the node's tables, from when they are open on. Asks for a flush rather than waiting for its time. */
public final class StoreFiles implements Checkpoints {
    private static final long LOOK_EVERY_NANOS = 5_000_000;

    private final Path scratch;
    private final LongSupplier nanos;
    private final CompletableFuture<TableStore> tables = new CompletableFuture<>();
    private final AtomicBoolean scrubRequested = new AtomicBoolean();
    private volatile MaintenanceLock turns = MaintenanceLock.FREE;
    private volatile Optional<FoundDamage> scrubFinding = Optional.empty();

    /** @param scratch directory on the disk of the tables */
    public StoreFiles(Path scratch, LongSupplier nanos) {
        this.scratch = scratch;
        this.nanos = nanos;
    }

    public boolean isOpen() {
        return tables.isDone();
    }

    public void open(TableStore store) {
        tables.complete(store);
    }

    /** Runs on the thread that opens the tables, before the node joins the cluster. */
    public void whenOpen(Consumer<StateView> reader) {
        var unused = tables.thenAccept(store -> {
            try (StateView view = store.view()) {
                reader.accept(view);
            }
        });
    }

    /** Empty while the disk has enough space, or the tables are not open yet. */
    public Optional<DiskShortage> diskShortage() {
        return tables.isDone() ? tables.join().diskShortage() : Optional.empty();
    }

    /** From now on the other nodes are asked. */
    public void share(MaintenanceLock among) {
        turns = among;
    }

    @Override
    public Path scratch() {
        return scratch;
    }

    @Override
    public MaintenanceLock turns() {
        return (duty, patience) -> turns.acquire(duty, patience);
    }

    @Override
    public void requestScrub() {
        scrubRequested.set(true);
    }

    /** Whether a scrub has been requested since the last call. */
    public boolean takeScrubRequest() {
        return scrubRequested.getAndSet(false);
    }

    /** Records the result of the latest background scrub. */
    public void scrubbed(Optional<FoundDamage> finding) {
        scrubFinding = finding;
    }

    /** What a merge or the latest background scrub has found in the tables that are in use. */
    public Optional<FoundDamage> damage() {
        if (!tables.isDone()) {
            return Optional.empty();
        }
        TableStore store = tables.join();
        return store.mergeDamage()
                .or(() -> scrubFinding.filter(found -> found.store().equals(store.id())));
    }

    @Override
    public void giveUp(UUID store, String why) {
        if (tables.isDone()) {
            tables.join().reportDamage(store, why);
        }
    }

    @Override
    public Optional<Checkpoint> durable(LogIndex least, Duration patience) {
        if (!tables.isDone()) {
            return Optional.empty();
        }
        TableStore store = tables.join();
        long deadline = nanos.getAsLong() + patience.toNanos();
        boolean isRequested = false;
        do {
            Checkpoint newest = store.checkpoint();
            if (newest.position().applied().compareTo(least) >= 0) {
                return Optional.of(newest);
            }
            newest.close();
            if (!isRequested) {
                // The entry is applied, so one flush covers it. A request during that flush would cause another one.
                store.requestFlush();
                isRequested = true;
            }
            LockSupport.parkNanos(LOOK_EVERY_NANOS);
        } while (nanos.getAsLong() - deadline < 0);
        return Optional.empty();
    }
}
