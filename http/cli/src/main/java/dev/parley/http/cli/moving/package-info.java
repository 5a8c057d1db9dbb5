/** Moves keys and leases from an etcd into a running cluster. */
@NullMarked
package dev.parley.http.cli.moving;

import org.jspecify.annotations.NullMarked;
