/** Code that the commands of several subjects use. Nothing in these packages depends on a subject. */
@NullMarked
package dev.parley.http.cli.shared;

import org.jspecify.annotations.NullMarked;
