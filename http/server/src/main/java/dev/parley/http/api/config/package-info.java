/**
 * The configuration: proposals and the votes on them, releases, schemas, and who runs what.
 *
 * <p><b>A service's configuration</b> consists of layers. It is read by {@code ApplicationReads}, which requires
 * the permissions that {@code LayerAccess} names, and decrypts secret values with {@code SealingKeys}. {@code MergedConfig} merges the
 * layers; it is a pure function that {@code parley run} uses too. The long polls of a service's instances need no
 * threads. They share one wait for changes through {@code SharedWaits}, and one merged result through
 * {@code MergeCache}. The command line and the console parse configuration files, and {@code ConsoleUploadBrowserTest}
 * checks that they agree. {@code ConfigArchive} keeps old versions of the configuration beyond compaction. See also
 * {@code docs/reference/layers.md} and {@code docs/reference/secrets.md}.
 *
 * <p><b>A change</b> is only parsed and rendered here. {@code ChangeRequests} makes the context for {@code ConfigService}, which holds
 * the rules, and {@code ChangeProblems} and {@code ChangeJson} render its results.
 *
 * <p><b>The {@code ETag} of a read of many configuration entries is a digest, not a revision.</b> The highest revision
 * among the entries does not increase when an entry is deleted. Also, during a roll-out, different instances see
 * different values at the same revision.
 */
@NullMarked
package dev.parley.http.api.config;

import org.jspecify.annotations.NullMarked;
