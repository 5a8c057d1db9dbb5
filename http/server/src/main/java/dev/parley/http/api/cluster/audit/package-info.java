/**
 * The audit log in the API. {@code AuditResource} searches the log, and {@code RolloutEndRecorder} records the ends of
 * roll-outs, which mostly happen without a request. The log itself is in {@code dev.parley.http.audit}.
 */
@NullMarked
package dev.parley.http.api.cluster.audit;

import org.jspecify.annotations.NullMarked;
