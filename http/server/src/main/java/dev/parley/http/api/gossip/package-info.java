/** What nodes tell each other beside the log: groups, channels and chat. */
@NullMarked
package dev.parley.http.api.gossip;

import org.jspecify.annotations.NullMarked;
