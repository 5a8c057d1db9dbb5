/**
 * Watches: one feed for each kind of thing that can be watched, sent as a stream, over a socket or as a long poll.
 *
 * <p><b>A watch</b> begins in {@code WatchResource}. While there are no changes to deliver, {@code Watcher} is
 * registered with {@code ChangeHub} and uses no thread. Long polls, locks, elections and processes wait for changes
 * through the same hub. {@code WatchStream} reads revisions only as fast as the client receives them, so no events are
 * queued. The hub keeps its waits in an interval tree, so a write touches only those that match. In etcd's API,
 * {@code OpenWatches} reads a revision once for the watches of a stream that have the same range and position.
 *
 * <p><b>A watch that resumes</b> skips the revisions that did not change its range, which {@code RangeChanges} finds in the tables.
 * {@code ResumeCheck} detects a position from a former cluster.
 *
 * <p><b>A watch that waits</b> keeps no decoded revision, and its events are charged to the budget, as {@code EventOutput} explains. In
 * both APIs, watches share large events through {@code SharedMessages}, and wait for memory in {@code StreamMemory}.
 *
 * <p><b>"Nothing has changed" is a read.</b> An empty poll ends with a linearizable read. Streams and sockets share the reads of
 * {@code PositionCheck}, and end if those keep failing.
 */
@NullMarked
package dev.parley.http.api.watch;

import org.jspecify.annotations.NullMarked;
