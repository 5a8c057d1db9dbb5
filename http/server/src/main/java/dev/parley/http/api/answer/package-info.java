/** Turns outcomes of commands and stored data into answers. Does not depend on the request. */
@NullMarked
package dev.parley.http.api.answer;

import org.jspecify.annotations.NullMarked;
