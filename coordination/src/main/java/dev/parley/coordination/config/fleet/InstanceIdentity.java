package dev.parley.coordination.config.fleet;

import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.Target;
import java.util.List;

/**
 * Who reads the layers of an application.
 *
 * @param session empty for a client that reports only once
 * @param layers the prefixes of the layers that the instance reads, weakest first
 */
public record InstanceIdentity(
        ConfigClient client, String session, Target target, List<String> layers, ProgramScope scope) {}
