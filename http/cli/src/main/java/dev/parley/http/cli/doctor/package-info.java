/** What {@code parley doctor} looks at: a running cluster, or the configuration of a node before it starts. */
@NullMarked
package dev.parley.http.cli.doctor;

import org.jspecify.annotations.NullMarked;
