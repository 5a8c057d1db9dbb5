/**
 * Plans: what a change of the configuration will do, computed in one place for every kind of change and every client.
 *
 * <p><b>A plan</b> is made by {@code ConfigPlanResource}. Each kind of change, such as a promotion or an undo, only
 * decides on its entries. The checks, the effect and the warnings follow from those entries, and the client sends them
 * back as an ordinary release. {@code LayerEditor} keeps the spellings of a name in step. See also
 * {@code docs/reference/plans.md}.
 *
 * <p><b>Applying files</b> is planned by the node too. The command line and the console parse the files, and send their
 * values. {@code ApplyFiles} compares those values with the stored layers through {@code LayerComparison}, and
 * {@code AssignValues} plans edits by name. {@code ChangeTargets} lists the targets that a change can reach, for plans,
 * reviews and roll-outs alike.
 */
@NullMarked
package dev.parley.http.api.plan;

import org.jspecify.annotations.NullMarked;
