/** {@code parley members}: lists, drains and removes nodes, and changes the voters. */
@NullMarked
package dev.parley.http.cli.members;

import org.jspecify.annotations.NullMarked;
