package dev.parley.http.node.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.security.Exposure.Lack;
import dev.parley.store.view.Access.Mode;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ExposureTest {
    private static ConfigSources reachable() {
        return new ConfigSources().flag("http.address", "10.0.0.1");
    }

    private static ConfigSources withTls(String mode) {
        return reachable().flag("tls.directory", "tls").flag("tls.mode", mode);
    }

    private static Set<Lack> lacks(ConfigSources settings, Mode rights) {
        return Exposure.lacks(NodeConfig.from(settings), rights);
    }

    @Test
    void enforcedRightsDoNotMakeUpForPlainText() {
        for (ConfigSources plain : List.of(reachable(), withTls("accept"), withTls("prefer"))) {
            assertEquals(Set.of(Lack.TLS), lacks(plain, Mode.ENFORCE));
            assertEquals(Set.of(Lack.TLS, Lack.RIGHTS), lacks(plain, Mode.OFF));
        }
    }

    @Test
    void tlsDoesNotMakeUpForRights() {
        assertEquals(Set.of(Lack.RIGHTS), lacks(withTls("require"), Mode.OBSERVE));
        assertEquals(Set.of(), lacks(withTls("require"), Mode.ENFORCE));
    }

    @Test
    void nothingLacksOnLoopbackOrWhenItIsMeant() {
        assertEquals(Set.of(), lacks(new ConfigSources(), Mode.OFF));
        assertEquals(Set.of(), lacks(reachable().flag("http.allow-plaintext", "true"), Mode.OFF));
    }
}
