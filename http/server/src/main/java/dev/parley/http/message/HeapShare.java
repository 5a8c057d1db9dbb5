package dev.parley.http.message;

import com.google.common.math.LongMath;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.HolderAccount;
import dev.parley.store.data.Holding;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.Reserve;
import dev.parley.store.data.Shortage;
import dev.parley.store.memory.MemoryAccount;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Limits how much of the heap the large bodies and responses of all requests take together. Without it, clients that never finish an
 * upload, or never read a response, could exhaust the node's memory.
 *
 * <p>When a request needs memory and the share is used up, requests whose clients have stalled are aborted to make room. The request is
 * refused only if that does not free enough. Thread-safe.
 */
public final class HeapShare {
    /** What each request may hold without being counted, in bytes. Most need no more. */
    public static final int UNCOUNTED_BYTES = 4 << 10;

    /** A part without a limit, for what is bounded otherwise. */
    public static final Part UNBOUNDED = new HeapShare(Long.MAX_VALUE).part();

    /** A client that makes no progress for this long loses its memory to other requests. */
    static final Duration STALLED_AFTER = Duration.ofSeconds(3);

    /** Messages that need no more than this do not queue behind larger ones, and may use half of the memory that those leave free. */
    static final long SMALL_BYTES = 256 << 10;

    /** Connections never borrow the last part of the share, which holds two of the largest request bodies. */
    private static final long NOT_LENT_BYTES = 16 << 20;

    private final long bytesMax;
    private final long connectionBudget;
    private final AtomicLong held = new AtomicLong();
    private final AtomicLong connectionBytes = new AtomicLong();

    /** The part of {@link #connectionBytes} whose users are known. */
    private final HolderAccount connectionHolders = new HolderAccount();

    /** The parts that hold memory. */
    private final Set<Part> holders = ConcurrentHashMap.newKeySet();

    /** The threads that wait in {@link StreamMemory#await}, in order of arrival. */
    final Queue<Thread> waitingStreams = new ConcurrentLinkedQueue<>();

    /** How many of those waits have succeeded. */
    final AtomicLong servedStreams = new AtomicLong();

    /** @param bytesMax that all parts may hold together */
    public HeapShare(long bytesMax) {
        this(bytesMax, MemoryBudget.CONNECTIONS.bytes());
    }

    /** @param connectionBudget the bytes that connections can reserve before they borrow from the parts */
    public HeapShare(long bytesMax, long connectionBudget) {
        this.bytesMax = bytesMax;
        this.connectionBudget = connectionBudget;
    }

    public static long bytesOfThisHeap() {
        return MemoryBudget.REQUESTS.bytes();
    }

    /** What one request holds, until it is closed. Thread-safe, because a bulk load reads and answers at the same time. */
    public final class Part implements AutoCloseable {
        private final ClientProgress client;
        private final AtomicLong bytes = new AtomicLong();
        private final AtomicBoolean closed = new AtomicBoolean();

        /** Most parts never hold anything, and to look one up in {@link #holders} would compute its identity hash, which is slow. */
        private volatile boolean hasHeld;

        private volatile Claimant claimant = Claimant.ANONYMOUS;

        private Part(ClientProgress client) {
            this.client = client;
        }

        /** Counts this part toward the share of its request's user. */
        public void belongTo(Claimant user) {
            claimant = user;
        }

        /**
         * Returns how much of the share is reserved for other users, if this part is to grow. A user's only large request may use all of
         * the share, because some bodies are nearly that large.
         */
        private long withheld(long more) {
            if (claimant.user().isEmpty()) {
                return 0;
            }
            long limit = limit();
            Reserve reserve = Reserve.within(CountedLimit.BODY_BYTES, limit);
            if (held.get() + more <= reserve.max()) {
                return 0;
            }
            long besides = holders.stream()
                    .filter(part -> part != this && part.claimant.user().equals(claimant.user()))
                    .mapToLong(part -> part.bytes.get())
                    .sum();
            return besides == 0 ? 0 : limit - reserve.maxFor(claimant, besides + bytes.get() + more);
        }

        /** Takes bytes if the limit allows it. @return false when the other parts hold too much */
        public boolean take(long more) {
            if (more == 0) {
                return true;
            }
            if (!hasRoom(more)) {
                return false;
            }
            if (held.addAndGet(more) > limit()) {
                held.addAndGet(-more); // another request was faster
                return false;
            }
            count(more);
            return true;
        }

        /** Takes bytes even beyond the limit, for an answer that must be given. Stalled clients give way first. */
        public void takeUnchecked(long more) {
            if (!take(more)) {
                held.addAndGet(more);
                count(more);
            }
        }

        /** Takes bytes from any thread, unless all parts would then exceed the limit by more than {@code excess}. */
        boolean overdraw(long more, long excess) {
            if (held.addAndGet(more) - excess > limit()) {
                held.addAndGet(-more);
                return false;
            }
            count(more);
            return isStillOpen();
        }

        /** Another thread may not notice in time that the request is over, so what it has taken since is given back. */
        private boolean isStillOpen() {
            if (closed.get()) {
                releaseAll();
                return false;
            }
            return true;
        }

        private void count(long more) {
            hasHeld = true;
            if (bytes.getAndAdd(more) == 0) {
                client.restartClock();
                holders.add(this);
            }
        }

        /** Whether so many bytes could be taken now, so that what would be refused in the end can stop early. Stalled clients give way. */
        public boolean hasRoom(long more) {
            long needed = more + withheld(more);
            return isFree(needed) || fits(more) && evictStalled(needed, this);
        }

        /** Whether so many bytes could be taken if the other parts held nothing. */
        public boolean fits(long all) {
            return all <= bytesMax;
        }

        /** Gives bytes back. Has no effect after {@link #close}, which has given back everything. */
        public void release(long less) {
            long before = bytes.getAndUpdate(now -> Math.max(0, now - less));
            held.addAndGet(-Math.min(before, less));
            if (before > 0 && before <= less) {
                holders.remove(this);
            }
        }

        /** Takes bytes. @throws Problem when the other parts hold too much */
        public void require(long more) {
            if (!take(more)) {
                throw isFree(more)
                        ? LimitProblems.of(ProblemType.QUEUE_FULL, new Shortage(CountedLimit.BODY_BYTES, limit(), true))
                        : full();
            }
        }

        /** This part for a buffer that another thread fills, and that may not notice in time that the request is over. */
        public MemoryAccount account() {
            return new MemoryAccount() {
                @Override
                public boolean take(long more) {
                    boolean taken = Part.this.take(more);
                    return isStillOpen() && taken;
                }

                @Override
                public void release(long less) {
                    Part.this.release(less);
                }
            };
        }

        /** As {@link #tryReserve}, for one of the watches on this request's stream. @throws Problem if there is no room */
        public Runnable reserveWatch(long watchBytes) {
            Runnable memory =
                    tryReserve(watchBytes).orElseThrow(() -> tooManyConnections(CountedLimit.CONNECTION_BYTES));
            Optional<Shortage> shortage = tryClaim(claimant, watchBytes);
            if (shortage.isPresent()) {
                memory.run();
                throw LimitProblems.of(ProblemType.NODE_FULL, shortage.get());
            }
            Runnable claim = releaseClaim(claimant, watchBytes);
            return () -> {
                claim.run();
                memory.run();
            };
        }

        HeapShare share() {
            return HeapShare.this;
        }

        /** The client of this part's request. */
        public ClientProgress client() {
            return client;
        }

        @Override
        public void close() {
            closed.set(true);
            releaseAll();
        }

        private void releaseAll() {
            if (hasHeld) {
                holders.remove(this);
                held.addAndGet(-bytes.getAndSet(0));
            }
        }
    }

    /** A part that is never evicted. */
    public Part part() {
        return part(ClientProgress.NEVER_STALLS);
    }

    public Part part(ClientProgress client) {
        return new Part(client);
    }

    /** How many bytes are reserved through {@link #tryReserve}. */
    public long connectionBytes() {
        return connectionBytes.get();
    }

    /** How many bytes {@link #tryReserve} grants in total. */
    public long connectionBytesMax() {
        return LongMath.saturatedAdd(connectionBudget, Math.max(0, bytesMax - NOT_LENT_BYTES));
    }

    /**
     * Reserves the memory that a connection, call or watch takes while it is open.
     *
     * @return an idempotent action that releases the memory, or empty if there is no room
     */
    public Optional<Runnable> tryReserve(long bytes) {
        long total = connectionBytes.addAndGet(bytes);
        boolean fits =
                total <= connectionBudget || (total <= connectionBytesMax() && (isFree(0) || evictStalled(0, null)));
        if (!fits) {
            connectionBytes.addAndGet(-bytes);
            return Optional.empty();
        }
        var unreleased = new AtomicLong(bytes);
        return Optional.of(() -> connectionBytes.addAndGet(-unreleased.getAndSet(0)));
    }

    /** Counts bytes that {@link #tryReserve} has granted toward a user's share, unless they are reserved for other users. */
    public Optional<Shortage> tryClaim(Claimant claimant, long bytes) {
        Optional<Shortage> shortage = claimant.user().isEmpty() || claimant.isAdministrator()
                ? Optional.empty()
                : Reserve.within(CountedLimit.CONNECTION_BYTES, connectionBytesMax())
                        .check(claimant, connectionHolders.of(claimant.user()), connectionBytes() - bytes, bytes);
        if (shortage.isEmpty()) {
            connectionHolders.add(claimant.user(), bytes);
        }
        return shortage;
    }

    /** Returns an idempotent action that undoes a successful {@link #tryClaim}. */
    public Runnable releaseClaim(Claimant claimant, long bytes) {
        return connectionHolders.release(claimant.user(), bytes);
    }

    public List<Holding> largestConnectionHolders() {
        return connectionHolders.largestUsers();
    }

    /** How many bytes all parts hold. */
    public long bodyBytes() {
        return held.get();
    }

    public List<Holding> largestBodyHolders() {
        var account = new HolderAccount();
        holders.forEach(part -> account.add(part.claimant.user(), part.bytes.get()));
        return account.largestUsers();
    }

    /** How many bytes the parts may hold together, after what connections have borrowed. */
    public long limit() {
        long lent = Math.max(0, connectionBytes.get() - connectionBudget);
        return bytesMax - lent;
    }

    /** How much must be free before something that can wait takes these bytes, so that it leaves room for requests that cannot. */
    long withHeadroom(long bytes) {
        long limit = limit();
        return bytes > limit / 2 ? bytes : bytes + limit / (bytes <= SMALL_BYTES ? 8 : 4);
    }

    boolean isFree(long bytes) {
        return held.get() + bytes <= limit();
    }

    /** Aborts no more requests than necessary, and returns whether the bytes are free afterwards. */
    private boolean evictStalled(long wanted, @Nullable Part requester) {
        for (Part holder : holders) {
            if (holder != requester
                    && holder.bytes.get() > 0
                    && holder.client.stalledFor().compareTo(STALLED_AFTER) >= 0) {
                holder.close();
                holder.client.disconnect();
                if (isFree(wanted)) {
                    return true;
                }
            }
        }
        return isFree(wanted);
    }

    public static Problem full() {
        return Problem.of(ProblemType.QUEUE_FULL, "The node is handling too many large requests. Try again later.");
    }

    /** @param limit the limit that has no room left for anybody */
    public static Problem tooManyConnections(CountedLimit limit) {
        Problem problem = Problem.of(
                ProblemType.NODE_FULL,
                "This node has reached its limit of connections and watches, which depends on its memory and on its limit"
                        + " of open files. Use another node, or run parley doctor to see which limit to raise.");
        return LimitProblems.naming(problem, limit, false);
    }
}
