/**
 * Who may ask what: tokens, the rights that each route takes, and the resources by which they change.
 *
 * <p><b>A permission</b> is declared in {@code RouteRights} and checked before the handler runs. {@code CallersReplica}
 * then attaches the user to the command, and {@code AccessHandler} checks again when the command is applied. The second
 * check is authoritative, so a write fails if its permission was revoked earlier in the log. {@code CommandNeeds} lists
 * the permissions that each command requires.
 *
 * <p><b>An open request</b> ends with its credential. {@code OpenAnswers} cuts off streams and WebSockets, after each
 * change of access control and when a token or certificate expires. Long polls and waits for locks wake twice a second
 * anyway, and then ask {@code Caller} themselves.
 *
 * <p><b>A JWT</b> is verified by {@code Issuers} with the Nimbus library, and matched to a user by
 * {@code JwtAuthenticator}. The result is cached until the JWT expires or access control changes. {@code KeyFetches}
 * decides when a node fetches an issuer's keys, which take effect through the log.
 */
@NullMarked
package dev.parley.http.api.access;

import org.jspecify.annotations.NullMarked;
