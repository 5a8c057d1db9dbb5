/**
 * Rules and history of the configuration, read from any view. Pure, and the same on every node.
 *
 * <p><b>A protection or freeze</b> is enforced by {@code ProtectionCheck}, when a change is proposed and again when it
 * commits. {@code ReviewHandler} turns the last approval of a review into a proposal within the same command, so
 * neither concurrent approvals nor a crash can release the change twice. The state machine cannot merge layers, so a
 * node checks a review's {@code EffectDigest}, and the state machine refuses an approval whose check another change has
 * overtaken. {@code SecretWrites} does the same for the check against unsealing. {@code RollbackClaim} verifies that a
 * release restores earlier values, which lets a user with the incident permission pass a protection. See also
 * {@code docs/reference/protection.md}.
 */
@NullMarked
package dev.parley.store.config;

import org.jspecify.annotations.NullMarked;
