/**
 * The soak {@code maintenance}. {@code Bystanders} record their calls while {@code MaintenanceRun} performs the actions of
 * {@code RestartActions} and {@code NeighbourActions}. The history holds both, so {@code BystanderChecker} needs nothing else for its verdict.
 */
@org.jspecify.annotations.NullMarked
package dev.parley.consistency.maintenance;
