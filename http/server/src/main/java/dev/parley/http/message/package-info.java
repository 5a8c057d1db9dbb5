/**
 * Requests and answers, whatever resource they are about: parameters, headers, bodies, problems, JSON and WebSockets. Depends neither
 * on the HTTP server nor on the replica.
 */
@NullMarked
package dev.parley.http.message;

import org.jspecify.annotations.NullMarked;
