package dev.parley.client;

import dev.parley.client.config.BindingCache;
import dev.parley.client.config.BoundState;
import dev.parley.client.failover.ClientRequest;
import dev.parley.client.instance.InstanceSource;
import dev.parley.client.instance.PollReply;
import dev.parley.client.instance.PollRequest;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Sends the requests of one binding's session, and deals with their failures. */
final class BindingRequests implements InstanceSource<BoundState> {
    private static final System.Logger LOG = System.getLogger(ConfigBinding.class.getName());
    private static final Duration CACHE_AFTER = Duration.ofSeconds(5);
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(9);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Nodes nodes;
    private final BindingSource source;
    private final BindingCache cache;
    private final boolean startsWithCache;
    private boolean isFirstPoll = true;
    private boolean isFailing;
    private boolean isDenied;

    BindingRequests(Nodes nodes, BindingSource source, BindingCache cache, boolean startsWithCache) {
        this.nodes = nodes;
        this.source = source;
        this.cache = cache;
        this.startsWithCache = startsWithCache;
    }

    /** How long a caller waits for the cluster to take a report. */
    Duration reportTimeout() {
        return atMost(REPORT_TIMEOUT);
    }

    private Duration atMost(Duration limit) {
        return Collections.min(List.of(limit, nodes.settings().timeout()));
    }

    @Override
    public PollReply<BoundState> poll(PollRequest request) {
        PollReply<BoundState> reply = source.poll(
                request,
                isFirstPoll && startsWithCache
                        ? atMost(CACHE_AFTER)
                        : nodes.settings().timeout());
        isFirstPoll = false;
        return reply;
    }

    @Override
    public BoundState readStable() {
        return source.readStable(atMost(CACHE_AFTER));
    }

    @Override
    public JsonNode report(ClientRequest request) {
        try {
            return nodes.send(request, Duration.ZERO, reportTimeout()).json();
        } catch (ParleyException failure) {
            if (!failure.isRefusal()) {
                throw failure;
            }
            LOG.log(Level.WARNING, "the cluster refused a report on " + source.name() + ": " + failure.getMessage());
            return MissingNode.getInstance();
        }
    }

    @Override
    public Duration failed(RuntimeException failure) {
        boolean deniesAccess = failure instanceof ParleyException refusal && refusal.isDenied();
        if (deniesAccess) {
            // A program whose access was revoked must not get its old configuration back by starting during an outage.
            cache.suspend();
        }
        // The first failure decides how the binding starts, and the binding says so.
        if (!isFirstPoll && (!isFailing || (deniesAccess && !isDenied))) {
            LOG.log(Level.WARNING, "cannot watch " + source.name() + " for changes: " + failure.getMessage());
        }
        isFirstPoll = false;
        isFailing = true;
        isDenied = deniesAccess;
        return RETRY_DELAY;
    }

    @Override
    public void recovered() {
        isFailing = false;
        cache.resume();
    }
}
