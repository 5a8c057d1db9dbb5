/** Evaluates the health queries of roll-outs with Prometheus, and records the results in the log. */
@NullMarked
package dev.parley.http.node.prometheus;

import org.jspecify.annotations.NullMarked;
