package dev.parley.http.api.maintenance;

import dev.parley.coordination.gossip.chat.ChatBackupSource;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.DownloadSlots;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.chat.ChatFeed;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.ClusterState;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * {@code /v1/backup/chat}: the {@link ChatFeed} of a continuous backup.
 *
 * <p>An outline begins with a linearizable read, because a node that is cut off would take its own messages for all there are.
 */
final class BackupChatResource implements Resource {
    private static final RouteRights RIGHTS = RouteRights.always(Need.ofCluster(Verb.MANAGE));
    private static final int DOWNLOADS_MAX = 4;

    private final ChatBackupSource chat;
    private final DownloadSlots downloads = new DownloadSlots(DOWNLOADS_MAX);

    BackupChatResource(ChatBackupSource chat) {
        this.chat = chat;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/backup/chat", RIGHTS, AuditClass.CONTROL)
                        .direct("GET", "list the chat rooms for a backup", this::outline),
                Route.local("/v1/backup/chat/changes", RIGHTS, AuditClass.PLANS)
                        .fencing(Route.Fencing.NEEDLESS)
                        .direct("POST", "start a download of the chat for a backup", this::changes));
    }

    private Answer outline(ApiRequest request, String rest) {
        Params params = request.params(List.of("initial", "timeout"));
        boolean withInventory = params.flag("initial");
        Answer answer;
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            // Older members cannot say what they have, and their version cannot read a backup that follows the chat.
            if (ClusterState.formatLevel(read.view()) < EntryCodec.LEVEL_OF_SAFE_DEFAULTS) {
                throw Problem.of(
                        ProblemType.NO_SUCH_ROUTE,
                        "This endpoint exists from format level " + EntryCodec.LEVEL_OF_SAFE_DEFAULTS
                                + ". Finish the cluster's upgrade.");
            }
            answer = Answer.of(200).revision(read.revision());
        }
        UUID log = request.replica().log().orElseThrow(() -> Outcomes.refusal(Replica.Refusal.NOT_READY));
        return download(request, answer, () -> chat.outline(log, withInventory, params.timeout())
                .encode());
    }

    private Answer changes(ApiRequest request, String rest) {
        request.params(List.of());
        Bytes body = request.body(4 * ChatFeed.QUERY_BYTES);
        return download(request, Answer.of(200), () -> chat.changes(query(body)).encode());
    }

    private static ChatFeed.Query query(Bytes body) {
        try {
            return ChatFeed.Query.decode(body);
        } catch (Malformed malformed) {
            throw Problem.field("", "The body must be a query in the binary form that parley backup --follow sends.");
        }
    }

    private Answer download(ApiRequest request, Answer answer, Supplier<Bytes> content) {
        DownloadSlots.Slot slot = downloads
                .tryAcquire(request.heap().client())
                .orElseThrow(() ->
                        Problem.of(ProblemType.QUEUE_FULL, "Too many continuous backups are reading from this node."));
        try {
            return answer.stream("application/octet-stream", new Body(content.get(), slot));
        } catch (RuntimeException | Error failure) {
            slot.close();
            throw failure;
        }
    }

    private record Body(Bytes content, DownloadSlots.Slot slot) implements Answer.Stream {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            out.write(content.unsafeArray());
        }

        @Override
        public void close() {
            slot.close();
        }
    }
}
