/**
 * Signs people in with the authorization code flow of OpenID Connect. A node stores nothing until the issuer has vouched for a person, so
 * any node can finish a sign-in, and anonymous callers cannot fill the log or the memory.
 *
 * <p><b>A sign-in</b> keeps no state on a node. The client holds a signed {@code SignInAttempt}, and
 * {@code SessionResource} writes to the log only after the issuer has confirmed the person. See also
 * {@code docs/reference/sign-in.md}.
 */
@NullMarked
package dev.parley.http.api.signin;

import org.jspecify.annotations.NullMarked;
