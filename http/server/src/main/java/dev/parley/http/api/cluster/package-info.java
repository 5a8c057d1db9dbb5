/**
 * The members of the cluster and their state: status, health, diagnosis, leader and voters. The resources learn about
 * their own node from {@code NodeFacts}.
 *
 * <p>The packages below this one hold the audit log, events and hooks, metrics, and the requests between nodes.
 */
@NullMarked
package dev.parley.http.api.cluster;

import org.jspecify.annotations.NullMarked;
