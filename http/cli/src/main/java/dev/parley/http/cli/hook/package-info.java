/** {@code parley hook}: manages the webhooks that receive events. */
@NullMarked
package dev.parley.http.cli.hook;

import org.jspecify.annotations.NullMarked;
