package dev.parley.coordination.config.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.service.ServiceFixture;
import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class LayerAccessTest {
    private static final String PROD = "orders/prod/";

    @AutoClose
    private final ServiceFixture node = new ServiceFixture();

    @Test
    void onlyALayerWithEntriesNeedsAPermission() {
        node.set(PROD + "pool", "1");
        List<String> layers = List.of("orders/base/", PROD);
        try (StateSnapshot read = node.read()) {
            assertEquals(List.of(LayerAccess.toRead(PROD)), LayerAccess.lacking(read, layers, need -> false));
            assertEquals(List.of(), LayerAccess.lacking(read, layers, LayerAccess.toRead(PROD)::equals));
        }
    }

    @Test
    void onlyEarlierValuesAreRedactedAndOnlyWithoutThePermissionForSecrets() {
        long earlier = node.set(PROD + "pool", "1");
        node.set(PROD + "pool", "2");
        List<ConfigLayer> found = List.of(new ConfigLayer(PROD, Map.of("pool", Bytes.utf8("1"))));
        try (StateSnapshot read = node.read()) {
            assertTrue(LayerAccess.needsRedaction(read.at(earlier), found, LayerAccess.toRead(PROD)::equals));
            assertFalse(LayerAccess.needsRedaction(read.at(earlier), found, HistoryRedactor.toOpen(PROD)::equals));
            assertFalse(LayerAccess.needsRedaction(read, found, need -> false));
        }
    }
}
