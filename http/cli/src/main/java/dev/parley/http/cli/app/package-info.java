/** {@code parley service}: commands that act on an application as a whole, including its users, roles, schemas and protections. */
@NullMarked
package dev.parley.http.cli.app;

import org.jspecify.annotations.NullMarked;
