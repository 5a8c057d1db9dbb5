package dev.parley.http.api.config;

import dev.parley.coordination.config.RolloutReaders;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.http.api.instance.SessionRead;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Conditions;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import java.util.Optional;

/** One evaluation of a {@linkplain DigestReads read with a digest} against a snapshot. A long poll has a new evaluation after each change. */
final class DigestEvaluation implements AutoCloseable {
    private final Request request;
    private final OpenRead read;
    private final Optional<SessionRead> session;
    private final RolloutReaders readers;
    private long reservedBytes;

    DigestEvaluation(Request request, OpenRead read, Optional<SessionRead> session, RolloutReaders readers) {
        this.request = request;
        this.read = read;
        this.session = session;
        this.readers = readers;
    }

    /** Reserves part of the node's memory for large requests until this evaluation is closed. */
    void reserveHeap(long bytes) {
        request.heap().require(bytes);
        reservedBytes += bytes;
    }

    /** Whether the client already has the entries with this digest, so that no body needs to be rendered. */
    boolean clientHas(String digest) {
        return Conditions.isKnown(request, etag(digest));
    }

    Answer withHeaders(Answer answer, String digest) {
        session.ifPresent(own -> own.addHeader(answer));
        return read.mark(answer.header("ETag", '"' + etag(digest) + '"'));
    }

    private String etag(String digest) {
        return session.map(own -> own.tag(digest)).orElse(digest);
    }

    static Problem refusal(OpenRead read, UnrepresentableConfig cause) {
        return read.mark(
                cause.isTooLarge()
                        ? Problem.of(ProblemType.ANSWER_TOO_LARGE, cause.sentence())
                        : Problem.parameter("as", cause.sentence()));
    }

    /** A long poll must hold no memory while it waits. */
    @Override
    public void close() {
        request.heap().release(reservedBytes);
        session.ifPresent(own -> own.finish(request, readers));
    }
}
