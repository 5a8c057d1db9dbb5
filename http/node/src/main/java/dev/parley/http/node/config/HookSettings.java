package dev.parley.http.node.config;

import dev.parley.coordination.outgoing.Network;
import java.util.List;
import java.util.Optional;

/**
 * How this node calls services for its users: hooks, callbacks and calls of cron.
 *
 * @param networks where it may call although they are private, once rights are enforced
 * @param key with which bodies are signed
 */
public record HookSettings(List<Network> networks, Optional<String> key) {
    static HookSettings from(ConfigSources sources) {
        return new HookSettings(
                sources.list(Setting.HOOKS_NETWORKS).stream()
                        .flatMap(network -> Network.parse(network).stream())
                        .toList(),
                SecretSettings.in(sources, Setting.HOOKS_SECRET_FILE));
    }
}
