package dev.parley.http.api.resource;

import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Lets long polls for the same ranges share one wait at the replica. All instances of an application poll the same layers, and thousands of
 * separate waits would keep the replica's thread busy with renewing them. Thread-safe.
 *
 * <p>The first poll starts a group, whose own thread waits for the change and then wakes the members. A later poll joins the group if it has
 * read a revision at or after the one from which the group waits, because only then does the group notice every change that the poll has not
 * seen. Otherwise it starts a new group, which later polls join.
 *
 * <p>The group's thread also checks whether members should give up. A member that woke up to check for itself would have its stack copied
 * to the heap again each time.
 */
final class SharedWaits {
    /** A check costs a system call, so a large group checks its members in turns. */
    private static final int CHECKS_AT_ONCE_MAX = 1_000;

    /** @param includesRollouts whether the steps of a roll-out count as changes, as they do for clients with a name */
    record Subject(Keyspace keyspace, List<KeyRange> ranges, boolean includesRollouts) {}

    /** Waits at the replica. */
    @FunctionalInterface
    interface Observer {
        /** Returns when there may be a change, when the node stops, or when {@code goesOn}, which it asks periodically, is false. */
        void await(BooleanSupplier goesOn);
    }

    private final Map<Subject, Group> groups = new HashMap<>();

    /**
     * Makes the current thread a member of a group until it closes the result.
     *
     * @param seen the revision that the poll has read
     * @param givesUp is asked periodically on another thread, and never after the member is closed
     */
    synchronized Member join(Subject subject, long seen, Observer observer, BooleanSupplier givesUp) {
        Group group = groups.get(subject);
        if (group == null || group.since > seen) {
            Group started = new Group(subject, seen);
            Thread.ofVirtual().name("parley-long-polls").start(() -> started.observe(observer));
            groups.put(subject, started);
            group = started;
        }
        var member = new Member(group, givesUp);
        group.members.add(member);
        return member;
    }

    final class Member implements AutoCloseable {
        private final Thread thread = Thread.currentThread();
        private final Group group;
        private final BooleanSupplier givesUp;
        private volatile boolean hasGivenUp;
        private boolean isClosed;

        private Member(Group group, BooleanSupplier givesUp) {
            this.group = group;
            this.givesUp = givesUp;
        }

        /** Blocks for at most the timeout, and may return early. @return whether the group has ended, so that the poll has to read again */
        boolean await(long timeoutNanos) {
            if (!group.hasEnded && !hasGivenUp) {
                LockSupport.parkNanos(this, timeoutNanos);
            }
            return group.hasEnded;
        }

        boolean hasGivenUp() {
            return hasGivenUp;
        }

        private synchronized void check() {
            if (!isClosed && givesUp.getAsBoolean()) {
                hasGivenUp = true;
                LockSupport.unpark(thread);
            }
        }

        @Override
        public void close() {
            synchronized (this) {
                isClosed = true;
            }
            synchronized (SharedWaits.this) {
                group.members.remove(this);
            }
        }
    }

    private final class Group {
        private final Subject subject;
        private final long since;
        private final SequencedSet<Member> members = new LinkedHashSet<>();
        private volatile boolean hasEnded;

        Group(Subject subject, long since) {
            this.subject = subject;
            this.since = since;
        }

        /** @return whether the group has members */
        private boolean checkMembers() {
            List<Member> due;
            synchronized (SharedWaits.this) {
                due = members.stream().limit(CHECKS_AT_ONCE_MAX).toList();
                due.forEach(members::addLast);
            }
            due.forEach(Member::check);
            return !due.isEmpty();
        }

        void observe(Observer observer) {
            try {
                observer.await(this::checkMembers);
            } finally {
                List<Member> waiting;
                synchronized (SharedWaits.this) {
                    groups.remove(subject, this);
                    hasEnded = true;
                    waiting = List.copyOf(members);
                }
                waiting.forEach(member -> LockSupport.unpark(member.thread));
            }
        }
    }
}
