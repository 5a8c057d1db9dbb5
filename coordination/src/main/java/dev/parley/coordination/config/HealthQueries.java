package dev.parley.coordination.config;

import dev.parley.store.rollout.QueryResult;

/** Evaluates the health queries of roll-outs. Implementations are thread-safe. */
@FunctionalInterface
public interface HealthQueries {
    /** The largest response that an evaluation holds in memory. */
    int RESPONSE_BYTES_MAX = 256 << 10;

    HealthQueries UNCONFIGURED = query -> QueryResult.inconclusive("this node has no setting prometheus.url");

    /** Blocks for a few seconds at most. Errors and timeouts are inconclusive results. */
    QueryResult evaluate(String query);
}
