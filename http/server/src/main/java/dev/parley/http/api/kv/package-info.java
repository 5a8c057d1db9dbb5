/** Keys: one, a range, a transaction, many at once, their history, and the leases they hang on. */
@NullMarked
package dev.parley.http.api.kv;

import org.jspecify.annotations.NullMarked;
