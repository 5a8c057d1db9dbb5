/** Reads responses that come in several parts: paged listings and streams of server-sent events. */
@NullMarked
package dev.parley.http.cli.shared.request;

import org.jspecify.annotations.NullMarked;
