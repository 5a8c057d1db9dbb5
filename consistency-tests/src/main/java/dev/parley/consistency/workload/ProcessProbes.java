package dev.parley.consistency.workload;

import static dev.parley.consistency.workload.ProbeRequest.delete;
import static dev.parley.consistency.workload.ProbeRequest.post;
import static dev.parley.consistency.workload.ProbeRequest.put;

import dev.parley.consistency.checker.Rule;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Probes of the registration of a singleton, and of the requests that steer it. */
final class ProcessProbes {
    static final List<PromiseProbe> ALL = List.of(
            PromiseProbe.always("removed-singleton", ProcessProbes::removed),
            PromiseProbe.always("stopped-singleton", ProcessProbes::stopped),
            PromiseProbe.narrow("registration-race", ProcessProbes::registrationRace));

    private ProcessProbes() {}

    private static String path(ProbeSession probe) {
        return "/v1/processes/" + probe.name();
    }

    private static String specification(ProbeSession probe, int intervalMillis) {
        return "{'kind':'heartbeat','arguments':{'key':'" + Heartbeats.key(probe.name()) + "','interval_ms':"
                + intervalMillis + "}}";
    }

    /** Registers the singleton, and returns the token of its instance. */
    private static long start(ProbeSession probe) {
        probe.removeAtEnd(path(probe));
        probe.write(put(path(probe), specification(probe, 1_000)));
        return running(probe);
    }

    private static long running(ProbeSession probe) {
        probe.await(path(probe), process -> process.get("state").asText().equals("running"));
        long token = probe.read(path(probe)).member("token").asLong(0);
        probe.require(token > 0, "the singleton has lost its node");
        return token;
    }

    private static ProbeRequest fencedWrite(ProbeSession probe, long token) {
        return put(probe.key("a"), "1").with("Parley-Fence", "process/" + probe.name() + ":" + token);
    }

    private static void expectGreater(ProbeSession probe, long earlier, long token) {
        probe.expect(Rule.TOKEN_ORDER, "The token of the next instance", Math.max(earlier + 1, token), token);
    }

    private static void removed(ProbeSession probe) {
        long token = start(probe);
        probe.write(delete(path(probe)));
        probe.expectRefusal(Rule.OVERTAKEN, fencedWrite(probe, token));
        expectGreater(probe, token, start(probe));
        probe.expectRefusal(Rule.OVERTAKEN, fencedWrite(probe, token));
    }

    private static void stopped(ProbeSession probe) {
        long token = start(probe);
        probe.write(post(path(probe) + ":stop", ""));
        probe.await(path(probe), process -> process.get("state").asText().equals("stopped"));
        probe.write(post(path(probe) + ":update", specification(probe, 2_000)));
        // A wrong start needs a moment.
        LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
        probe.expect(
                Rule.REVIVED_PROCESS,
                "The state of a stopped process after an update",
                "stopped",
                probe.read(path(probe)).member("state").asText());
        probe.write(post(path(probe) + ":restart", ""));
        // The stopped instance may still be listed.
        probe.await(path(probe), process -> process.get("token").asLong(token) != token);
        expectGreater(probe, token, running(probe));
    }

    private static void registrationRace(ProbeSession probe) {
        probe.removeAtEnd(path(probe));
        int registered = probe.race(
                put(path(probe), specification(probe, 1_000)), put(path(probe), specification(probe, 2_000)));
        probe.expect(
                Rule.IGNORED_CONDITION,
                "The number of specifications that one name accepted",
                Math.min(1, registered),
                registered);
        String tag = probe.read(path(probe)).header("etag").orElse("");
        int updated = probe.race(
                post(path(probe) + ":update", specification(probe, 3_000)).with("If-Match", tag),
                post(path(probe) + ":update", specification(probe, 4_000)).with("If-Match", tag));
        probe.expect(
                Rule.IGNORED_CONDITION,
                "The number of applied updates with one If-Match",
                Math.min(1, updated),
                updated);
    }
}
