/** Signing in and out, and the roles that the command line creates for applications. */
@NullMarked
package dev.parley.http.cli.access;

import org.jspecify.annotations.NullMarked;
