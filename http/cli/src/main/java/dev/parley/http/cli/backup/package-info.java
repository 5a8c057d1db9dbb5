/** {@code parley backup}, {@code verify}, {@code restore}, {@code extract} and {@code recover}. */
@NullMarked
package dev.parley.http.cli.backup;

import org.jspecify.annotations.NullMarked;
