package dev.parley.http.api.maintenance;

import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Problem;
import dev.parley.store.access.AccessKind;
import dev.parley.store.command.Command;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * {@code /v1/restore}: brings a prefix back to an old revision. One command touches at most {@link
 * Limits#KEYS_PER_COMMAND_MAX} keys, so more take several, one after the other, each with its revision; the answer says how
 * many.
 */
public final class RestoreResource implements Resource {

    private final LongSupplier nanos;

    public RestoreResource(LongSupplier nanos) {

        this.nanos = nanos;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.replicated("/v1/restore", RouteRights.some(AccessKind.KEY), AuditClass.CONTROL)
                .post("restore keys[ in <object>]", this::restore));
    }

    private Answer restore(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(List.of("all", "timeout"));
        Duration timeout = params.timeout();
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        Command.Restore command = JsonObject.read(request, content, RestoreResource::command);
        if (!params.flag("all") && command.range().equals(KeyRange.ALL)) {
            throw Problem.field(
                    "/prefix",
                    "An empty prefix covers every key, and the restore would delete all newer keys. Add all=true to the URL to confirm.");
        }
        return new Run(companions, request, content, nanos.getAsLong() + timeout.toNanos()).restore(command);
    }

    private static Command.Restore command(JsonObject body) {
        body.only(List.of("prefix", "revision"));
        Bytes prefix = PathKeys.prefixOfField("/prefix", body.requiredText("prefix"));
        long revision = body.number("revision", 0, Numbers.MAX).orElseThrow(() -> body.missing("revision"));
        return new Command.Restore(KeyRange.prefix(prefix), revision);
    }

    /** How far it came. */
    private final class Run {
        private final WriteHeaders companions;
        private final ApiRequest request;
        private final Bytes content;
        private final long deadline;
        private long sent;
        private long split;
        private long restored;
        private long deleted;
        private long skipped;
        private long firstRevision;
        private long lastRevision;
        private boolean replayed;

        Run(WriteHeaders companions, ApiRequest request, Bytes content, long deadline) {
            this.companions = companions;
            this.request = request;
            this.content = content;
            this.deadline = deadline;
        }

        Answer restore(Command.Restore whole) {
            Command.Restore command = whole;
            while (true) {
                Duration left = Duration.ofNanos(Math.max(0, deadline - nanos.getAsLong()));
                Result result = request.replica().submit(companions.part(command, request, content, sent), left);
                Outcome.Restored part = part(result, command);
                add(part);
                if (part.next().isEmpty()) {
                    Answer answer = answer();
                    return replayed ? answer.header("Idempotent-Replay", "true") : answer;
                }
                command = new Command.Restore(
                        new KeyRange(part.next().get(), whole.range().end()), whole.revision());
            }
        }

        private Outcome.Restored part(Result result, Command command) {
            return switch (result) {
                case Result.Decided(Outcome.Replayed(long revision, Outcome.Restored first), long at) -> {
                    replayed = true;
                    yield first;
                }
                case Result.Decided(Outcome.Restored part, long at) -> part;
                case Result.Decided decided -> throw stopped(Outcomes.refusal(decided, Outcomes.Asked.of(command)));
                case Result.NotApplied(Replica.Refusal why) -> throw stopped(Outcomes.refusal(why));
                case Result.Unknown unknown -> throw stopped(Outcomes.unknown());
            };
        }

        private void add(Outcome.Restored part) {
            sent++;
            boolean changed = part.restored() + part.deleted() > 0;
            if (changed) {
                split++;
            }
            if (changed && split == 1 || firstRevision == 0) {
                firstRevision = part.revision();
            }
            if (changed || split == 0) {
                lastRevision = part.revision();
            }
            restored += part.restored();
            deleted += part.deleted();
            skipped += part.skipped();
        }

        /** A refusal in the middle is no definite one: part of the prefix is restored. */
        private Problem stopped(Problem problem) {
            if (split == 0) {
                return problem;
            }
            return Outcomes.unknown("The keys were being restored in batches, and the restore stopped after "
                            + (restored + deleted) + " keys: " + problem.detail())
                    .with("restored", restored)
                    .with("deleted", deleted)
                    .with("split", split);
        }

        private Answer answer() {
            JsonWriter json = new JsonWriter(128);
            json.object().name("restored").number(restored);
            json.name("deleted").number(deleted);
            if (skipped > 0) {
                json.name("skipped").number(skipped);
            }
            json.name("first_revision").number(firstRevision);
            json.name("last_revision").number(lastRevision);
            if (split > 1) {
                json.name("split").number(split);
            }
            return Answer.json(200, json.end()).revision(lastRevision);
        }
    }
}
