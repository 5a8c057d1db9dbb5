package dev.parley.store.state;

import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.LockCommand.Acquire;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Asks;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Lock;
import dev.parley.store.data.Lock.Claim;
import dev.parley.store.data.Lock.Holder;
import dev.parley.store.data.Lock.Waiter;
import dev.parley.store.data.LockName;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Leases.Lease;
import dev.parley.store.view.Locks;
import dev.parley.store.view.NameClaims;
import dev.parley.store.view.Processes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Grants and ends of locks, semaphores and elections. A grant is one revision and nothing else is in it but a lease made
 * for it; a release is one, and each grant that follows from it is the next, within the same command. To wait makes
 * no revision. {@link NameClaims} decides who may be served.
 */
final class LockHandler {
    private LockHandler() {}

    static Outcome decide(BatchContext run, Submission submission, LockCommand command) {
        String author = submission.author();
        return switch (command) {
            case Acquire acquire -> acquire(run, author, acquire, isExempt(run, submission, acquire.lock()));
            case LockCommand.Abandon abandon -> abandon(run, author, abandon);
            case LockCommand.Release release -> release(run, author, release);
            case LockCommand.SetCandidateValue set -> setValue(run, author, set);
            case LockCommand.MarkReturned mark -> markReturned(run, mark);
            case LockCommand.PutGuard put -> Guards.put(run, author, put);
            case LockCommand.DeleteGuard delete -> Guards.delete(run, author, delete);
        };
    }

    /** Whether the process of the same name asks. The state machine has already checked that the fences are held. */
    private static boolean isExempt(BatchContext run, Submission submission, LockName name) {
        return run.hasOneHolder() && Processes.hasFence(submission.fences(), name.name());
    }

    private static NameClaims claims(BatchContext run, LockName name) {
        return NameClaims.around(run.map(), name, run.formatLevel());
    }

    private static Lock lockIn(NameClaims claims, LockName name) {
        return claims.lock(name.kind()).orElseGet(() -> Lock.unused(1));
    }

    private static Outcome acquire(BatchContext run, String author, Acquire acquire, boolean exempt) {
        Optional<Outcome> refusal = LeaseHandler.choiceRefusal(run, acquire.lease());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        LockName name = acquire.lock();
        // A restore from a backup ends processes without serving anybody, so their waiters are served when one asks
        // again.
        NameClaims served = grantNext(run, name.name(), claims(run, name));
        Lock lock = served.lock(name.kind()).orElseGet(() -> Lock.unused(acquire.limit()));
        if (lock.limit() != acquire.limit()) {
            return new Outcome.LimitDiffers(name, lock.limit());
        }
        Request request = new Request(acquire, exempt, served, lock);
        return switch (acquire.lease()) {
            case LeaseChoice.Existing(long lease) -> acquire(run, author, request, lease);
            case LeaseChoice.Own own -> claim(run, author, request, Leases.newId(run.map(), run.nextRevision()));
            case LeaseChoice.None none -> throw new IllegalStateException("a lock request has no lease");
        };
    }

    /** A request, with the claims to its name and the lock of its kind as it finds them. */
    private record Request(Acquire acquire, boolean exempt, NameClaims claims, Lock lock) {
        boolean isGrantable() {
            return claims.isFreeFor(acquire.lock().kind(), acquire.permits(), exempt);
        }

        Outcome refusal() {
            return Outcome.LockHeld.by(lock, claims.heldAs(acquire.lock().kind(), exempt));
        }
    }

    /** Whoever asks again gets the same grant, or keeps the place in the queue. */
    private static Outcome acquire(BatchContext run, String author, Request request, long lease) {
        Acquire acquire = request.acquire();
        Lock lock = request.lock();
        Optional<Holder> held = lock.holder(lease, acquire.owner());
        if (held.isPresent()) {
            return held.get().claim().permits() == acquire.permits()
                    ? new Outcome.LockGranted(acquire.lock(), takeOver(run, acquire, lock, held.get()), false)
                    : request.refusal();
        }
        Optional<Waiter> waiting = lock.waiter(lease, acquire.owner());
        if (waiting.isPresent()) {
            boolean takesOver = acquire.queue() && waiting.get().claim().permits() == acquire.permits();
            return takesOver ? takeOver(run, request, waiting.get()) : request.refusal();
        }
        return Locks.claimRefusal(run.map(), lease).orElseGet(() -> claim(run, author, request, lease));
    }

    private static Outcome takeOver(BatchContext run, Request request, Waiter place) {
        LockName name = request.acquire().lock();
        long ask = run.hasOneHolder() ? Asks.successor(place.ask(), request.exempt()) : nextTurn(run.map());
        Lock lock = request.lock().withAsk(place, ask);
        // The order changes if only one of the two requests is exempt.
        store(
                run,
                name.name(),
                request.claims(),
                serve(run, name.name(), request.claims().with(name.kind(), lock)));
        return new Outcome.LockQueued(name, new Waiter(ask, place.claim()));
    }

    /** Nobody may have taken the grant yet; the request that waited for it must not give it back any more. */
    private static Holder takeOver(BatchContext run, Acquire acquire, Lock lock, Holder held) {
        Holder taken = held.withoutAsk();
        if (!taken.equals(held)) {
            Locks.put(run.map(), acquire.lock(), lock.with(held, taken));
        }
        return taken;
    }

    private static Outcome claim(BatchContext run, String author, Request request, long lease) {
        Acquire acquire = request.acquire();
        Lock lock = request.lock();
        Claim claim = new Claim(lease, acquire.owner(), acquire.permits());
        if (request.isGrantable()) {
            List<Change> changes = ownLease(run, acquire, claim.lease());
            Locks.addClaim(run.map(), acquire.lock(), claim);
            Holder holder = new Holder(run.nextRevision(), 0, claim, acquire.value());
            Locks.put(run.map(), acquire.lock(), grant(run, author, acquire.lock(), lock, holder, changes));
            return new Outcome.LockGranted(acquire.lock(), holder, true);
        }
        if (!acquire.queue()) {
            return request.refusal();
        }
        return lock.waiters().size() < Limits.WAITERS_PER_LOCK_MAX
                ? queue(run, author, request, claim)
                : new Outcome.LimitReached("waiters-per-lock", Limits.WAITERS_PER_LOCK_MAX);
    }

    private static Outcome queue(BatchContext run, String author, Request request, Claim claim) {
        Acquire acquire = request.acquire();
        List<Change> changes = ownLease(run, acquire, claim.lease());
        if (!changes.isEmpty()) {
            run.commit(author, changes);
        }
        Locks.addClaim(run.map(), acquire.lock(), claim);
        if (acquire.value().size() > 0) {
            run.map().putCell(SystemKeys.candidate(acquire.lock(), claim), acquire.value());
        }
        Waiter waiter = new Waiter(Asks.of(nextTurn(run.map()), request.exempt()), claim);
        Locks.put(run.map(), acquire.lock(), request.lock().with(waiter));
        return new Outcome.LockQueued(acquire.lock(), waiter);
    }

    /** A lease made for this claim alone, as of the next revision; a list, so that what follows can share the revision. */
    private static List<Change> ownLease(BatchContext run, Acquire acquire, long id) {
        List<Change> changes = new ArrayList<>();
        if (acquire.lease() instanceof LeaseChoice.Own own) {
            run.grant(Lease.granted(id, own.ttl(), true), run.user());
            changes.add(new Change(Keyspace.LEASE, Leases.keyOf(id)));
        }
        return changes;
    }

    static long nextTurn(StateMap map) {
        long turn = SystemKeys.number(map, SystemKeys.ASKS, 0) + 1;
        SystemKeys.putNumber(map, SystemKeys.ASKS, turn);
        return turn;
    }

    private static Lock grant(
            BatchContext run, String author, LockName name, Lock lock, Holder holder, List<Change> changes) {
        Claim claim = holder.claim();
        Locks.putGrant(run.map(), name, holder, run.nextRevision(), 1);
        changes.add(new Change(Keyspace.LOCK, name.grantKey(claim.lease(), claim.owner())));
        run.commit(author, changes);
        return lock.with(holder);
    }

    /** Serves those who can be served now, each in a revision of its own. */
    static void grantNext(BatchContext run, LockName name) {
        grantNext(run, name.name(), claims(run, name));
    }

    /** As the other, for claims that were read just now. Returns them as they are afterward. */
    static NameClaims grantNext(BatchContext run, String name, NameClaims stored) {
        return stored.hasWaiters() ? store(run, name, stored, serve(run, name, stored)) : stored;
    }

    /** Leaves it to the caller to {@link #store} the locks, so that a long queue is written only once. */
    private static NameClaims serve(BatchContext run, String name, NameClaims before) {
        if (!before.hasWaiters()) {
            return before;
        }
        NameClaims claims = before.withProcessRead();
        for (Optional<NameClaims.Next> next = claims.next(); next.isPresent(); next = claims.next()) {
            LockName lock = new LockName(next.get().kind(), name);
            Holder holder = holderOf(run, lock, next.get().waiter());
            claims = claims.with(lock.kind(), grant(run, "", lock, lockIn(claims, lock), holder, new ArrayList<>()));
        }
        return claims;
    }

    private static NameClaims store(BatchContext run, String name, NameClaims stored, NameClaims changed) {
        for (LockName.Kind kind : LockName.Kind.values()) {
            if (!changed.lock(kind).equals(stored.lock(kind))) {
                Locks.put(
                        run.map(), new LockName(kind, name), changed.lock(kind).orElseThrow());
            }
        }
        return changed;
    }

    /** A lease made for the claim begins anew with the grant: until now nobody but the node knew of it. */
    private static Holder holderOf(BatchContext run, LockName name, Waiter waiter) {
        Bytes cell = SystemKeys.candidate(name, waiter.claim());
        Bytes value = run.map().cell(cell).orElse(Bytes.EMPTY);
        run.map().removeCell(cell);
        Leases.find(run.map(), waiter.claim().lease())
                .filter(Lease::own)
                .ifPresent(lease -> Leases.put(run.map(), lease.keptAlive()));
        return new Holder(run.nextRevision(), waiter.ask(), waiter.claim(), value);
    }

    private static Outcome release(BatchContext run, String author, LockCommand.Release release) {
        NameClaims claims = claims(run, release.lock());
        return lockIn(claims, release.lock())
                .holder(release.token())
                .map(held -> end(run, author, release.lock(), claims, held.claim()))
                .orElseGet(() -> new Outcome.NotHolder(release.lock(), release.token()));
    }

    private static Outcome end(BatchContext run, String author, LockName name, NameClaims claims, Claim claim) {
        List<Change> changes = new ArrayList<>();
        Lock left = Locks.removeClaim(run.map(), name, lockIn(claims, name), claim, run.nextRevision(), changes);
        Locks.endClaim(run.map(), name, claim, run.nextRevision(), changes);
        if (!changes.isEmpty()) {
            run.commit(author, changes);
        }
        long revision = run.revision();
        store(run, name.name(), claims, serve(run, name.name(), claims.with(name.kind(), left)));
        return new Outcome.LockReleased(revision);
    }

    /** Removes the waiters with these leases from all queues. Holders keep their grants, because they may still be at work. */
    static void removeWaiters(BatchContext run, String author, LongPredicate leases) {
        List<LockCommand.Abandon> withdrawals = new ArrayList<>();
        for (LockName.Kind kind : LockName.Kind.values()) {
            Locks.visit(run.unkept(), kind, "", (name, lock) -> {
                for (Waiter waiter : lock.waiters()) {
                    Claim claim = waiter.claim();
                    if (leases.test(claim.lease())) {
                        withdrawals.add(
                                new LockCommand.Abandon(name, claim.lease(), claim.owner(), waiter.ask(), true));
                    }
                }
                return true;
            });
        }
        // From the back, because removing the head of a semaphore's queue can grant permits to the next waiter.
        withdrawals.reversed().forEach(withdrawal -> abandon(run, author, withdrawal));
    }

    /** Only the request that waits may give up the place, or it would take it from one that took it over. */
    private static Outcome abandon(BatchContext run, String author, LockCommand.Abandon abandon) {
        NameClaims claims = claims(run, abandon.lock());
        Lock lock = lockIn(claims, abandon.lock());
        Optional<Waiter> waiter =
                lock.waiter(abandon.lease(), abandon.owner()).filter(waiting -> waiting.ask() == abandon.ask());
        if (waiter.isPresent()) {
            end(run, author, abandon.lock(), claims, waiter.get().claim());
            return abandoned(abandon, claims(run, abandon.lock()));
        }
        Optional<Holder> holder =
                lock.holder(abandon.lease(), abandon.owner()).filter(held -> held.ask() == abandon.ask());
        if (holder.isEmpty()) {
            return abandoned(abandon, claims);
        }
        return abandon.release()
                ? end(run, author, abandon.lock(), claims, holder.get().claim())
                : new Outcome.LockGranted(abandon.lock(), holder.get(), true);
    }

    private static Outcome abandoned(LockCommand.Abandon abandon, NameClaims claims) {
        String heldAs = claims.heldAs(abandon.lock().kind(), Asks.isExempt(abandon.ask()));
        return Outcome.LockAbandoned.by(lockIn(claims, abandon.lock()), heldAs);
    }

    /** Makes no revision, because the leader and its value stay the same. */
    private static Outcome markReturned(BatchContext run, LockCommand.MarkReturned mark) {
        boolean leads = mark.lock().kind() == LockName.Kind.ELECTION
                && Locks.find(run.map(), mark.lock())
                        .flatMap(lock -> lock.holder(mark.token()))
                        .isPresent();
        if (!leads) {
            return new Outcome.NotHolder(mark.lock(), mark.token());
        }
        SystemKeys.putNumber(run.map(), SystemKeys.returned(mark.lock()), mark.token());
        return new Outcome.Acknowledged();
    }

    private static Outcome setValue(BatchContext run, String author, LockCommand.SetCandidateValue set) {
        Optional<Lock> lock = Locks.find(run.map(), set.lock());
        Optional<Holder> found = lock.flatMap(held -> held.holder(set.token()));
        if (found.isEmpty()) {
            return new Outcome.NotHolder(set.lock(), set.token());
        }
        Holder holder = found.get();
        Claim claim = holder.claim();
        Key key = set.lock().grantKey(claim.lease(), claim.owner());
        long version = run.map()
                .liveAt(Keyspace.LOCK, key, run.revision())
                .map(Version.Live::version)
                .orElse(0L);
        Holder renewed = holder.withValue(set.value());
        Locks.putGrant(run.map(), set.lock(), renewed, run.nextRevision(), version + 1);
        Locks.put(run.map(), set.lock(), lock.get().with(holder, renewed));
        run.commit(author, List.of(new Change(Keyspace.LOCK, key)));
        return new Outcome.LockGranted(set.lock(), renewed, false);
    }
}
