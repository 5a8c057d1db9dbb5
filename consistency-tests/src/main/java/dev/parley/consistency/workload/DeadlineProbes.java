package dev.parley.consistency.workload;

import static dev.parley.consistency.workload.ProbeRequest.get;
import static dev.parley.consistency.workload.ProbeRequest.post;
import static dev.parley.consistency.workload.ProbeRequest.put;
import static dev.parley.consistency.workload.ProbeSession.column;
import static dev.parley.consistency.workload.ProbeSession.revision;

import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Probes that aim requests at the end of a TTL, a timeout or a stage. Either side may win such a race, so a probe expects only that the
 * state afterwards agrees with the responses.
 */
@NullMarked
final class DeadlineProbes {
    static final List<PromiseProbe> ALL = List.of(
            PromiseProbe.narrowAndLasting("stage-end", DeadlineProbes::stageEnd),
            PromiseProbe.narrow("lease-end", DeadlineProbes::leaseEnd),
            PromiseProbe.narrow("member-end", DeadlineProbes::memberEnd),
            PromiseProbe.narrow("wait-timeout", DeadlineProbes::waitTimeout),
            PromiseProbe.narrow("poll-timeout", DeadlineProbes::pollTimeout),
            PromiseProbe.narrow("write-timeout", DeadlineProbes::writeTimeout));

    /** The shortest TTL, and the shortest stage. */
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** A renewed member outlasts its probe, and then leaves by itself. */
    private static final Duration RENEWED_TTL = Duration.ofSeconds(5);

    private static final Duration WAIT = Duration.ofMillis(50);

    /** An expiry that has ignored a request needs a moment to take effect. */
    private static final Duration OBSERVED = Duration.ofMillis(100);

    /** How many requests a probe aims at one expiry. */
    private static final int SHOTS = 8;

    /** How many waits a probe lets time out, one after the other. */
    private static final int WAITS = 3;

    private DeadlineProbes() {}

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    private static List<String> keys(ProbeSession probe) {
        return column(probe.read(KeyProbes.range(probe)).member("items"), "key");
    }

    /** While a lease expires, keys leave it, other keys join it, and it acquires a lock. */
    private static void leaseEnd(ProbeSession probe) {
        String lease =
                probe.write(post("/v1/leases", "{'ttl':'1s'}")).member("id").asText();
        Deadline expiry = Deadline.in(SECOND);
        String puts = IntStream.range(0, SHOTS)
                .mapToObj(shot ->
                        "{'put':{'key':'%s/left-%d','value':'1','lease':'%s'}}".formatted(probe.name(), shot, lease))
                .collect(Collectors.joining(","));
        probe.write(post("/v1/txn", "{'success':[" + puts + "]}"));
        List<Future<Reply>> leaving = new ArrayList<>();
        List<Future<Reply>> joining = new ArrayList<>();
        List<Duration> offsets = Deadline.offsetsAroundExpiry(SHOTS, probe.random());
        for (int shot = 0; shot < SHOTS; shot++) {
            Duration offset = offsets.get(shot);
            leaving.add(probe.aim(probe.own(), put(probe.key("left-" + shot), "2"), expiry, offset));
            joining.add(
                    probe.aim(probe.own(), put(probe.key("joined-" + shot) + "?lease=" + lease, "2"), expiry, offset));
        }
        Contest contest = Contest.any(probe);
        ProbeRequest acquisition = contest.exclusive(probe.name(), "late", "'lease':'" + lease + "'");
        probe.result(probe.aim(
                probe.own(), acquisition, expiry, offsets.get(probe.random().nextInt(SHOTS))));
        joining.forEach(probe::result);
        leaving.forEach(probe::result);
        probe.expectEventually(
                Rule.ENDLESS, "After its TTL had run out, a healthy cluster kept the lease", () -> Optional.of(
                                probe.other().send("GET", "/v1/leases/" + lease))
                        .filter(reply -> reply.success() || reply.status() == 404)
                        .map(reply -> !reply.success()));
        List<String> keys = keys(probe);
        for (int shot = 0; shot < SHOTS; shot++) {
            if (probe.result(leaving.get(shot)).success()) {
                String key = probe.name() + "/left-" + shot;
                probe.expect(
                        Rule.FOREIGN_LEASE, "Whether " + key + " outlasted its former lease", true, keys.contains(key));
            }
        }
        probe.expect(
                Rule.ENDLESS,
                "The keys of an expired lease",
                List.of(),
                keys.stream().filter(key -> key.contains("/joined-")).toList());
        probe.expect(
                Rule.ENDLESS, "The holders under an expired lease", List.of(), contest.holders(state(probe, contest)));
    }

    private static Json state(ProbeSession probe, Contest contest) {
        return EventStream.parse(probe.value(contest.path(probe.name())));
    }

    /** A member that renews too late joins again, so the member must stay in either case. */
    private static void memberEnd(ProbeSession probe) {
        String group = "/v1/groups/" + probe.name();
        long begun = System.nanoTime();
        List<Future<Reply>> renewals = new ArrayList<>();
        List<Duration> offsets = Deadline.offsetsAroundExpiry(SHOTS, probe.random());
        for (int shot = 0; shot < SHOTS; shot++) {
            String member = group + "/members/" + shot + "?ttl=";
            probe.write(put(member + "1s", "0"));
            ProbeRequest renewal = put(member + RENEWED_TTL.toSeconds() + "s", "0");
            renewals.add(probe.aim(probe.own(), renewal, Deadline.in(SECOND), offsets.get(shot)));
        }
        probe.require(renewals.stream().map(probe::result).allMatch(Reply::success), "a renewal failed");
        LockSupport.parkNanos(OBSERVED.toNanos());
        List<String> listed = column(probe.write(get(group)).member("members"), "member");
        probe.require(since(begun).compareTo(RENEWED_TTL) < 0, "the renewals may have run out");
        // A node that restarts forgets its members.
        probe.requireRunningSince(probe.own(), begun);
        for (int shot = 0; shot < SHOTS; shot++) {
            probe.expect(
                    Rule.EARLY_LEFT,
                    "Whether the node listed member " + shot + " after its late renewal",
                    true,
                    listed.contains(Integer.toString(shot)));
        }
    }

    /** The holder releases as the waiter gives up. The wait starts, and each side acts, after about the time that a write takes. */
    private static void waitTimeout(ProbeSession probe) {
        Contest contest = Contest.any(probe);
        String holder = probe.lease();
        ProbeRequest request = contest.exclusive(
                probe.name(), "waiter", "'lease':'" + probe.lease() + "','wait':'" + WAIT.toMillis() + "ms'");
        for (int round = 0; round < WAITS; round++) {
            long begun = System.nanoTime();
            long token = contest.acquire(probe, probe.name(), holder);
            Duration offset = anyOffset(probe, Duration.ZERO, since(begun).multipliedBy(2));
            long sent = System.nanoTime();
            Future<Reply> release =
                    probe.aim(probe.own(), contest.release(probe.name(), token), Deadline.in(WAIT), offset);
            Reply reply = request.sendTo(probe.other());
            long waited = since(sent).toMillis();
            probe.require(probe.result(release).success(), "the release failed");
            probe.require(reply.success() || reply.status() == 409, "the wait ended with " + reply.describe());
            Json state = state(probe, contest);
            probe.expect(
                    Rule.TIMED_OUT_WAITER,
                    "The holders and the waiters after a wait that ended with " + reply.describe(),
                    List.of(reply.success() ? List.of("waiter") : List.of(), List.of()),
                    List.of(contest.holders(state), contest.waiters(state)));
            if (reply.success()) {
                probe.write(contest.release(probe.name(), reply.member("token").asLong(0)));
            } else {
                probe.expect(
                        Rule.TIMED_OUT_WAITER,
                        "The length of a refused wait in ms",
                        Math.max(WAIT.toMillis(), waited),
                        waited);
            }
        }
    }

    private static Duration anyOffset(ProbeSession probe, Duration from, Duration to) {
        return Deadline.offsets(1, from, to, probe.random()).getFirst();
    }

    /** A change arrives as a long poll ends. The poll must either deliver the change or leave it to the next poll. */
    private static void pollTimeout(ProbeSession probe) {
        ProbeRequest change = put(probe.key("a"), "1");
        long begun = System.nanoTime();
        long last = revision(probe.write(change));
        Duration latency = since(begun);
        for (int round = 0; round < WAITS; round++) {
            Duration offset = anyOffset(probe, latency.multipliedBy(-2), latency.dividedBy(2));
            Future<Reply> writing = probe.aim(probe.own(), change, Deadline.in(WAIT), offset);
            Reply poll = probe.read(
                    "/v1/watch?prefix=" + probe.name() + "/&wait=" + WAIT.toMillis() + "ms&from=" + (last + 1));
            probe.require(probe.result(writing).success(), "the change failed");
            last = revision(probe.result(writing));
            boolean hasPassedChange = poll.member("next").asLong(0) > last;
            probe.expect(
                    Rule.WRONG_WATCH,
                    "The events of a poll that ended before revision "
                            + poll.member("next").text(),
                    hasPassedChange ? List.of(last) : List.of(),
                    column(poll.member("events"), "mod_revision"));
        }
    }

    /** The timeouts are about as long as a write takes. A write with an unknown outcome may do either. */
    private static void writeTimeout(ProbeSession probe) {
        ProbeRequest plain = put(probe.key("plain"), "1");
        long begun = System.nanoTime();
        probe.write(plain);
        List<Duration> timeouts =
                Deadline.offsets(SHOTS, Duration.ZERO, since(begun).multipliedBy(2), probe.random());
        List<Future<Reply>> writes = new ArrayList<>();
        for (int shot = 0; shot < SHOTS; shot++) {
            ProbeRequest write = put(
                    probe.key(Integer.toString(shot)) + "?timeout="
                            + (1 + timeouts.get(shot).toMillis()) + "ms",
                    "1");
            writes.add(probe.inBackground(() -> write.sendTo(probe.own())));
        }
        List<Reply> replies = writes.stream().map(probe::result).toList();
        // A refused write that is wrongly still in the node's queue comes before this one.
        probe.write(plain);
        List<String> keys = keys(probe);
        for (int shot = 0; shot < SHOTS; shot++) {
            Reply reply = replies.get(shot);
            String key = probe.name() + "/" + shot;
            if (reply.effect() != Reply.Effect.UNKNOWN) {
                probe.expect(
                        Rule.WRONG_OUTCOME,
                        "Whether " + key + " exists after the response " + reply.describe(),
                        reply.success(),
                        keys.contains(key));
            }
        }
    }

    /** A stage ends at the first tick after its time is over, and the leader ticks once a second. */
    private static void stageEnd(ProbeSession probe) {
        String path = probe.name() + "/prod/a";
        String plan = "{'changes':[{'path':'" + path + "','value':1}],'stages':[{'labels':'zone=a','for':'1s'}]}";
        String rollout = "/v1/config-rollouts/"
                + probe.write(post("/v1/config-rollouts?timeout=2s", plan))
                        .member("id")
                        .plainText();
        Duration offset = anyOffset(probe, WAIT.negated(), SECOND.plus(OBSERVED));
        Future<Reply> aborting = probe.aim(probe.own(), post(rollout + ":abort", "{}"), Deadline.in(SECOND), offset);
        // Without the canary's report, the roll-out pauses. The abort must be sent all the same.
        long tried = revision(get(probe.entry("a") + "?client=canary,zone=a").sendTo(probe.own()));
        post("/v1/config-acks", "{'client':'canary','path':'" + path + "','revision':" + tried + ",'status':'applied'}")
                .sendTo(probe.own());
        Reply abort = probe.result(aborting);
        boolean isAborted = probe.isApplied(abort);
        LockSupport.parkNanos(OBSERVED.toNanos());
        probe.expect(
                Rule.IGNORED_ABORT,
                "The state and the stable value after an abort that got " + abort.describe(),
                isAborted ? List.of("aborted", "missing") : List.of("finished", "1"),
                List.of(probe.read(rollout).member("state").asText(), probe.value(probe.entry("a"))));
    }
}
