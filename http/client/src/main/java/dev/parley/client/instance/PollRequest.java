package dev.parley.client.instance;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.instance.ConfigVersion.Origin;
import dev.parley.client.instance.Poll.Verdict;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A {@link Poll} as an HTTP request. */
public final class PollRequest {
    private static final String VERDICT = "Parley-Verdict";
    private static final String RESTART = "Parley-Restart";

    /** A proxy that refused a longer header would hold up the rejection, and with it all later changes. */
    private static final int REASON_BYTES_MAX = 4_000;

    private final Poll poll;
    private final String session;
    private final Duration hold;

    PollRequest(Poll poll, String session, Duration hold) {
        this.poll = poll;
        this.session = session;
        this.hold = hold;
    }

    /** How long the node may hold the request. */
    public Duration hold() {
        return hold;
    }

    /** Empty if the values are wanted in any case. */
    public String etag() {
        return poll.version() == null ? "" : poll.version().etag;
    }

    public boolean ignoresValues() {
        return poll.verdict() == Verdict.LEAVING;
    }

    /** @param target the path and query of an application's read */
    public ClientRequest to(String target) {
        Map<String, String> headers = new TreeMap<>();
        headers.put("Parley-Session", session);
        headers.put(VERDICT, poll.verdict().name().toLowerCase(Locale.ROOT));
        headers.put("If-None-Match", etag());
        headers.put("Parley-Reason", encodeReason(poll.reason()));
        headers.put("Parley-Overrides", String.join(",", poll.overrides()));
        ConfigVersion running = poll.running();
        if (running != null && running.origin == Origin.POLL) {
            headers.put("Parley-Running", running.etag);
        }
        if (running != null
                && running == poll.version()
                && !running.restart.names().isEmpty()) {
            addRestart(running.restart, headers);
        }
        if (!hold.isZero()) {
            headers.put("Prefer", "wait=" + hold.toSeconds());
        }
        headers.values().removeIf(String::isEmpty);
        return poll.withEnding(new ClientRequest("GET", target, headers, new byte[0], ClientRequest.Effect.READ));
    }

    private void addRestart(RestartNeed restart, Map<String, String> headers) {
        boolean isHealthy = poll.verdict() == Verdict.HEALTHY;
        if (isHealthy) {
            headers.put(RESTART, ClientRequest.encode(restart.text()));
        }
        if (poll.verdict() == Verdict.TRYING || (isHealthy && restart.isOnTrial())) {
            headers.put(VERDICT, "trying");
            headers.put("Parley-Reason", encodeReason("needs a restart for " + restart.text()));
            headers.remove("Parley-Running");
        }
    }

    private static String encodeReason(String reason) {
        String encoded = ClientRequest.encode(reason);
        return encoded.length() <= REASON_BYTES_MAX ? encoded : encodeReason(reason.substring(0, reason.length() / 2));
    }

    /** The check is no longer fresh after a failover. The retry does not wait, so that the next check follows at once. */
    public ClientRequest forRetry(ClientRequest request) {
        return poll.needsFreshCheck()
                ? request.with(VERDICT, "trying").without(RESTART).without("Prefer")
                : request;
    }
}
