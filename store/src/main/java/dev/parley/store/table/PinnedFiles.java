package dev.parley.store.table;

import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.TableInfo;
import dev.parley.store.turns.Mutex;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Keeps the files of tables that a checkpoint names after a merge has replaced them. Any thread. */
final class PinnedFiles {
    private final Mutex lock = new Mutex();

    /** Separate from {@link #lock}, because readers must not wait for the disk. */
    private final Mutex deleting = new Mutex();

    private final Disk disk;
    private final Map<TableInfo, Integer> holders = new HashMap<>();
    private final Set<TableInfo> unwanted = new HashSet<>();
    private final Queue<TableInfo> due = new ConcurrentLinkedQueue<>();
    private volatile Executor deleter = Runnable::run;

    PinnedFiles(Disk disk) {
        this.disk = disk;
    }

    void pin(List<TableInfo> tables) {
        lock.run(() -> tables.forEach(table -> holders.merge(table, 1, Integer::sum)));
    }

    void unpin(List<TableInfo> tables) {
        lock.run(() -> {
            for (TableInfo table : tables) {
                boolean free = holders.computeIfPresent(table, (info, count) -> count == 1 ? null : count - 1) == null;
                if (free && unwanted.remove(table)) {
                    delete(table);
                }
            }
        });
    }

    /** No manifest names it and nobody reads it any more: its files go, at once or with the last pin. */
    void discard(TableInfo table) {
        lock.run(() -> {
            if (holders.containsKey(table)) {
                unwanted.add(table);
            } else {
                delete(table);
            }
        });
    }

    void deleteOn(Executor executor) {
        deleter = executor;
    }

    private void delete(TableInfo table) {
        due.add(table);
        try {
            deleter.execute(this::deleteDue);
        } catch (RejectedExecutionException stopped) {
            // A reader has outlived the store. The next open deletes the files.
        }
    }

    /** Also waits for a deletion that another thread has begun, because that deletion would fail once the disk is closed. */
    void deleteDue() {
        deleting.run(() -> {
            for (TableInfo table = due.poll(); table != null; table = due.poll()) {
                deleteFiles(table);
            }
        });
    }

    private void deleteFiles(TableInfo table) {
        try {
            disk.delete(table.file());
            if (table.hasValues()) {
                disk.delete(table.valuesFile());
            }
        } catch (StoreFailure left) {
            // They only cost space, and the next open deletes them: the reader who let go last is not to suffer.
        }
    }
}
