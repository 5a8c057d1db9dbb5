package dev.parley.http.message;

/**
 * A verified client certificate that may identify a user.
 *
 * @param expiresAtMillis Unix time
 */
public record ClientCertificate(String commonName, long expiresAtMillis) {}
