package dev.parley.coordination.config.layer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class ComparedLayersTest {
    @Test
    void theNarrowedLayersHaveTheSameEffectAsTheWholeOnes() {
        int narrowed = 0;
        int withWarnings = 0;
        for (int seed = 0; seed < 8_000; seed++) {
            var random = new Random(seed);
            var source = new RandomLayers(random);
            List<ConfigLayer> before = List.of(source.layer("_base"), source.layer("prod"), source.layer("eu"));
            List<ConfigLayer> after = new ArrayList<>(before);
            List<String> changed = List.of(source.path(), source.path());
            for (String path : changed) {
                int rank = random.nextInt(after.size());
                Map<String, Bytes> entries = new LinkedHashMap<>(after.get(rank).entries());
                entries.remove(path);
                if (random.nextInt(4) > 0) {
                    entries.put(path, source.value());
                }
                after.set(rank, new ConfigLayer(after.get(rank).prefix(), entries));
            }
            var whole = new ComparedLayers(before, after);
            ComparedLayers narrow = whole.narrowed(changed);
            ProfileEffect expected = effectOf(whole);

            assertEquals(expected, effectOf(narrow), "seed " + seed);
            // Both effects check only the contested names, so they would agree on a name that is wrongly left out.
            assertEquals(
                    DeliveryCheck.ofAllNames(MergedConfig.of(after)),
                    DeliveryCheck.of(MergedConfig.of(narrow.after())),
                    "seed " + seed);
            narrowed += narrow.equals(whole) ? 0 : 1;
            withWarnings += expected.warnings().isEmpty() ? 0 : 1;
        }
        assertTrue(narrowed > 4_000 && withWarnings > 200, narrowed + " narrowed, " + withWarnings + " with warnings");
    }

    @Test
    void aNameIsNotContestedJustBecauseItBeginsWithAnother() {
        Bytes one = Bytes.utf8("1");
        List<ConfigLayer> layers = List.of(new ConfigLayer(
                "shop/prod/", Map.of("db/pool1", one, "db/pool11", one, "port", one, "PORT_0", one, "level", one)));

        ComparedLayers narrow = new ComparedLayers(layers, layers).narrowed(List.of("level"));

        assertEquals(
                Set.of("port", "PORT_0", "level"),
                narrow.after().getFirst().entries().keySet());
    }

    private static ProfileEffect effectOf(ComparedLayers layers) {
        return ProfileEffect.between(MergedConfig.of(layers.before()), MergedConfig.of(layers.after()));
    }
}
