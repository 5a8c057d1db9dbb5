package dev.parley.coordination.config;

import dev.parley.store.rollout.QueryResult;

/** Evaluates the health queries of roll-outs. Implementations are thread-safe. */
@FunctionalInterface
public interface HealthQueries {
    /** The largest response that an evaluation holds in memory. */
    int RESPONSE_BYTES_MAX = 256 << 10;

    HealthQueries UNCONFIGURED = query -> QueryResult.inconclusive("prometheus.url is not set on this node");

    /** Blocks for a few seconds at most. Errors and timeouts are inconclusive results. */
    QueryResult evaluate(String query);
}
