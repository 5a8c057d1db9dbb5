package dev.parley.http.api.kv;

import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.answer.PermissionProblems;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.LineReader;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.access.AccessKind;
import dev.parley.store.command.Command;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.Replica;
import dev.parley.store.turns.Turns;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;

/** {@code /v1/bulk}: many independent writes on one connection, as lines of JSON, streamed both ways. */
public final class BulkResource implements Resource {
    private static final Set<String> TYPES = Set.of(
            "",
            "application/x-ndjson",
            "application/ndjson",
            "application/json",
            Request.CURLS_DEFAULT,
            Request.FETCHS_DEFAULT);

    private final String node;
    private final UnaryOperator<Problem> explained;

    private final BulkRoom room = new BulkRoom();

    /** @param explained adds to a problem what this node knows of it */
    public BulkResource(String node, UnaryOperator<Problem> explained) {

        this.node = node;
        this.explained = explained;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.replicated("/v1/bulk", RouteRights.some(AccessKind.KEY), AuditClass.DATA)
                .direct("POST", "start a bulk write", this::post));
    }

    private Answer post(ApiRequest request, String rest) {
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        if (!TYPES.contains(request.mediaType())) {
            throw Problem.of(
                    ProblemType.UNSUPPORTED_TYPE,
                    "Content-Type",
                    "The body must be application/x-ndjson; it was sent as " + request.mediaType() + ".");
        }
        request.requirePlainBody();
        awaitLog(request.replica(), timeout);
        request.heap().require(LineReader.BUFFER_BYTES);
        return Answer.of(200).stream(Answer.NDJSON, new Load(request, companions, timeout));
    }

    /** Waits for an election before the status line is sent, so that a node without a quorum still refuses the whole load. */
    private static void awaitLog(Replica replica, Duration timeout) {
        if (replica.status().ready()) {
            return;
        }
        if (!replica.status().accepting()
                || !(replica.readLinearizable(0, timeout) instanceof Replica.Reading.Ready ready)) {
            throw Outcomes.refusal(Replica.Refusal.NOT_READY);
        }
        ready.close();
    }

    /** One load: this thread reads and submits, another one writes answers. */
    private final class Load implements Answer.Stream {
        private final ApiRequest request;
        private final WriteHeaders companions;
        private final Duration timeout;
        private final BulkAnswers answers;

        Load(ApiRequest request, WriteHeaders companions, Duration timeout) {
            this.request = request;
            this.companions = companions;
            this.timeout = timeout;
            this.answers = new BulkAnswers(room, request.heap().account());
            if (request.header("Parley-Half-Duplex")
                    .filter("true"::equalsIgnoreCase)
                    .isPresent()) {
                answers.withholdUntilComplete();
            }
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            BulkWriter writer = new BulkWriter(
                    answers,
                    out,
                    request.id(),
                    node,
                    problem -> PermissionProblems.withUser(
                            explained.apply(problem), request.caller().user()));
            CompletableFuture<Void> written = new CompletableFuture<>();
            Thread.ofVirtual().name("parley-bulk-writer").start(() -> write(writer, written));
            try {
                readAll();
                answers.complete();
                written.get();
            } catch (ExecutionException failure) {
                throw new IOException("the results could not be sent", failure.getCause());
            } catch (InterruptedException interrupted) {
                throw new IOException("the node is stopping", interrupted);
            } finally {
                answers.giveUp();
            }
        }

        private void write(BulkWriter writer, CompletableFuture<Void> written) {
            try {
                writer.run();
                written.complete(null);
            } catch (IOException | RuntimeException failure) {
                answers.giveUp();
                written.completeExceptionally(failure);
            }
        }

        private void readAll() throws IOException {
            LineReader lines =
                    new LineReader(request.bodyStream(), request.limits().requestBytes(), request.heap());
            while (!answers.isGivenUp() && lines.next()) {
                Turns.pause(); // the reader has reserved the memory of its line
                Turns.count(lines.length());
                submit(lines);
            }
        }

        private void submit(LineReader lines) {
            BulkAnswers.Line line = answers.next(lines.isOverlong() ? 0 : lines.length());
            try {
                if (lines.isOverlong()) {
                    int bytesMax = request.limits().requestBytes();
                    throw Problem.of(
                            ProblemType.BODY_TOO_LARGE,
                            "A line must be at most " + bytesMax + " bytes"
                                    + request.limits().endOfSizeRefusal(bytesMax));
                }
                if (BulkLine.isBlank(lines.bytes(), lines.start(), lines.length())) {
                    line.pass();
                    return;
                }
                Command command = BulkLine.read(lines.bytes(), lines.start(), lines.length());
                request.limits().check(command);
                request.replica()
                        .submit(companions.line(command, line.number(), () -> copy(lines)), timeout, line::answer);
            } catch (Problem problem) {
                line.refuse(problem);
            } catch (RuntimeException failure) {
                line.pass(); // the load ends here, and must not keep room that others wait for
                throw failure;
            }
        }

        private static Bytes copy(LineReader lines) {
            return Bytes.wrap(
                    java.util.Arrays.copyOfRange(lines.bytes(), lines.start(), lines.start() + lines.length()));
        }

        @Override
        public void close() {
            answers.giveUp();
        }
    }
}
