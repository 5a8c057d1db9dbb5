/** Reviews, which hold a change of the configuration until other users approve it, and the protections that require them. */
@NullMarked
package dev.parley.http.api.review;

import org.jspecify.annotations.NullMarked;
