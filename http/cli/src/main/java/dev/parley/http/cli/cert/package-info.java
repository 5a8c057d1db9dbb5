/** Makes the certificates of a cluster. */
@NullMarked
package dev.parley.http.cli.cert;

import org.jspecify.annotations.NullMarked;
