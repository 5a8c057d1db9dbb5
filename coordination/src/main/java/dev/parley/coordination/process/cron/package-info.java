/**
 * Work at times that a cron expression names: which ticks are due, who has claimed them, what became of them.
 *
 * <p><b>A run of a cron job</b> is claimed in the log by {@code JobRunner}, which also records missed runs.
 * {@code JobHandler} records its end, the job's
 * status and any event in one step. {@code ProcessStatus} derives the warning that the API, the metrics, {@code doctor}
 * and the console show.
 *
 * <p><b>An idle job</b> holds no platform thread. {@code JobRunner} waits and writes its records on a virtual thread, and
 * {@code PlatformThreadAction} starts a platform thread for each run. The job does not poll either: one
 * {@code JobTimer} wakes the jobs of a node for a requested run or a jump of the clock.
 */
@NullMarked
package dev.parley.coordination.process.cron;

import org.jspecify.annotations.NullMarked;
