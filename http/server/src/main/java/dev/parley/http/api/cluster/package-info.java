/** The nodes themselves: members, leader, events and who is told of them, metrics, and what nodes ask each other. */
@NullMarked
package dev.parley.http.api.cluster;

import org.jspecify.annotations.NullMarked;
