/**
 * The commands for access control: {@code login}, {@code logout}, {@code access}, {@code admin}, {@code user},
 * {@code role}, {@code token} and {@code issuer}.
 */
@NullMarked
package dev.parley.http.cli.access;

import org.jspecify.annotations.NullMarked;
