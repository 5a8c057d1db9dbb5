/**
 * The configuration: proposals and the votes on them, releases, schemas, and who runs what.
 *
 * <p><b>A service's configuration</b> consists of layers. It is read by {@code ApplicationReads}, which checks
 * permissions layer by layer and decrypts secret values with {@code SealingKeys}. {@code MergedConfig} merges the
 * layers; it is a pure function that {@code parley run} uses too. The long polls of a service's instances need no
 * threads. They share one wait for changes through {@code SharedWaits}, and one merged result through
 * {@code MergeCache}. The command line and the console parse configuration files, and {@code ConsoleUploadBrowserTest}
 * checks that they agree. {@code ConfigArchive} keeps old versions of the configuration beyond compaction. See also
 * {@code docs/reference/layers.md} and {@code docs/reference/secrets.md}.
 *
 * <p><b>Every change</b> is a {@code ChangeComputation}, which {@code ChangeAttempts} runs in its turn, and runs again if
 * {@code CommitGuard} finds that another change came first.
 *
 * <p><b>The warnings of a change</b> come from {@code EffectCheck}, whichever request makes or previews the change.
 * {@code ResultWarnings} runs that check on the state before the change, as far as the caller may read it.
 *
 * <p><b>The schema of a whole service</b> is checked by {@code ApplicationCheck} on the node that proposes a change.
 * {@code ApplicationSchemas} makes every node refuse the proposal if a checked layer changes before the commit.
 *
 * <p><b>A change of a shared layer</b> concerns every service, so its check and its plan take three shortcuts.
 * {@code SnapshotLayers} reads a service in one scan, {@code UnmergedDocuments} checks simple layers without merging
 * them, and {@code ComparedLayers} merges only the entries that can influence the effect. Each falls back to the plain
 * way where it does not apply, and has a random test that compares the two.
 *
 * <p><b>The {@code ETag} of a read of many configuration entries is a digest, not a revision.</b> The highest revision
 * among the entries does not increase when an entry is deleted. Also, during a roll-out, different instances see
 * different values at the same revision.
 *
 * <p><b>The schema of a service is an ordinary entry, and only the proposing node evaluates it.</b> As an entry, the
 * schema changes in one release with its values, and has a history, rollbacks and roll-outs. The result depends only on
 * the replicated state, so voters would just repeat the work, and their reasons would show other services' keys to
 * everybody who can see votes.
 */
@NullMarked
package dev.parley.http.api.config;

import org.jspecify.annotations.NullMarked;
