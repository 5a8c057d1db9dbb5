/**
 * Which ZooKeeper ensemble a node belongs to. The configuration only founds an ensemble; once the node has data, the ensemble stored in
 * its directory counts, because majorities of two different server lists need not overlap.
 */
@NullMarked
package dev.parley.http.node.ensemble;

import org.jspecify.annotations.NullMarked;
