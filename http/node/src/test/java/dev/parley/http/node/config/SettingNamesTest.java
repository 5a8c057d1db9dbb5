package dev.parley.http.node.config;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Names that other systems give. */
class SettingNamesTest {
    @Test
    void kubernetesLabelsAreAccepted() {
        assertTrue(SettingType.LABELS.admits("topology.kubernetes.io/zone=eu-1a"));
        assertFalse(SettingType.LABELS.admits("a/b/c=d"));
    }

    @Test
    void anUnderscoreInANodesUrlIsNamedAsTheCause() {
        assertFalse(SettingType.URL.admits("http://shop_parley:7070"));
        assertTrue(SettingType.URL.hint("http://shop_parley:7070").contains("underscore"));
    }
}
