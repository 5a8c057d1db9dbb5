package dev.parley.store.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Who holds a lock and who waits for it. A semaphore has permits and everything else is one: an exclusive lock and an
 * election take all permits at once, a shared lock takes one of many. Those who wait are served strictly in the order
 * in which they asked: nobody overtakes one who needs more permits than are free. Immutable.
 *
 * @param limit permits there are
 * @param holders in the order of their tokens
 * @param waiters in the order in which they asked
 */
public record Lock(int limit, List<Holder> holders, List<Waiter> waiters) {
    public Lock {
        holders = List.copyOf(holders);
        waiters = List.copyOf(waiters);
    }

    /** What somebody asks for; lease and owner together say who. */
    public record Claim(long lease, String owner, int permits) {
        boolean isOf(long otherLease, String otherOwner) {
            return lease == otherLease && owner.equals(otherOwner);
        }

        private void writeTo(BinaryWriter out) {
            out.i64(lease).text(owner).i32(permits);
        }

        private static Claim read(BinaryReader in) {
            return new Claim(in.i64(), in.text(), in.i32());
        }
    }

    /**
     * @param token the revision that granted it
     * @param ask the request that waited for it and may still give it back; 0 when none did, or another one has asked since
     * @param value what the leader of an election says of itself; empty otherwise
     */
    public record Holder(long token, long ask, Claim claim, Bytes value) {
        public Holder withValue(Bytes other) {
            return new Holder(token, ask, claim, other);
        }

        public Holder withoutAsk() {
            return new Holder(token, 0, claim, value);
        }

        /** In the one form that the state, commands and outcomes have. */
        public void writeTo(BinaryWriter out) {
            claim.writeTo(out.i64(token).i64(ask));
            out.shortBytes(value.unsafeArray());
        }

        public static Holder read(BinaryReader in) {
            return new Holder(in.i64(), in.i64(), Claim.read(in), in.shortBytes());
        }
    }

    /** @param ask the {@linkplain Asks request} that waits; another request of the same owner and lease takes the place over */
    public record Waiter(long ask, Claim claim) {
        public void writeTo(BinaryWriter out) {
            claim.writeTo(out.i64(ask));
        }

        public static Waiter read(BinaryReader in) {
            return new Waiter(in.i64(), Claim.read(in));
        }
    }

    public static Lock unused(int limit) {
        return new Lock(limit, List.of(), List.of());
    }

    public boolean isUnused() {
        return holders.isEmpty() && waiters.isEmpty();
    }

    /** How many permits nobody holds. */
    public int free() {
        return limit
                - holders.stream().mapToInt(holder -> holder.claim().permits()).sum();
    }

    /** The waiter whose turn it is. */
    public Optional<Waiter> first() {
        return waiters.stream()
                .filter(waiter -> Asks.isExempt(waiter.ask()))
                .findFirst()
                .or(() -> waiters.stream().findFirst());
    }

    public Optional<Holder> holder(long token) {
        return holders.stream().filter(holder -> holder.token() == token).findFirst();
    }

    public Optional<Holder> holder(long lease, String owner) {
        return holders.stream()
                .filter(holder -> holder.claim().isOf(lease, owner))
                .findFirst();
    }

    public Optional<Waiter> waiter(long lease, String owner) {
        return waiters.stream()
                .filter(waiter -> waiter.claim().isOf(lease, owner))
                .findFirst();
    }

    public Lock with(Waiter last) {
        List<Waiter> more = new ArrayList<>(waiters);
        more.add(last);
        return new Lock(limit, holders, more);
    }

    /** Grants it; whoever waits under this claim does so no more. */
    public Lock with(Holder granted) {
        List<Holder> more = new ArrayList<>(holders);
        more.add(granted);
        return new Lock(limit, more, waitersWithout(granted.claim()));
    }

    /** The same place in the queue, for another request. */
    public Lock withAsk(Waiter place, long ask) {
        return new Lock(
                limit,
                holders,
                waiters.stream()
                        .map(waiter -> waiter.equals(place) ? new Waiter(ask, place.claim()) : waiter)
                        .toList());
    }

    public Lock with(Holder former, Holder renewed) {
        return new Lock(
                limit,
                holders.stream()
                        .map(holder -> holder.equals(former) ? renewed : holder)
                        .toList(),
                waiters);
    }

    /** Neither held nor waited for under this claim any more. */
    public Lock without(Claim claim) {
        return new Lock(
                limit,
                holders.stream()
                        .filter(holder -> !holder.claim().isOf(claim.lease(), claim.owner()))
                        .toList(),
                waitersWithout(claim));
    }

    private List<Waiter> waitersWithout(Claim claim) {
        return waiters.stream()
                .filter(waiter -> !waiter.claim().isOf(claim.lease(), claim.owner()))
                .toList();
    }
}
