/** How a resource declares its routes, and the permissions that they require. */
@NullMarked
package dev.parley.http.api.route;

import org.jspecify.annotations.NullMarked;
