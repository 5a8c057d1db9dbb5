/** The audit log: who asked for what, in files that cannot be changed without being noticed. Knows no resource. */
@NullMarked
package dev.parley.http.audit;

import org.jspecify.annotations.NullMarked;
