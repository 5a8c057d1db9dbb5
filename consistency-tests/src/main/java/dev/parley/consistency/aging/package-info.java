/**
 * The soak {@code aging}. {@code AgingRun} moves the calendar, and restarts a node or replaces its disk. After each such step, every
 * {@code AgingSubject} checks its part of Parley. A feature that grows, expires or reads the calendar needs a subject, or a row in
 * {@code FullCollections}.
 */
@org.jspecify.annotations.NullMarked
package dev.parley.consistency.aging;
