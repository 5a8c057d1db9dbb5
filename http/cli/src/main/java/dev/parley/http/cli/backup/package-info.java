/** The client side of backups: downloading a full backup, and following the log into a directory. */
@NullMarked
package dev.parley.http.cli.backup;

import org.jspecify.annotations.NullMarked;
