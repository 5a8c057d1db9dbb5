/**
 * Keeps the configuration's secrets confidential across edits and history, and reports which keys they need.
 *
 * <p><b>A secret</b> is protected from being overwritten with plain text by {@code UnsealGuard}.
 * {@code HistoryRedactor} withholds its earlier plain-text values from callers who may not open it.
 */
@NullMarked
package dev.parley.http.api.secret;

import org.jspecify.annotations.NullMarked;
