package dev.parley.coordination.config.read;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import org.junit.jupiter.api.Test;

class WatchedConfigTest {
    private static final String PROD = "orders/prod/";

    @Test
    void onlyEarlierValuesAreRedactedAndOnlyWithoutThePermissionForSecrets() {
        KeyRange watched = KeyRange.prefix(Bytes.utf8(PROD));
        assertTrue(WatchedConfig.needsRedaction(watched, true, LayerAccess.toRead(PROD)::equals));
        assertFalse(WatchedConfig.needsRedaction(watched, true, HistoryRedactor.toOpen(PROD)::equals));
        assertFalse(WatchedConfig.needsRedaction(watched, false, need -> false));
    }
}
