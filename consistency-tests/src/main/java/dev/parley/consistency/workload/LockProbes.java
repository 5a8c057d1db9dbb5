package dev.parley.consistency.workload;

import static dev.parley.consistency.workload.ProbeRequest.delete;
import static dev.parley.consistency.workload.ProbeRequest.post;
import static dev.parley.consistency.workload.ProbeRequest.put;

import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.LiveStream;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Probes of leases, and of the queues of locks, semaphores and elections. */
final class LockProbes {
    static final List<PromiseProbe> ALL = List.of(
            PromiseProbe.always("lease-keys", LockProbes::leaseKeys),
            PromiseProbe.always("key-ttl", LockProbes::keyTtl),
            PromiseProbe.always("queue", LockProbes::queue),
            PromiseProbe.always("mixed-queue", LockProbes::mixedQueue),
            PromiseProbe.always("departed-waiters", LockProbes::departedWaiters),
            PromiseProbe.always("late-grant", LockProbes::lateGrant),
            PromiseProbe.always("repeated-acquisition", LockProbes::repeatedAcquisition),
            PromiseProbe.always("election-stream", LockProbes::electionStream));

    private static final Duration TTL = Duration.ofSeconds(1);
    private static final String WAIT = "'wait':'" + ProbeSession.LONG_WAIT.toSeconds() + "s'";

    private record Waiter(Contest contest, String owner, Future<Reply> reply) {
        boolean isDone() {
            return reply.isDone();
        }
    }

    private LockProbes() {}

    /** A key belongs to the lease that its last put named, or to none. */
    private static void leaseKeys(ProbeSession probe) {
        String revoked = probe.lease();
        for (String suffix : List.of("attached", "detached", "moved", "recreated")) {
            probe.write(put(probe.key(suffix) + "?lease=" + revoked, "1"));
        }
        probe.write(put(probe.key("detached"), "2"));
        probe.write(put(probe.key("moved") + "?lease=" + probe.lease(), "2"));
        probe.write(delete(probe.key("recreated")));
        probe.write(put(probe.key("recreated"), "2"));
        Contest contest = Contest.any(probe);
        contest.acquire(probe, probe.name(), revoked);
        probe.write(delete("/v1/leases/" + revoked));
        for (String suffix : List.of("detached", "moved", "recreated")) {
            probe.expect(
                    Rule.FOREIGN_LEASE,
                    "The " + suffix + " key after the revocation",
                    "2",
                    probe.value(probe.key(suffix)));
        }
        probe.expect(Rule.OUTLIVED, "The key of a revoked lease", "missing", probe.value(probe.key("attached")));
        probe.expect(Rule.OUTLIVED, "The holders under a revoked lease", List.of(), holders(probe, contest));
        probe.expectRefusal(Rule.OUTLIVED, post("/v1/leases/" + revoked + ":keepalive", ""));
        probe.expectRefusal(Rule.OUTLIVED, put(probe.key("attached") + "?lease=" + revoked, "3"));
    }

    static List<String> holders(ProbeSession probe, Contest contest) {
        return contest.holders(EventStream.parse(probe.value(contest.path(probe.name()))));
    }

    private static void keyTtl(ProbeSession probe) {
        long sent = System.nanoTime();
        probe.write(put(probe.key("a") + "?ttl=" + TTL.toSeconds() + "s", "1"));
        probe.expectEventually(
                Rule.ENDLESS,
                "After its TTL had run out, a healthy cluster kept the key",
                probe.shows(
                        KeyProbes.range(probe),
                        listing -> listing.get("items").items().isEmpty()));
        expectWholeTtl(probe, "a key", sent);
    }

    private static void expectWholeTtl(ProbeSession probe, String item, long sentNanos) {
        long lasted = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sentNanos);
        probe.expect(Rule.EARLY, "The life of " + item + " in ms", Math.max(TTL.toMillis(), lasted), lasted);
    }

    /** Sends a request that must wait, and returns once the queue has it. */
    private static Waiter enqueue(ProbeSession probe, Contest contest, String owner, String leaseTerms) {
        Future<Reply> reply =
                probe.begin(probe.other(), contest.exclusive(probe.name(), owner, leaseTerms + "," + WAIT));
        probe.await(
                contest.path(probe.name()),
                state -> reply.isDone() || contest.waiters(state).contains(owner));
        if (reply.isDone()) {
            boolean isGranted = probe.isApplied(probe.result(reply));
            probe.expect(Rule.QUEUE_ORDER, "Whether the " + owner + " client passed the queue", false, isGranted);
            throw new InconclusiveProbe("the " + owner + " client did not wait");
        }
        return new Waiter(contest, owner, reply);
    }

    private static String under(String lease) {
        return "'lease':'" + lease + "'";
    }

    /** Waits for a grant, and returns its token. */
    private static long granted(ProbeSession probe, Waiter waiter, List<Waiter> behind) {
        probe.expectEventually(
                Rule.STUCK_WAITER,
                "After the release, the next client went on waiting",
                () -> Optional.of(waiter.isDone() || behind.stream().anyMatch(Waiter::isDone)));
        Contest contest = waiter.contest();
        Json state = EventStream.parse(probe.value(contest.path(probe.name())));
        probe.expect(
                Rule.QUEUE_ORDER,
                "Whether the " + waiter.owner() + " client still waits while a later one holds",
                false,
                contest.waiters(state).contains(waiter.owner())
                        && !contest.holders(state).isEmpty());
        probe.require(waiter.isDone() && probe.result(waiter.reply()).success(), "the first waiter got no grant");
        return probe.result(waiter.reply()).member("token").asLong(0);
    }

    private static void queue(ProbeSession probe) {
        Contest contest = Contest.any(probe);
        String lease = probe.lease();
        long former = contest.acquire(probe, probe.name(), lease);
        List<Waiter> waiters = new ArrayList<>();
        for (String owner : List.of("first", "second", "third")) {
            waiters.add(enqueue(probe, contest, owner, under(probe.lease())));
        }
        probe.require(waiters.stream().noneMatch(Waiter::isDone), "a waiter has lost its place");
        probe.write(
                probe.random().nextBoolean() ? contest.release(probe.name(), former) : delete("/v1/leases/" + lease));
        long token = granted(probe, waiters.removeFirst(), waiters);
        // A repeated release names a former holder, whatever its response says.
        contest.release(probe.name(), former).sendTo(probe.own());
        probe.expect(
                Rule.OVERLAPPING_HOLDS,
                "The holders after a repeated release",
                List.of("first"),
                holders(probe, contest));
        while (!waiters.isEmpty()) {
            probe.write(contest.release(probe.name(), token));
            token = granted(probe, waiters.removeFirst(), waiters);
        }
    }

    /** A small request would fit beside the holder, but must not pass the large request that waits. */
    private static void mixedQueue(ProbeSession probe) {
        Contest contest = probe.random().nextBoolean() ? Contest.LOCK : Contest.SEMAPHORE;
        String small = contest == Contest.LOCK ? "'mode':'shared'" : "'limit':2";
        String path = contest.path(probe.name());
        probe.write(post(path, "{'owner':'holder','lease':'" + probe.lease() + "'," + small + "}"));
        Waiter large = enqueue(probe, contest, "large", under(probe.lease()));
        String late = "{'owner':'late','lease':'" + probe.lease() + "'," + small + "}";
        boolean isGranted = probe.isApplied(post(path, late).sendTo(probe.own()));
        // A waiter whose connection broke has left the queue, and cannot have returned.
        probe.await(path, state -> !large.isDone() && contest.waiters(state).contains("large"));
        probe.expect(Rule.QUEUE_ORDER, "Whether a later request passed a waiter at " + path, false, isGranted);
    }

    private static void departedWaiters(ProbeSession probe) {
        Contest contest = Contest.any(probe);
        String path = contest.path(probe.name());
        long token = contest.acquire(probe, probe.name(), probe.lease());
        // A node that dies keeps its waiters queued. This stream then ends too, and with it the wait below.
        probe.stream("/v1/watch?prefix=" + probe.name() + "/");
        String revoked = probe.lease();
        enqueue(probe, contest, "revoked", under(revoked));
        Waiter gone = enqueue(probe, contest, "gone", under(probe.lease()));
        probe.write(delete("/v1/leases/" + revoked));
        probe.expect(
                Rule.DEPARTED_WAITER,
                "Whether a client waits under a revoked lease",
                false,
                contest.waiters(probe.read(path).json()).contains("revoked"));
        probe.require(gone.reply().cancel(true), "the waiter's connection broke");
        probe.expectEventually(
                Rule.DEPARTED_WAITER,
                "After the client had disconnected, the queue kept its place",
                probe.shows(path, state -> contest.waiters(state).isEmpty()));
        probe.write(contest.release(probe.name(), token));
        probe.expect(Rule.DEPARTED_WAITER, "The holders after the release", List.of(), holders(probe, contest));
    }

    /** The waiter waits for most of its TTL, which must begin only at the grant. */
    private static void lateGrant(ProbeSession probe) {
        Contest contest = Contest.any(probe);
        long token = contest.acquire(probe, probe.name(), probe.lease());
        Waiter waiter = enqueue(probe, contest, "late", "'ttl':'" + TTL.toSeconds() + "s'");
        LockSupport.parkNanos(TTL.toNanos() * 4 / 5);
        long released = System.nanoTime();
        probe.write(contest.release(probe.name(), token));
        granted(probe, waiter, List.of());
        probe.expectEventually(
                Rule.ENDLESS,
                "After its lease had run out, a healthy cluster kept the holder",
                probe.shows(contest.path(probe.name()), state -> contest.holders(state)
                        .isEmpty()));
        expectWholeTtl(probe, "a grant after a wait", released);
    }

    private static void repeatedAcquisition(ProbeSession probe) {
        Contest contest = Contest.any(probe);
        ProbeRequest byLease = contest.exclusive(probe.name(), "holder", "'lease':'" + probe.lease() + "'");
        ProbeRequest byKey = contest.exclusive(probe.name() + "-keyed", "holder", "'ttl':'10m'")
                .with("Idempotency-Key", probe.name());
        for (ProbeRequest request : List.of(byLease, byKey)) {
            Reply first = probe.write(request);
            probe.removeAtEnd("/v1/leases/" + first.member("lease").asText());
            Reply retry = request.sendTo(probe.other());
            probe.expect(
                    Rule.REPEATED_WRITE,
                    "The token of the retry of " + request,
                    first.member("token").text(),
                    probe.isApplied(retry) ? retry.member("token").text() : retry.describe());
        }
    }

    private static void electionStream(ProbeSession probe) {
        Contest election = Contest.ELECTION;
        String path = election.path(probe.name());
        long former = election.acquire(probe, probe.name(), probe.lease());
        LiveStream stream = probe.stream(path + "/watch");
        List<String> states = new ArrayList<>(List.of(former + " first"));
        awaitState(probe, stream, states);
        probe.write(put(path + "/holders/" + former + "/value", "second"));
        states.add(former + " second");
        awaitState(probe, stream, states);
        Waiter successor = enqueue(probe, election, "successor", under(probe.lease()));
        probe.write(election.release(probe.name(), former));
        long token = granted(probe, successor, List.of());
        states.add(token + " first");
        probe.expectRefusal(Rule.OVERTAKEN, put(path + "/holders/" + former + "/value", "third"));
        awaitState(probe, stream, states);
        probe.write(election.release(probe.name(), token));
        states.add("null null");
        awaitState(probe, stream, states);
    }

    /** The script waits for each state, so the stream may skip none. */
    private static void awaitState(ProbeSession probe, LiveStream stream, List<String> expected) {
        probe.expectEventually(
                Rule.WRONG_ELECTION_STREAM,
                "The stream did not show the leader and value " + expected.getLast(),
                () -> Optional.of(states(stream).size() >= expected.size()));
        probe.expect(Rule.WRONG_ELECTION_STREAM, "The leaders and values in the stream", expected, states(stream));
    }

    private static List<String> states(LiveStream stream) {
        List<String> states = new ArrayList<>();
        for (EventStream.Message message : stream.messages()) {
            Json leader = message.data().get("leader");
            String state =
                    leader.get("token").text() + " " + leader.get("value").plainText();
            if (message.name().isEmpty()
                    && (states.isEmpty() || !states.getLast().equals(state))) {
                states.add(state);
            }
        }
        return states;
    }
}
