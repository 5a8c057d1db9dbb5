/**
 * {@code parley run}: gives a program its configuration, follows changes, and reports for the program.
 *
 * <p>{@link dev.parley.http.cli.run.RunStateMachine} makes all decisions, and {@link dev.parley.http.cli.run.RunLoop} carries them out.
 */
@NullMarked
package dev.parley.http.cli.run;

import org.jspecify.annotations.NullMarked;
