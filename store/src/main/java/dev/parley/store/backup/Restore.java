package dev.parley.store.backup;

import dev.parley.store.chat.ChatEntry;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.chat.RoomState;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.MapView;
import dev.parley.store.state.RestoreCleanup;
import dev.parley.store.storage.DurableDirectories;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.TableConfig;
import dev.parley.store.table.TableMigration;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Turns an archive into the tables of the first node of a new cluster, see {@link RestoreCleanup}. The tables are bound to a log that nobody
 * has founded yet.
 *
 * @param store the id of the new tables
 * @param log the id of the new log
 * @param isCopy whether the new cluster must call no hook and start no process
 */
public record Restore(UUID store, UUID log, RevisionFloor floor, boolean isCopy) {

    /**
     * What the operator needs to know about the state in the backup.
     *
     * @param hasTokens whether the state contains access tokens, which are valid only under the id of the cluster that issued them
     * @param hooks the ids of the hooks
     * @param processes the names of the processes that were not stopped
     */
    public record Summary(
            RevisionFloor.Jump jump,
            boolean hasTokens,
            List<String> hooks,
            List<String> processes,
            long chatMessages) {}

    /**
     * The directory {@code tables} appears last, complete and durable.
     *
     * @param tables must not exist, but its parent must
     * @param chat must not exist; it is created if the archive has chat
     * @param replay may bring the extracted tables forward before they begin the new cluster
     * @throws StoreFailure if the archive is damaged or the disk fails
     */
    public Summary write(ArchiveFile archive, Path tables, Path chat, Consumer<Path> replay) {
        return write(archive, tables, chat, replay, Optional.empty());
    }

    /** As the other one. @param chatReplay brings the chat forward, even if the archive has none */
    public Summary write(
            ArchiveFile archive,
            Path tables,
            Path chat,
            Consumer<Path> replay,
            Optional<Consumer<ChatHistory>> chatReplay) {
        Path aside = tables.resolveSibling(tables.getFileName() + ".restoring");
        Path chatAside = tables.resolveSibling(tables.getFileName() + ".restoring-chat");
        try {
            OfflineTables.delete(aside);
            OfflineTables.delete(chatAside);
            Files.createDirectory(aside);
            try {
                Path chatTables = ChatHistory.tablesIn(chatAside);
                DurableDirectories.create(chatTables);
                boolean hasChat = OfflineTables.extract(archive, aside, Optional.of(chatTables))
                                .chat()
                                .hasTables()
                        || chatReplay.isPresent();
                long chatMessages = hasChat ? continueChat(chatAside, chatReplay) : 0;
                replay.accept(aside);
                Summary summary = OfflineTables.read(aside, state -> summary(state, chatMessages));
                TableMigration.toCluster(aside, store, log, state -> {
                    RestoreCleanup.begin(state, summary.jump().to(), isCopy);
                    return summary.jump().to();
                });
                if (hasChat) {
                    move(chatAside, chat);
                }
                move(aside, tables);
                return summary;
            } finally {
                OfflineTables.delete(aside);
                OfflineTables.delete(chatAside);
            }
        } catch (IOException failure) {
            throw new StoreFailure("cannot write " + tables, failure);
        }
    }

    /**
     * Clients may resume after a message that the backup lacks, so new messages need higher stamps than the lost ones. The chat's clock
     * falls behind the calendar, which therefore supplies the bound, as it does for revisions.
     *
     * @return the number of messages
     */
    private long continueChat(Path directory, Optional<Consumer<ChatHistory>> chatReplay) {
        try (ChatHistory history = ChatHistory.open(directory, TableConfig.DEFAULT, () -> store)) {
            chatReplay.ifPresent(changes -> changes.accept(history));
            history.write(List.of(new ChatEntry.Clock(floor.nowMillis())));
            history.flush();
            return history.rooms().values().stream().mapToLong(RoomState::count).sum();
        }
    }

    private static void move(Path from, Path to) throws IOException {
        DurableDirectories.create(Objects.requireNonNull(to.toAbsolutePath().getParent()));
        DurableDirectories.rename(from, to);
    }

    /** What {@link #write} will report about the extracted tables, without their chat. */
    public Summary summary(Path extracted) {
        return OfflineTables.read(extracted, state -> summary(state, 0));
    }

    private Summary summary(MapView state, long chatMessages) {
        long revision = ClusterState.revision(state);
        return new Summary(
                floor.jumpFrom(state),
                !Access.all(state, Access.Family.TOKEN, revision).isEmpty(),
                Hooks.all(state, revision).stream().map(Hooks.Hook::id).toList(),
                Processes.list(state, "", CountedLimit.PROCESSES.ceiling()).stream()
                        .filter(Processes.Process::run)
                        .map(Processes.Process::name)
                        .toList(),
                chatMessages);
    }
}
