package dev.parley.http.server;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Reserve;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Keeps clients from using up the process's file descriptors, without which the node cannot write its next table.
 *
 * <p>The sockets of all ports share what is left after a reserve and after everything else that is open: tables, ZooKeeper's connections,
 * outgoing calls and the pipes of programs. Those are measured, so no other code has to account for its descriptors. The last sockets are
 * not admitted as lasting connections, which leaves room for refusals, probes and other nodes. Thread-safe.
 */
final class DescriptorBudget {
    private static final int RESERVE_MIN = 64;
    private static final int RESERVE_MAX = 512;

    /** So many sockets can always be open beside the admitted ones, at the expense of the reserve. */
    private static final int OVERFLOW_MIN = 32;

    private final long limit;
    private final long reserve;
    private final LongSupplier open;
    private final List<IntSupplier> ports = new CopyOnWriteArrayList<>();
    private final AtomicInteger admitted = new AtomicInteger();
    private volatile long others;

    /** @param open counts all open descriptors of the process */
    DescriptorBudget(long limit, LongSupplier open) {
        this.limit = limit;
        this.reserve = Math.clamp(limit / 8, RESERVE_MIN, RESERVE_MAX);
        this.open = open;
    }

    static DescriptorBudget unlimited() {
        return new DescriptorBudget(CountedLimit.DESCRIPTORS.max(), () -> 0);
    }

    static DescriptorBudget ofThisProcess() {
        if (!(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system)
                || system.getMaxFileDescriptorCount() <= 0) {
            return unlimited();
        }
        long limit = Math.min(system.getMaxFileDescriptorCount(), CountedLimit.DESCRIPTORS.max());
        return new DescriptorBudget(limit, () -> {
            try {
                return system.getOpenFileDescriptorCount();
            } catch (InternalError exhausted) {
                return limit; // counting takes a descriptor too
            }
        });
    }

    /** @param sockets counts the open sockets of a port, whether or not they have sent a request */
    void addPort(IntSupplier sockets) {
        ports.add(sockets);
    }

    private int sockets() {
        return ports.stream().mapToInt(IntSupplier::getAsInt).sum();
    }

    /** Call it about once a second. It takes time for each descriptor, so it does nothing if connections cannot come near the limit. */
    void measure() {
        if (limit < 3L * CountedLimit.CONNECTIONS.max()) {
            int before = sockets();
            others = Math.max(0, open() - Math.max(before, sockets()));
        }
    }

    boolean hasRoomForSocket() {
        return sockets() < Math.max(limit - reserve - others, (long) admitted() + OVERFLOW_MIN);
    }

    int connectionsMax() {
        return (int) userReserve().maxFor(Claimant.ANONYMOUS, 0);
    }

    /** How the connections for which there are descriptors are divided among users. */
    Reserve.Within userReserve() {
        return Reserve.within(CountedLimit.CONNECTIONS, Math.max(0, limit - reserve - others - reserve / 2));
    }

    /** Lets an open socket stay until it is {@linkplain #release released}, if there is room. */
    boolean tryAdmit() {
        return tryAdmit(connectionsMax());
    }

    /** As {@link #tryAdmit()}, with the room above the maximum that is reserved for users who hold few connections. */
    boolean tryAdmitWithReserve() {
        return tryAdmit(userReserve().ceiling());
    }

    private boolean tryAdmit(long max) {
        return admitted.getAndUpdate(count -> count < max ? count + 1 : count) < max;
    }

    void release() {
        admitted.decrementAndGet();
    }

    int admitted() {
        return admitted.get();
    }

    long open() {
        return open.getAsLong();
    }

    long limit() {
        return limit;
    }
}
