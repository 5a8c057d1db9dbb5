package dev.parley.http.node.directory;

import dev.parley.http.node.config.StorageSettings;
import dev.parley.http.node.runtime.CloseStack;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.MaintenanceLock;
import dev.parley.store.table.TableConfig;
import dev.parley.store.table.TableStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens this node's tables. What does not verify is set aside, if there is another node to get it from. */
public final class LocalTables {
    private static final Logger LOG = LoggerFactory.getLogger(LocalTables.class);
    private static final List<String> ASIDE = List.of(".damaged-", ".unverified-");

    private LocalTables() {}

    /**
     * @param turns among the nodes that compact at the same time
     * @param alone whether no other node is known that could have a copy
     * @throws StartFailure when they cannot be used; nothing was changed
     */
    public static TableStore open(
            Path tables,
            StorageSettings storage,
            MaintenanceLock turns,
            boolean alone,
            CloseStack resources,
            NodeEnvironment ambient) {
        ExecutorService background = Executors.newFixedThreadPool(
                3, Thread.ofPlatform().daemon().name("tables-", 1).factory());
        resources.own(background::shutdownNow);
        TableConfig config = TableConfig.DEFAULT
                .withFlushBytes(storage.memtableBytes())
                .withFlushInterval(storage.flushInterval())
                .withReserve(storage.reserveBytes());
        try {
            try {
                return resources.own(TableStore.open(tables, config, background, ambient.ids(), turns));
            } catch (DamagedTables damage) {
                if (alone) {
                    throw refusal(tables, damage);
                }
                Path aside = TableStore.setAside(tables);
                LOG.atError()
                        .addKeyValue("damage", damage.getMessage())
                        .addKeyValue("set_aside", aside)
                        .log("the tables failed verification and will be rebuilt from the log or from another node");
                return resources.own(TableStore.open(tables, config, background, ambient.ids(), turns));
            }
        } catch (StoreFailure failure) {
            throw new StartFailure("the tables in " + tables + " cannot be used: " + failure.getMessage(), failure);
        }
    }

    private static StartFailure refusal(Path tables, DamagedTables damage) {
        return new StartFailure(
                "the tables in " + tables + " are damaged: " + damage.getMessage()
                        + "; no other node is known to have a copy, so nothing was changed. Restore a backup into"
                        + " another directory with ./parley restore",
                damage);
    }

    /** Size of the files. One that is deleted meanwhile counts as empty. */
    public static long bytes(Path tables) {
        try (Stream<Path> files = Files.list(tables)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The directories that were set aside so far; somebody should look at them and delete them. */
    public static List<String> setAside(Path tables) {
        try (Stream<Path> beside = Files.list(tables.toAbsolutePath().getParent())) {
            return beside.map(path -> path.getFileName().toString())
                    .filter(name -> ASIDE.stream().anyMatch(kind -> name.startsWith(tables.getFileName() + kind)))
                    .sorted()
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
