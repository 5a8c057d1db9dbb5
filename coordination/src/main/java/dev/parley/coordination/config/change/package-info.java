/**
 * Checks and commits a release: a list of entries to write or delete, with its terms. Every way to change a value ends here.
 *
 * <p><b>Every change</b> is a {@code ChangeComputation}, which {@code ChangeAttempts} runs in its turn, and runs again if
 * {@code CommitGuard} finds that another change came first. {@code ReleaseCheck} lists the checks of an attempt in their order.
 * Permissions come first, because what is wrong with a change reveals names, values and schemas. {@code DryRun} makes the same checks
 * without proposing anything.
 *
 * <p><b>A rule refuses</b> by throwing {@code RefusedChange}, which {@code ConfigService} turns into a {@code ChangeResult}. A refusal that
 * the caller can override is a {@code Doubt}, and its check belongs in {@code Doubts}.
 *
 * <p><b>The slips and the warnings of a change</b> come from {@code EffectCheck}, whichever request makes or previews the change.
 * {@code Inspection} runs that check on the state before the change, as far as the caller may read it, and completes a release that names
 * an element of a list or one of several spellings.
 *
 * <p><b>The schema of a whole service</b> is checked by {@code ApplicationCheck} on the node that proposes a change.
 * {@code ApplicationSchemas} makes every node refuse the proposal if a checked layer changes before the commit.
 *
 * <p><b>A change of a shared layer</b> concerns every service, so its check and its plan take three shortcuts.
 * {@code SnapshotLayers} reads a service in one scan, {@code UnmergedDocuments} checks simple layers without merging
 * them, and {@code ComparedLayers} merges only the entries that can influence the effect. Each falls back to the plain
 * way where it does not apply, and has a random test that compares the two.
 *
 * <p><b>The schema of a service is an ordinary entry, and only the proposing node evaluates it.</b> As an entry, the
 * schema changes in one release with its values, and has a history, rollbacks and roll-outs. The result depends only on
 * the replicated state, so voters would just repeat the work, and their reasons would show other services' keys to
 * everybody who can see votes.
 */
@NullMarked
package dev.parley.coordination.config.change;

import org.jspecify.annotations.NullMarked;
