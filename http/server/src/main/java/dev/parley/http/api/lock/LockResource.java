package dev.parley.http.api.lock;

import dev.parley.coordination.lock.LockWait;
import dev.parley.coordination.lock.LockWait.Ended;
import dev.parley.coordination.lock.LockWait.Queued;
import dev.parley.http.api.answer.LockAnswers;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.LockPaths;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Preferences;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.access.AccessKind;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.data.Asks;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Lock;
import dev.parley.store.data.LockName;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.view.Locks;
import dev.parley.store.view.NameClaims;
import io.javalin.http.Context;
import java.io.EOFException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** {@code /v1/locks} and {@code /v1/semaphores}, and what elections have in common with them. */
public final class LockResource implements Resource {

    private final LongSupplier nanos;
    private final BooleanSupplier stopping;
    private final Predicate<Caller> isRevoked;
    private final Function<String, Optional<Fence>> fenceOfToken;

    /** @param fenceOfToken the fence of the instance whose token is in an Authorization header */
    public LockResource(
            LongSupplier nanos,
            BooleanSupplier stopping,
            Predicate<Caller> isRevoked,
            Function<String, Optional<Fence>> fenceOfToken) {
        this.fenceOfToken = fenceOfToken;
        this.nanos = nanos;
        this.stopping = stopping;
        this.isRevoked = isRevoked;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/locks/<name>", RouteRights.named(AccessKind.LOCK), AuditClass.DATA)
                        .post("request the lock <name>", ctx -> acquire(ctx, LockName.Kind.LOCK))
                        .get("read the lock <name>", ctx -> get(ctx, LockName.Kind.LOCK)),
                Route.replicated(
                                "/v1/locks/<name>/holders/<token>", RouteRights.named(AccessKind.LOCK), AuditClass.DATA)
                        .delete("release the lock <name>", ctx -> release(ctx, LockName.Kind.LOCK)),
                Route.replicated("/v1/semaphores/<name>", RouteRights.named(AccessKind.LOCK), AuditClass.DATA)
                        .post("request the semaphore <name>", ctx -> acquire(ctx, LockName.Kind.SEMAPHORE))
                        .get("read the semaphore <name>", ctx -> get(ctx, LockName.Kind.SEMAPHORE)),
                Route.replicated(
                                "/v1/semaphores/<name>/holders/<token>",
                                RouteRights.named(AccessKind.LOCK),
                                AuditClass.DATA)
                        .delete("release the semaphore <name>", ctx -> release(ctx, LockName.Kind.SEMAPHORE)));
    }

    static LockName name(LockName.Kind kind, String raw) {
        return new LockName(kind, LockPaths.nameOf(raw));
    }

    /**
     * The same request again under its Idempotency-Key takes over the place, or the grant, of the one that waited: whoever
     * serves that one gives up only what is still its own.
     */
    Answer acquire(Context ctx, LockName.Kind kind) {
        ApiRequest request = ApiRequest.of(ctx);
        LockName name = name(kind, ctx.pathParam("name"));
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = headers(request, name);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        LockBody body = JsonObject.read(request, content, object -> LockBody.of(name, object));
        LockCommand.Acquire command = body.command();
        Optional<Duration> round = Preferences.respondAsyncAfter(request);
        if (round.isPresent()) {
            requireClient(request);
        }
        Result result = request.replica().submit(companions.submission(command, request, content), timeout);
        long attempts = 1;
        while (result instanceof Result.Decided(Outcome.Replayed(long at, Outcome.LockQueued first), long now)) {
            requireClient(request);
            long lease = first.waiter().claim().lease();
            Result taken = request.replica().submit(companions.following(command.under(lease)), timeout);
            if (!isOver(command, taken)) {
                return Outcomes.again(() -> answer(request, body, round, asFirst(taken), timeout));
            }
            result = request.replica().submit(companions.part(command, request, content, attempts++), timeout);
        }
        return answer(request, body, round, result, timeout);
    }

    /** A program that shows the token of its process asks as that process, even if it sends no fence. */
    private WriteHeaders headers(ApiRequest request, LockName name) {
        WriteHeaders sent = WriteHeaders.of(request);
        return request.header("Authorization")
                .flatMap(fenceOfToken)
                .filter(fence -> fence.name().equals(name.name()))
                .map(sent::withFence)
                .orElse(sent);
    }

    /** A node that was paused must not take the place from the request that has replaced this one. */
    private static void requireClient(ApiRequest request) {
        if (request.isClientGone()) {
            throw new Request.ClientGone(new EOFException("the client hung up before its request was served"));
        }
    }

    private Answer answer(
            ApiRequest request, LockBody body, Optional<Duration> round, Result result, Duration timeout) {
        return result instanceof Result.Decided(Outcome.LockQueued queued, long at)
                ? await(
                        request,
                        new Queued(
                                body.command(),
                                queued,
                                body.patience(),
                                round,
                                timeout,
                                request::isClientGone,
                                () -> isRevoked.test(request.caller())))
                : Outcomes.answer(result, Outcomes.Asked.of(body.command()));
    }

    private Answer await(ApiRequest request, Queued queued) {
        LockWait waiting = new LockWait(request.replica(), nanos, stopping);
        return switch (request.waits().during(() -> waiting.await(queued))) {
            case Ended.StillQueued still -> stillQueued(request, queued);
            // The grant belongs to another request, which could still give it back. The client's next round claims it.
            case Ended.Granted(Outcome.LockGranted grant, long revision)
            when !grant.fresh() && queued.round().isPresent() -> stillQueued(request, queued);
            case Ended.Granted(Outcome.LockGranted grant, long revision) ->
                Outcomes.answer(new Result.Decided(grant, revision), Outcomes.Asked.of(queued.command()));
            case Ended.Withdrawn(Result.Decided withdrawal) ->
                Outcomes.answer(withdrawal, Outcomes.Asked.of(queued.command()));
            case Ended.LeaseEnded(long lease, long revision) ->
                throw Problem.of(
                                ProblemType.LEASE_NOT_FOUND,
                                "/lease",
                                "Lease " + lease + " expired or was revoked while the request was waiting.")
                        .header(Answer.REVISION, revision);
            case Ended.PlaceUnknown(long lease) ->
                throw Outcomes.unknown("The wait ended, but the request could not be removed from the lock's queue. It"
                        + " will be removed at the latest when lease " + lease + " ends.");
            case Ended.Stopping stopping -> throw Outcomes.refusal(Replica.Refusal.STOPPING);
            case Ended.ClientGone gone ->
                throw new Request.ClientGone(new EOFException("the client hung up while it waited for a lock"));
            case Ended.Revoked revoked -> throw Outcomes.refusal(Replica.Refusal.NO_RIGHT);
        };
    }

    private static Answer stillQueued(ApiRequest request, Queued queued) {
        LockName name = queued.command().lock();
        Lock.Waiter waiter = queued.place().waiter();
        Optional<String> heldAs = request.replica().view().flatMap(newest -> {
            try (newest) {
                return Optional.of(NameClaims.around(newest, name).heldAs(name.kind(), Asks.isExempt(waiter.ask())));
            } catch (StoreFailure unreadable) {
                // The place is committed, and the client must learn its lease.
                return Optional.empty();
            }
        });
        return LockAnswers.stillQueued(waiter.claim().lease(), heldAs.orElse(""));
    }

    /** Whether a request that waited has ended, and the lease that was made for it. What it asked for is asked anew then. */
    private static boolean isOver(LockCommand.Acquire command, Result taken) {
        return command.lease() instanceof LeaseChoice.Own
                && taken instanceof Result.Decided(Outcome.LeaseNotFound gone, long at);
    }

    /** The grant that the first request waited for is told as it would have been told to that one. */
    private static Result asFirst(Result taken) {
        return taken instanceof Result.Decided(Outcome.LockGranted granted, long at)
                ? new Result.Decided(new Outcome.LockGranted(granted.lock(), granted.holder(), true), at)
                : taken;
    }

    private Answer get(Context ctx, LockName.Kind kind) {
        ApiRequest request = ApiRequest.of(ctx);
        LockName name = name(kind, ctx.pathParam("name"));
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        try (OpenRead read = level.open(request.replica())) {
            Optional<Lock> lock = Locks.find(read.view(), name);
            JsonWriter json = new JsonWriter(512);
            json.object().name("name").text(name.name());
            if (kind == LockName.Kind.SEMAPHORE) {
                lock.ifPresent(used -> json.name("limit").number(used.limit()));
            }
            LockAnswers.queue(
                    json,
                    kind,
                    lock.map(Lock::holders).orElse(List.of()),
                    lock.map(Lock::waiters).orElse(List.of()));
            LockAnswers.heldAs(json, read.view(), name);
            return read.mark(Answer.json(200, json.end()));
        }
    }

    Answer release(Context ctx, LockName.Kind kind) {
        ApiRequest request = ApiRequest.of(ctx);

        Command command = new LockCommand.Release(name(kind, ctx.pathParam("name")), token(ctx.pathParam("token")));
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        return companions.write(request.replica(), command, request, Bytes.EMPTY, timeout);
    }

    /** What cannot be a token of ours is one that nobody holds. */
    static long token(String raw) {
        return Numbers.parse(raw).filter(token -> token > 0).orElse(Numbers.MAX);
    }
}
