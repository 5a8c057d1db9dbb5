/** OpenID Connect: verifies JSON Web Tokens and sends requests to their issuers. Nimbus does the parsing and the cryptography. */
@NullMarked
package dev.parley.http.oidc;

import org.jspecify.annotations.NullMarked;
