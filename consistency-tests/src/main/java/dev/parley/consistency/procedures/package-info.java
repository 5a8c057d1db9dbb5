/**
 * The soak {@code procedures}, which performs the procedures of {@code docs/operating} in a seeded order.
 *
 * <p>{@code ProcedurePlanner} chooses each {@code Procedure} from a {@code ClusterModel}, without I/O. {@code Runbook}
 * has the manual's steps for each procedure, and {@code Operator} runs them as shell commands, which it records as a
 * script. After each procedure, {@code ProceduresRun} stops a minority of the voters, and {@code PromisedWrites} checks
 * the other nodes.
 */
@org.jspecify.annotations.NullMarked
package dev.parley.consistency.procedures;
