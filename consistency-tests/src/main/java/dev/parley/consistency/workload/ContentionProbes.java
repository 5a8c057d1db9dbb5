package dev.parley.consistency.workload;

import static dev.parley.consistency.workload.ProbeRequest.post;
import static dev.parley.consistency.workload.ProbeRequest.put;
import static dev.parley.consistency.workload.ProbeSession.column;
import static dev.parley.consistency.workload.ProbeSession.revision;

import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.client.LiveStream;
import dev.parley.consistency.client.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Probes in which an item has company: a watch has neighbours, a holder has fellow holders, and a waiting request has its own retry. A
 * node that confuses the one with the other passes every probe that uses an item alone.
 */
@NullMarked
final class ContentionProbes {
    static final List<PromiseProbe> ALL = List.of(
            PromiseProbe.narrowAndLasting("neighbouring-watches", ContentionProbes::neighbouringWatches),
            PromiseProbe.always("fellow-holders", ContentionProbes::fellowHolders),
            PromiseProbe.always("retried-wait", ContentionProbes::retriedWait));

    private static final int WATCHES = 3;
    private static final int WRITERS = 6;
    private static final int WRITES_EACH = 9;
    private static final int HOLDERS = 3;

    /** A node looks for broken connections twice a second. A request that gets its grant before then is never withdrawn. */
    private static final Duration NOTICED_WITHIN = Duration.ofMillis(700);

    /** A node withdraws a waiting request up to two seconds after it has noticed the broken connection. */
    private static final Duration WITHDRAWN_WITHIN = NOTICED_WITHIN.plusSeconds(2);

    private record Change(int watch, long revision) {}

    private ContentionProbes() {}

    /** Concurrent writers alternate between the prefixes of several watches, so each watch must skip revisions all the time. */
    private static void neighbouringWatches(ProbeSession probe) {
        long first = revision(probe.write(put(probe.key("first"), "0")));
        List<LiveStream> watches = IntStream.range(0, WATCHES)
                .mapToObj(watch -> probe.stream("/v1/watch?prefix=" + probe.name() + "/" + watch + "/&from=" + first))
                .toList();
        List<Future<List<Change>>> writers = IntStream.range(0, WRITERS)
                .mapToObj(writer -> probe.inBackground(() -> IntStream.range(writer, writer + WRITES_EACH)
                        .mapToObj(turn -> change(probe, turn % WATCHES))
                        .toList()))
                .toList();
        List<Change> changes = new ArrayList<>();
        writers.forEach(writer -> changes.addAll(probe.result(writer)));
        for (int watch = 0; watch < WATCHES; watch++) {
            Change last = change(probe, watch);
            changes.add(last);
            List<String> expected = changes.stream()
                    .filter(change -> change.watch() == last.watch())
                    .map(Change::revision)
                    .sorted()
                    .map(String::valueOf)
                    .toList();
            List<String> delivered = WatchProbes.through(probe, watches.get(watch), last.revision()).stream()
                    .flatMap(message -> column(message.get("events"), "mod_revision").stream())
                    .toList();
            probe.expect(Rule.WRONG_WATCH, "The revisions in a watch beside other writes", expected, delivered);
        }
    }

    private static Change change(ProbeSession probe, int watch) {
        return new Change(watch, revision(probe.write(put(probe.key(watch + "/a"), "0"))));
    }

    /** The holders leave in a random order. A token passes as a fence while its own holder remains, whoever else holds. */
    private static void fellowHolders(ProbeSession probe) {
        for (Contest contest : List.of(Contest.LOCK, Contest.SEMAPHORE)) {
            String terms = contest == Contest.LOCK ? "'mode':'shared'" : "'limit':" + HOLDERS;
            String lease = probe.lease();
            List<Long> tokens = new ArrayList<>();
            for (int holder = 0; holder < HOLDERS; holder++) {
                String claim = "{'owner':'h" + holder + "','lease':'" + lease + "'," + terms + "}";
                tokens.add(probe.write(post(contest.path(probe.name()), claim))
                        .member("token")
                        .asLong(0));
            }
            probe.expectRefusal(Rule.OVERTAKEN, fenced(probe, contest, tokens.getLast() + 1));
            while (!tokens.isEmpty()) {
                long former = tokens.remove(probe.random().nextInt(tokens.size()));
                probe.expect(
                        Rule.OVERLAPPING_HOLDS,
                        "Whether the fence of the remaining holder " + former + " passed",
                        true,
                        probe.isApplied(fenced(probe, contest, former).sendTo(probe.other())));
                probe.write(contest.release(probe.name(), former));
                probe.expectRefusal(Rule.OVERTAKEN, fenced(probe, contest, former));
            }
        }
    }

    private static ProbeRequest fenced(ProbeSession probe, Contest contest, long token) {
        return put(probe.key("a"), "1").with("Parley-Fence", contest.fence(probe.name(), token));
    }

    /** A waiter's connection breaks, and its retry at another node gets the grant. The end of the original must not release that grant. */
    private static void retriedWait(ProbeSession probe) {
        Contest contest = Contest.any(probe);
        String path = contest.path(probe.name());
        long token = contest.acquire(probe, probe.name(), probe.lease());
        ProbeRequest wait = contest.exclusive(probe.name(), "waiter", "'lease':'" + probe.lease() + "','wait':'20s'");
        Future<Reply> original = probe.begin(probe.own(), wait.with("Prefer", "respond-async, wait=5"));
        probe.await(path, state -> contest.waiters(state).contains("waiter"));
        probe.require(original.cancel(true), "the original request did not wait");
        Deadline withdrawal = Deadline.in(WITHDRAWN_WITHIN);
        Deadline.in(NOTICED_WITHIN).await(Duration.ZERO);
        Future<Reply> retry = probe.begin(probe.other(), wait);
        // The retry usually takes over the place before the release, and sometimes after it.
        Deadline.in(Duration.ofMillis(probe.random().nextInt(200))).await(Duration.ZERO);
        probe.write(contest.release(probe.name(), token));
        probe.expectEventually(
                Rule.STUCK_WAITER, "After the release, a retry went on waiting", () -> Optional.of(retry.isDone()));
        probe.require(
                probe.result(retry).status() == 200 || probe.result(retry).status() == 201, "the retry got no grant");
        withdrawal.await(Duration.ZERO);
        probe.expect(
                Rule.OVERLAPPING_HOLDS,
                "The holders after the original request has been withdrawn",
                List.of("waiter"),
                LockProbes.holders(probe, contest));
    }
}
