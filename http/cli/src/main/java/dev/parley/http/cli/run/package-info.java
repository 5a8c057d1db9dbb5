/**
 * {@code parley run}: gives a program its configuration, follows changes, and reports for the program.
 *
 * <p>{@link dev.parley.http.cli.run.RunStateMachine} makes all decisions, and {@link dev.parley.http.cli.run.RunLoop} carries them out.
 *
 * <p><b>A restart under {@code parley run --max-restarting}</b> waits for a permit of the service's semaphore.
 * {@code TurnPolicy} decides when the wait ends, and {@code RestartFleetTest} runs it on random fleets.
 */
@NullMarked
package dev.parley.http.cli.run;

import org.jspecify.annotations.NullMarked;
