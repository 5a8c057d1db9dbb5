package dev.parley.http.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import org.junit.jupiter.api.Test;

final class HttpPortTest {
    private static ConfigSources onAllAddresses() {
        return new ConfigSources().flag("http.address", "0.0.0.0").flag("http.advertise-url", "http://127.0.0.1:7070");
    }

    private static boolean refusesOtherNames(ConfigSources sources) {
        return new HttpPort(NodeConfig.from(sources), "test").hosts().refusesOthers();
    }

    @Test
    void aListOfHostNamesExcludesAllOthers() {
        assertTrue(refusesOtherNames(onAllAddresses().flag("http.hosts", "localhost")));
        assertFalse(refusesOtherNames(onAllAddresses()));
    }
}
