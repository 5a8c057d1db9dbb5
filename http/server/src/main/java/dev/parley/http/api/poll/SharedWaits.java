package dev.parley.http.api.poll;

import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Lets long polls for the same ranges share one wait at the replica. All instances of an application poll the same layers, and thousands of
 * separate waits would keep the replica's thread busy after each change. Thread-safe.
 *
 * <p>The first poll starts a group, whose thread waits for the change and then resumes the members. A later poll joins the group if it has
 * read a revision at or after the one from which the group waits, because only then does the group notice every change that the poll has not
 * seen. Otherwise it starts a new group, which later polls join.
 *
 * <p>Members have no thread, and no timer until their deadline is near. The group's thread checks their deadlines and their connections.
 */
final class SharedWaits {
    /** Checking a connection costs a system call, so a large group checks its members in turns. */
    private static final int CHECKS_AT_ONCE_MAX = 1_000;

    /** Longer than the time between two checks of a group, so that every timer is set before it is due. */
    private static final Duration NEAR_DEADLINE = Duration.ofSeconds(2);

    /** @param includesRollouts whether the steps of a roll-out count as changes, as they do for clients with a name */
    record Subject(Keyspace keyspace, List<KeyRange> ranges, boolean includesRollouts) {}

    /** Waits at the replica. */
    @FunctionalInterface
    interface Observer {
        /** Returns when there may be a change, when the node stops, or when {@code goesOn}, which it asks periodically, is false. */
        void await(BooleanSupplier goesOn);
    }

    /** Why a poll no longer waits. */
    enum Reason {
        /** There may be a change, or the node is stopping. */
        GROUP_ENDED,
        TIMED_OUT,
        CLIENT_GONE
    }

    /** A long poll. Its methods are called on any thread, and must not block. */
    interface Poll {
        long nanosLeft();

        /** Is never called during or after {@link #resume}, when the connection may already serve the client's next request. */
        boolean isClientGone();

        /** Is called once for each {@link SharedWaits#join}. */
        void resume(Reason reason);
    }

    private final Map<Subject, Group> groups = new HashMap<>();

    /** @param seen the revision that the poll has read */
    void join(Subject subject, long seen, Observer observer, Poll poll) {
        Member member;
        synchronized (this) {
            Group group = groups.get(subject);
            if (group == null || group.since > seen) {
                Group started = new Group(subject, seen);
                Thread.ofVirtual().name("parley-long-polls").start(() -> started.observe(observer));
                groups.put(subject, started);
                group = started;
            }
            member = new Member(group, poll);
            group.members.add(member);
        }
        member.checkDeadline();
    }

    private final class Member {
        private final Group group;
        private final Poll poll;
        private boolean hasTimer;
        private boolean hasResumed;

        Member(Group group, Poll poll) {
            this.group = group;
            this.poll = poll;
        }

        void checkDeadline() {
            long left;
            synchronized (this) {
                if (hasTimer || hasResumed) {
                    return;
                }
                left = poll.nanosLeft();
                if (left > NEAR_DEADLINE.toNanos()) {
                    return;
                }
                hasTimer = true;
            }
            CompletableFuture.delayedExecutor(left, TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(() -> leave(Reason.TIMED_OUT));
        }

        void checkConnection() {
            if (isClientGone()) {
                leave(Reason.CLIENT_GONE);
            }
        }

        private synchronized boolean isClientGone() {
            return !hasResumed && poll.isClientGone();
        }

        private void leave(Reason reason) {
            synchronized (SharedWaits.this) {
                group.members.remove(this);
            }
            resume(reason);
        }

        void resume(Reason reason) {
            synchronized (this) {
                if (hasResumed) {
                    return;
                }
                hasResumed = true;
            }
            poll.resume(reason);
        }
    }

    private final class Group {
        private final Subject subject;
        private final long since;
        private final SequencedSet<Member> members = new LinkedHashSet<>();

        Group(Subject subject, long since) {
            this.subject = subject;
            this.since = since;
        }

        /** @return whether the group has members */
        private boolean checkMembers() {
            List<Member> all;
            List<Member> due;
            synchronized (SharedWaits.this) {
                all = List.copyOf(members);
                due = all.subList(0, Math.min(all.size(), CHECKS_AT_ONCE_MAX));
                due.forEach(members::addLast);
            }
            all.forEach(Member::checkDeadline);
            due.forEach(Member::checkConnection);
            return !all.isEmpty();
        }

        void observe(Observer observer) {
            try {
                observer.await(this::checkMembers);
            } finally {
                List<Member> waiting;
                synchronized (SharedWaits.this) {
                    groups.remove(subject, this);
                    waiting = List.copyOf(members);
                    members.clear(); // or one member's timer would keep all the others in memory
                }
                waiting.forEach(member -> member.resume(Reason.GROUP_ENDED));
            }
        }
    }
}
