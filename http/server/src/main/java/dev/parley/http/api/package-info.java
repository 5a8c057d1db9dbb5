/**
 * The HTTP API: which resource answers a path. Most packages below this one hold the resources of one subject. The resources share the
 * packages {@code route}, {@code caller}, {@code read}, {@code poll}, {@code answer} and {@code settings}. Requests and answers are defined in
 * {@link dev.parley.http.message}.
 */
@NullMarked
package dev.parley.http.api;

import org.jspecify.annotations.NullMarked;
