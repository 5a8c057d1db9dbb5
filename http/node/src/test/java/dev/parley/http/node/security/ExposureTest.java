package dev.parley.http.node.security;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.store.view.Access.Mode;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ExposureTest {
    private static ConfigSources reachable() {
        return new ConfigSources().flag("http.address", "10.0.0.1");
    }

    private static ConfigSources withTls(String mode) {
        return reachable().flag("tls.directory", "tls").flag("tls.mode", mode);
    }

    private static boolean isExposed(ConfigSources settings, Mode mode) {
        return Exposure.isThere(NodeConfig.from(settings), mode);
    }

    @Test
    void enforcedRightsDoNotMakeUpForPlainText() {
        for (ConfigSources plain : List.of(reachable(), withTls("accept"), withTls("prefer"))) {
            assertTrue(isExposed(plain, Mode.ENFORCE));
        }
    }

    @Test
    void tlsDoesNotMakeUpForRights() {
        assertTrue(isExposed(withTls("require"), Mode.OBSERVE));
        assertFalse(isExposed(withTls("require"), Mode.ENFORCE));
    }

    @Test
    void nothingLacksOnLoopbackWithRequiredCertificatesOrWhenItIsMeant() {
        assertFalse(isExposed(new ConfigSources(), Mode.OFF));
        assertFalse(isExposed(withTls("require").flag("tls.client-certificates", "required"), Mode.OFF));
        assertFalse(isExposed(reachable().flag("http.allow-plaintext", "true"), Mode.OFF));
    }
}
