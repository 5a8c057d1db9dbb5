/**
 * The delivery of a node's events. {@code EventPublisher} passes them to listeners and hooks, {@code HookClient} calls
 * a hook, and {@code RedistributionHold} delays events while processes move between nodes.
 */
@NullMarked
package dev.parley.http.node.event;

import org.jspecify.annotations.NullMarked;
