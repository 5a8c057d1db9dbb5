/**
 * The duties that keep a node secure. They enforce access control from the first start, warn about an unprotected port,
 * keep users' outgoing calls away from the cluster's own ports, and replace the password for an external ensemble.
 */
@NullMarked
package dev.parley.http.node.security;

import org.jspecify.annotations.NullMarked;
