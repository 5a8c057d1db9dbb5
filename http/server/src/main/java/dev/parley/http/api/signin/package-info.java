/**
 * Signs people in with the authorization code flow of OpenID Connect. A node stores nothing until the issuer has vouched for a person, so
 * any node can finish a sign-in, and anonymous callers cannot fill the log or the memory.
 */
@NullMarked
package dev.parley.http.api.signin;

import org.jspecify.annotations.NullMarked;
