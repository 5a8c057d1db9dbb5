/**
 * Signs people in with the authorization code flow of OpenID Connect. A node stores nothing until the issuer has vouched for a person, so
 * any node can finish a sign-in, and anonymous callers cannot fill the log or the memory.
 *
 * <p><b>A sign-in</b> keeps no state on a node. The client holds a signed {@code SignInAttempt}, and
 * {@code SessionResource} writes to the log only after the issuer has confirmed the person. See also
 * {@code docs/reference/sign-in.md}.
 *
 * <p><b>{@code parley login} asks for a pasted code instead of using OAuth's device flow.</b> Both work over SSH, but a
 * provider must enable the device flow separately, and that flow gives a token to whoever sent the link as soon as the
 * person confirms it. With a pasted code, the console and the command line share one flow and one redirect URI.
 */
@NullMarked
package dev.parley.http.api.signin;

import org.jspecify.annotations.NullMarked;
