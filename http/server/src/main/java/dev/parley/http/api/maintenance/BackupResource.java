package dev.parley.http.api.maintenance;

import dev.parley.coordination.gossip.chat.Chat;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.DownloadSlots;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.backup.ArchiveWriter;
import dev.parley.store.chat.ChatCheckpoint;
import dev.parley.store.chat.ChatExtent;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.MaintenanceLock.Permit;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code /v1/backup}: the state of this moment as one archive, while reads and writes go on. One at a time in the cluster. */
public final class BackupResource implements Resource {
    private static final Logger LOG = LoggerFactory.getLogger(BackupResource.class);
    private static final String ARCHIVE = "application/octet-stream";
    private static final String DUTY = "backup";

    private final String cluster;

    private final Checkpoints checkpoints;
    private final Chat chat;
    private final Environment ambient;
    private final List<Resource> continuous;
    private final DownloadSlots slots = new DownloadSlots(1);

    public BackupResource(String cluster, Checkpoints checkpoints, Chat chat, Environment ambient) {
        this.cluster = cluster;

        this.checkpoints = checkpoints;
        this.chat = chat;
        this.ambient = ambient;
        this.continuous = List.of(new BackupLogResource(ambient), new BackupChatResource(chat.backupSource()));
    }

    @Override
    public List<Route> routes() {
        return Stream.concat(
                        Stream.of(Route.replicated(
                                        "/v1/backup",
                                        RouteRights.always(Need.ofCluster(Verb.MANAGE)),
                                        AuditClass.CONTROL)
                                .direct("GET", "start a download of a backup", this::get)),
                        continuous.stream().flatMap(resource -> resource.routes().stream()))
                .toList();
    }

    private Answer get(ApiRequest request, String rest) {
        Params params = request.params(ReadLevel.NEWEST);
        ReadLevel level = ReadLevel.of(params);
        DownloadSlots.Slot slot = slots.tryAcquire(request.heap().client())
                .orElseThrow(() -> Problem.of(
                        ProblemType.QUEUE_FULL,
                        "Another backup of this node is in progress. Try again when it has finished."));
        boolean taken = false;
        try {
            Answer answer = backup(request, level, params.timeout(), slot);
            taken = true;
            return answer;
        } finally {
            if (!taken) {
                slot.close();
            }
        }
    }

    private Answer backup(ApiRequest request, ReadLevel level, Duration timeout, DownloadSlots.Slot slot) {
        Permit turn = checkpoints
                .turns()
                .acquire(DUTY, timeout)
                .join()
                .orElseThrow(() -> Problem.of(
                        ProblemType.QUEUE_FULL,
                        "Another node of the cluster is taking a backup. Try again when it has finished."));
        boolean taken = false;
        try {
            Answer answer = backup(request, level, timeout, turn, slot);
            taken = true;
            return answer;
        } finally {
            if (!taken) {
                turn.close();
            }
        }
    }

    private Answer backup(ApiRequest request, ReadLevel level, Duration timeout, Permit turn, DownloadSlots.Slot slot) {
        Answer answer;
        Position least;
        try (OpenRead read = level.open(request.replica())) {
            least = read.view().position();
            answer = read.markLevel(Answer.of(200));
        }
        Checkpoint checkpoint = checkpoints
                .durable(least.applied(), timeout)
                .orElseThrow(() -> Problem.of(
                        ProblemType.TIMED_OUT,
                        "The backup timed out while the node was flushing its state to disk. Try again"
                                + " with a longer timeout."));
        try {
            ChatCheckpoint rooms = chat.checkpoint(timeout);
            if (rooms.extent() != ChatExtent.COMPLETE) {
                LOG.atWarn()
                        .addKeyValue("chat", rooms.extent().text())
                        .log("this backup may lack chat messages; back up another node");
            }
            return answer
                    .revision(checkpoint.position().revision())
                    .header("Parley-Chat", rooms.extent().text())
                    .stream(ARCHIVE, new Copy(checkpoint, rooms, turn, slot));
        } catch (RuntimeException failure) {
            checkpoint.close();
            throw failure;
        }
    }

    private final class Copy implements Answer.Stream {
        private final Checkpoint checkpoint;
        private final ChatCheckpoint rooms;
        private final Permit turn;
        private final DownloadSlots.Slot slot;

        Copy(Checkpoint checkpoint, ChatCheckpoint rooms, Permit turn, DownloadSlots.Slot slot) {
            this.slot = slot;
            this.checkpoint = checkpoint;
            this.rooms = rooms;
            this.turn = turn;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            try {
                ArchiveWriter.write(
                        checkpoint, rooms, cluster, ambient.epochMillis().getAsLong(), out);
            } catch (StoreFailure damaged) {
                checkpoints.requestScrub();
                throw damaged;
            }
        }

        @Override
        public void close() {
            checkpoint.close();
            rooms.close();
            turn.close();
            slot.close();
        }
    }
}
