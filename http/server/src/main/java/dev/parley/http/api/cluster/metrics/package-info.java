/**
 * The measurements of a node. {@code Meters} registers them, {@code MetricsResource} serves them to Prometheus, and
 * {@code LoadResource} serves the figures of the last hour.
 */
@NullMarked
package dev.parley.http.api.cluster.metrics;

import org.jspecify.annotations.NullMarked;
