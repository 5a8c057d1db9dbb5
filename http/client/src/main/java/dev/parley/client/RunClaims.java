package dev.parley.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.client.failover.ClientRequest;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Decides which instance does a run of a job. The libraries of all languages share one key per job:
 *
 * <pre>once-per/&lt;name&gt; = {"start": &lt;epoch seconds&gt;, "instance": "web-1", "claim": "&lt;random&gt;"}</pre>
 *
 * <p>A run belongs to the instance that raises {@code start} to the run's time with a compare-and-swap. The number never decreases, so no
 * clock can make a run happen twice. The time comes from a node, so that a client's wrong clock cannot use up future runs either. Not
 * thread-safe.
 */
final class RunClaims {
    private static final Duration SKEW_MAX = Duration.ofMinutes(1);

    /**
     * The key, and the node's time in whole seconds when it was read.
     *
     * @param revision 0 if the job has never run
     */
    record Reading(Instant now, long revision, long startSeconds, String claim) {
        boolean isUnclaimed(Instant start) {
            return revision == 0 || startSeconds < start.getEpochSecond();
        }

        boolean isFarAhead(long epochSeconds) {
            return epochSeconds > now.plus(SKEW_MAX).getEpochSecond();
        }
    }

    private final Nodes nodes;
    private final String name;
    private final String key;

    /** Changes after each successful claim. If the key has this id, a write with an unknown outcome has won a run that is still to do. */
    private String claimId = UUID.randomUUID().toString();

    private boolean hasWarned;

    RunClaims(Nodes nodes, String name) {
        this.nodes = nodes;
        this.name = ClientSettings.requireName("the name of a job", name);
        this.key = "once-per/" + name;
    }

    /** Reads with a transaction, whose response has the node's time even if the key is missing. */
    Reading read() {
        byte[] body = ClientRequest.json(TransactionJson.write(KeyTransaction.of(new KeyOperation.Get(key))));
        NodeReply reply = nodes.send(new ClientRequest("POST", "/v1/txn", Map.of(), body, ClientRequest.Effect.READ));
        JsonNode item = reply.json().at("/results/0/get/item");
        if (!item.isObject()) {
            return new Reading(timeOf(reply), 0, 0, "");
        }
        Entry entry = EntryJson.entry(item);
        JsonNode last = NodeReply.parsed(entry.value().shared());
        if (!last.path("start").isIntegralNumber()) {
            throw notRun("the key " + key + " holds something other than its last run");
        }
        var reading = new Reading(
                timeOf(reply),
                entry.revision(),
                last.path("start").asLong(),
                last.path("claim").asText());
        if (reading.isFarAhead(reading.startSeconds()) && !hasWarned) {
            hasWarned = true;
            BackgroundLoop.LOG.log(
                    Level.WARNING,
                    "the job " + name + " is suspended, because its last run lies in the future;"
                            + " correct the nodes' clocks, and then delete the key " + key);
        }
        return reading;
    }

    private Instant timeOf(NodeReply reply) {
        try {
            return DateTimeFormatter.RFC_1123_DATE_TIME.parse(
                    reply.headers().firstValue("Date").orElse(""), Instant::from);
        } catch (DateTimeParseException malformed) {
            throw notRun("the node's response has no valid Date header");
        }
    }

    /** Returns true, at most once in the whole cluster, if the caller must do the run that starts at this time. */
    boolean claim(Reading reading, Instant start, HeldLock term) {
        boolean isOurs = reading.isUnclaimed(start)
                ? write(reading.revision(), start, term)
                : reading.claim().equals(claimId) && reading.startSeconds() == start.getEpochSecond();
        if (isOurs) {
            claimId = UUID.randomUUID().toString();
        }
        return isOurs;
    }

    private boolean write(long revision, Instant start, HeldLock term) {
        ObjectNode run = NodeReply.JSON
                .createObjectNode()
                .put("start", start.getEpochSecond())
                .put("instance", nodes.settings().name())
                .put("claim", claimId);
        Value value = Value.of(run.toString()).as("application/json");
        return new KeyClient(nodes, term.fence()).putIf(key, revision, value) instanceof ConditionalWrite.Done;
    }

    /** @param startAt finds the run's time from the node's time */
    boolean runOnce(UnaryOperator<Instant> startAt, Runnable job) {
        Reading reading = read();
        Instant start = startAt.apply(reading.now());
        if (reading.isFarAhead(start.getEpochSecond())) {
            throw notRun("it is due at " + start + ", but the node's time is only " + reading.now());
        }
        Optional<HeldLock> term = reading.isUnclaimed(start)
                ? HeldLock.lead(nodes, name, nodes.settings().name(), Duration.ZERO)
                : Optional.empty();
        try {
            boolean isOurs = term.isPresent() && claim(reading, start, term.get());
            if (isOurs) {
                job.run();
            }
            return isOurs;
        } finally {
            term.ifPresent(held -> held.lease().revoke());
        }
    }

    private ParleyException notRun(String cause) {
        return new ParleyException(ParleyException.Outcome.NOT_APPLIED, "the job " + name + " cannot run: " + cause);
    }
}
