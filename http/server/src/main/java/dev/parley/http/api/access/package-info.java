/** Who may ask what: tokens, the rights that each route takes, and the resources by which they change. */
@NullMarked
package dev.parley.http.api.access;

import org.jspecify.annotations.NullMarked;
