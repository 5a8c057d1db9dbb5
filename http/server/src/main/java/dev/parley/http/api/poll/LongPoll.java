package dev.parley.http.api.poll;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.parley.http.api.read.ClientReplica;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Conditions;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Version;
import dev.parley.store.replica.Replica;
import dev.parley.store.turns.Turns;
import java.io.EOFException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Answers a read only when the key has another state than the client knows, or the client's time or credential is over. */
public final class LongPoll {
    /** How often a wait checks whether the node stops or the client is gone. */
    private static final Duration CHECK_EVERY = Duration.ofMillis(500);

    /** A wait stays registered for as long as it has polls, so idle polls cause no work on the replica's thread. */
    private static final Duration UNTIL_CANCELED = Duration.ofDays(100 * 365);

    /** Thousands of clients poll the same key ranges. Interning lets them share one copy of those ranges while they wait. */
    private static final Interner<SharedWaits.Subject> SUBJECTS = Interners.newWeakInterner();

    private final Replica replica;
    private final LongSupplier nanos;
    private final BooleanSupplier stopping;
    private final SharedWaits sharedWaits;
    private final FanOut fanOut;

    public LongPoll(Replica replica, LongSupplier nanos, BooleanSupplier stopping) {
        this(replica, nanos, stopping, new SharedWaits(), new FanOut());
    }

    private LongPoll(
            Replica replica, LongSupplier nanos, BooleanSupplier stopping, SharedWaits sharedWaits, FanOut fanOut) {
        this.fanOut = fanOut;
        this.sharedWaits = sharedWaits;
        this.replica = replica;
        this.nanos = nanos;
        this.stopping = stopping;
    }

    /** The same, with another view of the state. */
    public LongPoll on(Replica other) {
        return other == replica ? this : new LongPoll(other, nanos, stopping, sharedWaits, fanOut);
    }

    /** Holds a new poll while a change is going out to a large fleet. */
    public void yieldToResponses() {
        fanOut.awaitBacklog();
    }

    /**
     * Waits while {@code If-None-Match} names the current state, for {@code wait} at most.
     *
     * @param evaluate makes the answer from the state after the wait
     */
    public Answer await(
            ApiRequest request,
            ReadLevel level,
            Keyspace keyspace,
            Key key,
            Duration wait,
            Function<OpenRead, Answer> evaluate) {
        Conditions known = Conditions.of(request);
        long deadline = nanos.getAsLong() + wait.toNanos();
        LongSupplier nanosLeft = () -> request.caller().hasExpired() ? 0 : deadline - nanos.getAsLong();
        while (true) {
            long seen;
            try (OpenRead read = level.open(replica)) {
                long modRevision =
                        read.get(keyspace, key).map(Version.Live::modRevision).orElse(0L);
                if (!known.isKnown(modRevision) || stopping.getAsBoolean() || nanosLeft.getAsLong() <= 0) {
                    return answer(read, wait, evaluate);
                }
                seen = read.revision();
            }
            List<KeyRange> ranges = List.of(KeyRange.single(key));
            request.waits()
                    .during(() -> awaitChange(keyspace, ranges, seen, nanosLeft, () -> {
                        if (request.isClientGone()) {
                            throw clientGone();
                        }
                        return true;
                    }));
        }
    }

    /**
     * How a poll waits.
     *
     * @param first opens the state for the first evaluation
     * @param mustEnd ends the wait before its {@code limit}; is asked periodically on any thread, and must stay true once it is
     */
    public record Wait(Duration limit, Supplier<OpenRead> first, BooleanSupplier mustEnd) {}

    /**
     * Evaluates a read now, and again after each change in the ranges, until it gives another status than 304 or {@code wait} has passed. No
     * thread waits between the evaluations.
     *
     * @param ranges the keys whose change can alter the response
     * @return completes on a thread that may block, with a supplier that returns the response or throws what went wrong
     */
    public CompletableFuture<Supplier<Answer>> whenModified(
            ApiRequest request,
            ReadLevel level,
            Keyspace keyspace,
            List<KeyRange> ranges,
            Wait wait,
            Function<OpenRead, Answer> evaluate) {
        var subject = SUBJECTS.intern(new SharedWaits.Subject(keyspace, ranges, replica instanceof ClientReplica));
        var poll = new RangePoll(request, level, subject, wait.limit(), wait.mustEnd(), evaluate);
        poll.proceed(wait.first());
        return poll.response;
    }

    /** One thread at a time works on a poll: first the thread of the request, and then a new thread after each wait. */
    private final class RangePoll implements SharedWaits.Poll {
        private final CompletableFuture<Supplier<Answer>> response = new CompletableFuture<>();
        private final ApiRequest request;
        private final ReadLevel level;
        private final SharedWaits.Subject subject;
        private final Duration wait;
        private final BooleanSupplier mustEnd;
        private final Function<OpenRead, Answer> evaluate;
        private final Executor inTurns = Turns.continuation();
        private final long deadline;
        private long waitingSince;

        RangePoll(
                ApiRequest request,
                ReadLevel level,
                SharedWaits.Subject subject,
                Duration wait,
                BooleanSupplier mustEnd,
                Function<OpenRead, Answer> evaluate) {
            this.mustEnd = mustEnd;
            this.request = request;
            this.level = level;
            this.subject = subject;
            this.wait = wait;
            this.evaluate = evaluate;
            this.deadline = nanos.getAsLong() + wait.toNanos();
        }

        /** Completes the response, or begins the next wait. */
        void proceed(Supplier<OpenRead> open) {
            Answer answer;
            long seen;
            try (OpenRead read = open.get()) {
                answer = answer(read, wait, evaluate);
                seen = read.revision();
            } catch (RuntimeException | Error failure) {
                response.complete(() -> {
                    throw failure;
                });
                return;
            }
            if (answer.status() != 304 || stopping.getAsBoolean() || nanosLeft() <= 0) {
                response.complete(() -> answer);
                return;
            }
            waitingSince = nanos.getAsLong();
            SharedWaits.Observer observer =
                    goesOn -> awaitChange(subject.keyspace(), subject.ranges(), seen, CHECK_EVERY::toNanos, goesOn);
            sharedWaits.join(subject, seen, observer, this);
        }

        @Override
        public long nanosLeft() {
            return mustEnd.getAsBoolean() || request.caller().hasExpired() ? 0 : deadline - nanos.getAsLong();
        }

        @Override
        public boolean isClientGone() {
            return request.isClientGone();
        }

        @Override
        public void resume(SharedWaits.Reason reason) {
            fanOut.resume(() -> {
                request.waits().add(nanos.getAsLong() - waitingSince);
                inTurns.execute(() -> {
                    Turns.pause();
                    proceed(() -> openAfter(reason));
                });
            });
        }

        /** After a timeout the node has to prove that it is current, or a node that is cut off would respond with 304 forever. */
        private OpenRead openAfter(SharedWaits.Reason reason) {
            if (reason == SharedWaits.Reason.CLIENT_GONE) {
                throw clientGone();
            }
            boolean isWoken = reason == SharedWaits.Reason.GROUP_ENDED && !stopping.getAsBoolean() && nanosLeft() > 0;
            return isWoken ? level.reopen(replica) : level.open(replica);
        }
    }

    private static Request.ClientGone clientGone() {
        return new Request.ClientGone(
                new EOFException("the client closed the connection while it waited for a change"));
    }

    /**
     * Returns when there may be a change, when no time is left, or when the node stops.
     *
     * @param goesOn is asked after each {@link #CHECK_EVERY} without a change
     * @return whether there may be a change
     */
    private boolean awaitChange(
            Keyspace keyspace, List<KeyRange> ranges, long seen, LongSupplier nanosLeft, BooleanSupplier goesOn) {
        CountDownLatch changed = new CountDownLatch(1);
        List<Replica.Registration> registrations = ranges.stream()
                .map(range -> replica.awaitFirstChange(keyspace, range, seen, UNTIL_CANCELED, change -> {
                    if (change.found()) {
                        changed.countDown();
                    }
                }))
                .toList();
        try {
            for (long left; (left = nanosLeft.getAsLong()) > 0 && !stopping.getAsBoolean(); ) {
                long slice = Math.min(left, CHECK_EVERY.toNanos());
                if (Uninterruptibles.awaitUninterruptibly(changed, slice, TimeUnit.NANOSECONDS)) {
                    return true;
                }
                if (!goesOn.getAsBoolean()) {
                    break;
                }
            }
            return false;
        } finally {
            registrations.forEach(Replica.Registration::cancel);
        }
    }

    private static Answer answer(OpenRead read, Duration wait, Function<OpenRead, Answer> evaluate) {
        String preference = "wait=" + wait.toSeconds();
        try {
            return evaluate.apply(read).header("Preference-Applied", preference);
        } catch (Problem problem) {
            throw problem.withHeader("Preference-Applied", preference);
        }
    }
}
