/** The instances that read the configuration: their polls and reports, the list of them, and the targets that they form. */
@NullMarked
package dev.parley.http.api.instance;

import org.jspecify.annotations.NullMarked;
