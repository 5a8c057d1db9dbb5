/** Roll-outs: starting, steering and showing them, and the leader's census of their instances. */
@NullMarked
package dev.parley.http.api.rollout;

import org.jspecify.annotations.NullMarked;
