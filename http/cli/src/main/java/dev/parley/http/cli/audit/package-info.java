/** {@code parley audit}: reads and verifies the audit logs of nodes. */
@NullMarked
package dev.parley.http.cli.audit;

import org.jspecify.annotations.NullMarked;
