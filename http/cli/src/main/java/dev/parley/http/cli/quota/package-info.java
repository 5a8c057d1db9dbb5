/** {@code parley quota}: manages storage quotas. */
@NullMarked
package dev.parley.http.cli.quota;

import org.jspecify.annotations.NullMarked;
