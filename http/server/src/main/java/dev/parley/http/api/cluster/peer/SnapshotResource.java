package dev.parley.http.api.cluster.peer;

import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** {@code /internal/v1/snapshots}: by which a node that the log cannot help any more copies this one's tables. */
public final class SnapshotResource implements Resource {
    static final String PATH = "/internal/v1/snapshots";

    /**
     * How many bytes of a file a node asks for. Without it, the response has one part. It is a header because earlier versions would refuse
     * an unknown parameter.
     */
    public static final String LENGTH_HEADER = "Parley-Snapshot-Length";

    /** How much of a file is in memory at once. */
    static final int PART_BYTES_MAX = 1 << 20;

    private final InternalAnswers internal;

    public SnapshotResource(InternalAnswers internal) {
        this.internal = internal;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.local(PATH, RouteRights.NODES, AuditClass.NONE).post("request a snapshot as a node", this::offer),
                Route.local(PATH + "/<id>", RouteRights.NODES, AuditClass.NONE)
                        .direct("GET", "read a snapshot as a node", this::read)
                        .direct("DELETE", "release a snapshot as a node", this::release));
    }

    private Answer offer(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        InternalResource.requireSecret(request, internal);
        Params params = request.params(List.of("log", "above"));
        UUID log = params.text("log")
                .flatMap(SnapshotResource::uuid)
                .orElseThrow(() -> Problem.parameter("log", "log must be the UUID of a replicated log."));
        long above = params.number("above", 0, Long.MAX_VALUE).orElse(0L);
        return switch (internal.snapshots().offer(log, above)) {
            case SnapshotOffers.Offered.Made(SnapshotOffers.Offer offer) -> {
                JsonWriter json = new JsonWriter(1_024);
                json.object().name("id").text(offer.id());
                json.name("applied").number(offer.applied());
                json.name("manifest").text(Base64.getEncoder().encodeToString(offer.manifest()));
                yield Answer.json(200, json.end());
            }
            case SnapshotOffers.Offered.Not(String why) -> throw Problem.of(ProblemType.NOT_READY, why);
        };
    }

    private static Optional<UUID> uuid(String text) {
        try {
            return Optional.of(UUID.fromString(text));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private Answer read(ApiRequest request, String id) {
        InternalResource.requireSecret(request, internal);
        Params params = request.params(List.of("file", "from"));
        String file = params.text("file")
                .orElseThrow(() -> Problem.parameter("file", "file must be the name of a file in the snapshot."));
        long from = params.number("from", 0, Long.MAX_VALUE).orElse(0L);
        Optional<Long> length = request.header(LENGTH_HEADER).map(text -> Numbers.parse(text)
                .orElseThrow(() -> Problem.header(LENGTH_HEADER, LENGTH_HEADER + " must be a number of bytes.")));
        // For a stream, an empty read checks that the file is offered while the status can still say so.
        byte[] part = internal.snapshots()
                .read(id, file, from, length.isPresent() ? 0 : PART_BYTES_MAX)
                .orElseThrow(() -> Problem.of(
                        ProblemType.NO_SUCH_ROUTE,
                        "The snapshot is no longer offered, or does not contain this file."));
        if (length.isEmpty()) {
            return Answer.of(200).body("application/octet-stream", part);
        }
        var range = new FileRange(internal.snapshots(), id, file, from, from + length.get());
        return Answer.of(200).header("Content-Length", length.get()).stream("application/octet-stream", range);
    }

    /** Each part counts as a use of the offer, so the offer lasts for as long as the other node keeps reading. */
    private record FileRange(SnapshotOffers offers, String offer, String file, long from, long end)
            implements Answer.Stream {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            for (long offset = from; offset < end; ) {
                byte[] part = offers.read(offer, file, offset, Math.clamp(end - offset, 0, PART_BYTES_MAX))
                        .filter(bytes -> bytes.length > 0)
                        .orElseThrow(() -> new IOException("the rest of " + file + " is not available"));
                out.write(part);
                offset += part.length;
            }
        }

        @Override
        public void close() {}
    }

    private Answer release(ApiRequest request, String id) {
        InternalResource.requireSecret(request, internal);
        request.params(List.of());
        internal.snapshots().release(id);
        return Answer.of(204);
    }
}
