/**
 * Works out the entries for what a user wants, such as a promotion or an undo, and says what changing them will do.
 *
 * <p><b>A plan</b> is made by {@code Planner}. Each {@code Intent} only decides on its entries, as a {@code Draft}. The checks, the
 * effect and the warnings follow from those entries, and the client sends them back as an ordinary release. {@code LayerEditor} keeps
 * the spellings of a name in step. See also {@code docs/reference/plans.md}.
 *
 * <p><b>Applying files</b> is planned by the node too. The command line and the console parse the files, and send their
 * values. {@code ApplyFiles} compares those values with the stored layers through {@code LayerComparison}, and
 * {@code AssignValues} plans edits by name. {@code ChangeTargets} lists the targets that a change can reach, for plans,
 * reviews and roll-outs alike.
 *
 * <p><b>A rollback</b> is the one intent that the node also commits, in {@code RollbackRun}, because an incident cannot wait for a plan
 * that other changes keep outdating.
 */
@NullMarked
package dev.parley.coordination.config.intent;

import org.jspecify.annotations.NullMarked;
