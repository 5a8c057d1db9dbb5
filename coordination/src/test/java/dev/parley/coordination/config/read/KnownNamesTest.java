package dev.parley.coordination.config.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSetMultimap;
import dev.parley.coordination.config.fleet.InstanceDirectory;
import dev.parley.coordination.config.fleet.LiveInstances;
import dev.parley.coordination.config.layer.SimilarNames;
import dev.parley.coordination.config.service.ServiceFixture;
import dev.parley.store.data.MapView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a request cannot show. {@code MistypedNamesTest} has the rules. */
final class KnownNamesTest {
    private final ServiceFixture node = new ServiceFixture();
    private final LayerCatalog catalog = new LayerCatalog();

    private record NoReaders(boolean isComplete) implements InstanceDirectory {
        @Override
        public LiveInstances fleet(MapView view) {
            return new LiveInstances(Map.of(), isComplete);
        }

        @Override
        public LiveInstances recentReaders(MapView view) {
            return fleet(view);
        }
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSlowPeerLetsAReadPassButNoFreeze(boolean peersRespond) {
        node.set("shop/prod/pool", "1");
        var names = new KnownNames(new NoReaders(peersRespond));
        List<String> prdo = List.of("prdo");

        try (StateSnapshot read = node.read()) {
            assertEquals(
                    peersRespond,
                    names.mistyped(read.view(), List.of("shop"), prdo, List.of(), need -> true)
                            .isPresent());
            assertTrue(
                    names.mistypedScope(read.view(), "shop", prdo, need -> true).isPresent());
            assertTrue(names.unknownEnvironment(read.view(), prdo, need -> true).isPresent());
        }
    }

    @Test
    void theCatalogIsRebuiltOnlyIfItsLayersChange() {
        SimilarNames first = layersAfterSetting("shop/prod/pool");

        assertSame(first, layersAfterSetting("shop/prod/size"));
        assertEquals(
                ImmutableSetMultimap.of("shop", "prod", "mail", "test"),
                layersAfterSetting("mail/test/pool").byService());
    }

    private SimilarNames layersAfterSetting(String path) {
        node.set(path, "1");
        try (StateSnapshot read = node.read()) {
            return catalog.of(read.view()).orElseThrow();
        }
    }
}
