/** Commands that show what happens in the cluster, and that take a node out of service. */
@NullMarked
package dev.parley.http.cli.cluster;

import org.jspecify.annotations.NullMarked;
