package dev.parley.http.api.config;

import dev.parley.http.api.instance.InstanceReads;
import dev.parley.http.api.instance.InstanceRegistry;
import dev.parley.http.api.instance.SessionRead;
import dev.parley.http.api.poll.LongPoll;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Params;
import dev.parley.http.message.Preferences;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serves reads of many entries, with a long poll. Their {@code ETag} is a digest of the entries as the client sees them. The highest revision
 * of the entries could not serve as a tag, because it does not rise when an entry is deleted.
 */
public final class DigestReads {

    private final LongPoll longPoll;
    private final ConfigClients clients;
    private final InstanceRegistry instances;

    public DigestReads(LongPoll longPoll, ConfigClients clients, InstanceRegistry instances) {
        this.instances = instances;
        this.longPoll = longPoll;
        this.clients = clients;
    }

    PendingRead prepare(ApiRequest request, Params params) {
        return new PendingRead(request, params);
    }

    /**
     * As {@link PendingRead#start}, for a named client of layers, which {@code evaluate} applies the roll-outs for.
     *
     * @param isCurrent whether this request has already proven that the node's state is current
     * @param mustEnd ends a long poll before its time
     */
    CompletableFuture<Supplier<Answer>> startForInstance(
            ApiRequest request,
            ReadLevel level,
            boolean isCurrent,
            List<KeyRange> ranges,
            BooleanSupplier mustEnd,
            Function<OpenRead, Answer> evaluate) {
        Supplier<OpenRead> open = () -> isCurrent ? level.reopen(request.replica()) : level.open(request.replica());
        Optional<Duration> wait = waitOf(request, level);
        if (wait.isPresent()) {
            // A wait for the trails of roll-outs also notices changes of the stable values.
            return longPoll.on(request.replica())
                    .whenModified(
                            request,
                            level,
                            Keyspace.CONFIG_TRAIL,
                            ranges,
                            new LongPoll.Wait(wait.get(), open, mustEnd),
                            evaluate);
        }
        try (OpenRead read = open.get()) {
            Answer answer = evaluate.apply(read);
            return CompletableFuture.completedFuture(() -> answer);
        }
    }

    /** Holds a client that already has values while a change is going out to a large fleet. A rejection is urgent, and is never held. */
    void yieldToResponses(ApiRequest request) {
        if (request.hasHeader("If-None-Match") && !InstanceReads.rejects(request)) {
            longPoll.yieldToResponses();
        }
    }

    private static Optional<Duration> waitOf(ApiRequest request, ReadLevel level) {
        return Preferences.wait(request)
                .filter(wait ->
                        request.hasHeader("If-None-Match") && level.revision().isEmpty());
    }

    /** An evaluation for a client that no roll-out has to be told of. */
    DigestEvaluation evaluation(ApiRequest request, OpenRead read) {
        return new DigestEvaluation(request, read, Optional.empty(), clients.reader());
    }

    /** The read of one request. */
    final class PendingRead {
        private final ApiRequest request;
        private final Params params;
        private final ReadLevel level;
        private final Optional<SessionRead> session;
        private final Replica seen;

        private PendingRead(ApiRequest request, Params params) {
            this.request = request;
            this.params = params;
            level = ReadLevel.of(params);
            session = SessionRead.of(request, params);
            seen = session.map(own -> own.viewOf(request.replica()))
                    .orElseGet(() -> clients.seenBy(request, params, request.replica()));
        }

        /**
         * Evaluates the read on this thread. A long poll is evaluated again after each change, until the status is not 304.
         *
         * @param ranges the paths whose change can alter the response
         */
        CompletableFuture<Supplier<Answer>> start(List<KeyRange> ranges, Function<OpenRead, Answer> evaluate) {
            session.ifPresent(own -> own.restrictTo(ranges.getFirst()));
            Optional<Duration> wait = waitOf(request, level);
            if (wait.isPresent()) {
                Optional<InstanceRegistry.Visit> visit = instances.visitOfPaths(request, params, ranges.getFirst());
                var waiting = new LongPoll.Wait(wait.get(), () -> level.open(seen), () -> false);
                return longPoll.on(seen)
                        .whenModified(request, level, Keyspace.CONFIG, ranges, waiting, evaluate)
                        .whenComplete((answer, failure) -> visit.ifPresent(InstanceRegistry.Visit::end));
            }
            Answer answer = ConfigReads.answer(level, seen, evaluate);
            return CompletableFuture.completedFuture(() -> answer);
        }

        DigestEvaluation evaluation(OpenRead read) {
            return new DigestEvaluation(request, read, session, clients.reader());
        }
    }
}
