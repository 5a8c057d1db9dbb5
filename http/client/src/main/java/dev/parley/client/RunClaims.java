package dev.parley.client;

import dev.parley.client.failover.ClientRequest;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides which instance does a run of a job. The libraries of all languages share one key per job:
 *
 * <pre>
 * once-per/&lt;name&gt; = {"start": &lt;epoch seconds&gt;, "instance": "web-1", "claim": "&lt;random&gt;",
 *                    "term": &lt;token&gt;, "state": "running", "previous": "failed", "next": &lt;epoch seconds&gt;}
 * </pre>
 *
 * <p>The fields of the second line tell the nodes whether the job is healthy. Records from version 1.2 lack them.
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
    record Reading(Instant now, long revision, ObjectNode last) {
        long startSeconds() {
            return last.path("start").asLong(0);
        }

        /** 0 if the record announces no next run. */
        long nextSeconds() {
            return last.path("next").asLong(0);
        }

        /** The earliest time at which a schedule may have the next run. */
        Instant firstOpenTime() {
            return Instant.ofEpochSecond(Math.max(startSeconds() + 1, nextSeconds()));
        }

        String state() {
            return last.path("state").asString("");
        }

        boolean isUnclaimed(Instant start) {
            return revision == 0 || startSeconds() < start.getEpochSecond();
        }

        boolean isFarAhead(long epochSeconds) {
            return epochSeconds > now.plus(SKEW_MAX).getEpochSecond();
        }
    }

    /** A run that this instance must do, as the key records it. */
    record Claim(long revision, ObjectNode run) {}

    private final Nodes nodes;
    private final String name;
    private final String key;

    /** Changes after each successful claim. If the key has this id, a write with an unknown outcome has won a run that is still to do. */
    private String claimId = UUID.randomUUID().toString();

    private boolean isSuspended;

    RunClaims(Nodes nodes, String name) {
        this.nodes = nodes;
        this.name = Names.requireSegment(name);
        this.key = "once-per/" + name;
    }

    /** Reads with a transaction, whose response has the node's time even if the key is missing. */
    Reading read() {
        byte[] body = ClientRequest.json(TransactionJson.write(KeyTransaction.of(new KeyOperation.Get(key))));
        NodeReply reply = nodes.send(new ClientRequest("POST", "/v1/txn", Map.of(), body, ClientRequest.Effect.READ));
        JsonNode item = reply.json().at("/results/0/get/item");
        if (!item.isObject()) {
            return new Reading(timeOf(reply), 0, NodeReply.JSON.createObjectNode());
        }
        Entry entry = EntryJson.entry(item);
        JsonNode last = NodeReply.parsed(entry.value().shared());
        if (!last.path("start").isIntegralNumber()) {
            throw notRun("the key " + key + " holds something other than its last run");
        }
        var reading = new Reading(timeOf(reply), entry.revision(), (ObjectNode) last);
        boolean wasSuspended = isSuspended;
        isSuspended = reading.isFarAhead(reading.startSeconds());
        if (isSuspended && !wasSuspended) {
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

    /** Returns a claim, at most once in the whole cluster, if the caller must do the run that starts at this time. */
    Optional<Claim> claim(Reading reading, Instant start, Optional<Instant> next, HeldLock term) {
        Optional<Claim> claim = Optional.empty();
        if (reading.isUnclaimed(start)) {
            claim = write(reading.revision(), newRun(reading, start, next), term);
        } else if (reading.startSeconds() == start.getEpochSecond() && isOwed(reading)) {
            // A node considers a run dead if its term has ended, so the key must name the current term.
            claim = reading.last().path("term").asLong(0) == term.token()
                    ? Optional.of(new Claim(reading.revision(), reading.last()))
                    : write(reading.revision(), reading.last(), term);
        }
        if (claim.isPresent()) {
            claimId = UUID.randomUUID().toString();
        }
        return claim;
    }

    /** Whether the key shows a claim of this instance whose write had an unknown outcome, so that its run is still to do. */
    boolean isOwed(Reading reading) {
        return reading.last().path("claim").asString("").equals(claimId);
    }

    private ObjectNode newRun(Reading reading, Instant start, Optional<Instant> next) {
        ObjectNode run = NodeReply.JSON
                .createObjectNode()
                .put("start", start.getEpochSecond())
                .put("instance", nodes.settings().name())
                .put("claim", claimId)
                .put("state", "running");
        if (reading.state().equals("running") || reading.state().equals("failed")) {
            run.put("previous", "failed");
        }
        next.ifPresent(time -> run.put("next", time.getEpochSecond()));
        return run;
    }

    private Optional<Claim> write(long revision, ObjectNode fields, HeldLock term) {
        ObjectNode run = fields.deepCopy().put("term", term.token());
        return new KeyClient(nodes).fencedBy(term).putIf(key, revision, valueOf(run))
                        instanceof ConditionalWrite.Done done
                ? Optional.of(new Claim(done.revision(), run))
                : Optional.empty();
    }

    /** Records that a job which has never run is scheduled from now on. */
    void announceFirst(Instant now, Instant next, HeldLock term) {
        ObjectNode record = NodeReply.JSON
                .createObjectNode()
                .put("start", now.getEpochSecond())
                .put("instance", nodes.settings().name())
                .put("state", "scheduled");
        announce(new Reading(now, 0, record), next, term);
    }

    /** Corrects the next due time, unless the key has changed since it was read. */
    void announce(Reading reading, Instant next, HeldLock term) {
        ObjectNode record = reading.last().deepCopy().put("next", next.getEpochSecond());
        new KeyClient(nodes).fencedBy(term).putIf(key, reading.revision(), valueOf(record));
    }

    /**
     * Records the result of a run, even on an interrupted thread. The write needs no fence: it fails if the key has changed since the claim,
     * and the result stays true after the term has ended.
     *
     * @param mayRetry whether to keep trying during an outage
     */
    void finish(Claim claim, boolean isDone, Optional<Instant> next, BooleanSupplier mayRetry) {
        ObjectNode run = claim.run().deepCopy().put("state", isDone ? "done" : "failed");
        next.ifPresent(time -> run.put("next", time.getEpochSecond()));
        boolean isInterrupted = false;
        while (true) {
            isInterrupted |= Thread.interrupted();
            try {
                new KeyClient(nodes.briefly()).putIf(key, claim.revision(), valueOf(run));
                break;
            } catch (ParleyException failure) {
                if (!Thread.currentThread().isInterrupted() && !(failure.isUnavailable() && mayRetry.getAsBoolean())) {
                    BackgroundLoop.LOG.log(
                            Level.WARNING, "the job " + name + " could not record its result: " + failure.getMessage());
                    break;
                }
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static Value valueOf(ObjectNode run) {
        return Value.of(run.toString()).as("application/json");
    }

    ParleyException notRun(String cause) {
        return new ParleyException(ParleyException.Outcome.NOT_APPLIED, "the job " + name + " cannot run: " + cause);
    }
}
