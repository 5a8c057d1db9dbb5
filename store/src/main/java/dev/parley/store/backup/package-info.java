/**
 * A state as one file that can be kept elsewhere, and the way back from it.
 *
 * <p><b>Backups have their own format rather than tar.</b> In a tar file, no hash covers the padding and the headers,
 * and the end marker is optional.
 */
@NullMarked
package dev.parley.store.backup;

import org.jspecify.annotations.NullMarked;
