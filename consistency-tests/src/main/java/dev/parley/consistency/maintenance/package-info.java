/**
 * The soak {@code maintenance}. {@code Bystanders} record their calls while {@code MaintenanceRun} performs the actions of
 * {@code RestartActions}, {@code NeighbourActions} or {@code PairActions}. The history holds the calls and the actions, so
 * {@code BystanderChecker} needs nothing else for its verdict.
 */
@org.jspecify.annotations.NullMarked
package dev.parley.consistency.maintenance;
