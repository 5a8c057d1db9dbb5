package dev.parley.coordination.config.layer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.SchemaOutline;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class UnmergedDocumentsTest {
    private static final String SCHEMA = """
        {"properties":{
           "db":{"properties":{"url":{"type":"string"},"max-size":{"type":"integer"}}},
           "port":{"type":"integer"},
           "hosts":{"items":{"properties":{"port":{"type":"integer"}}}},
           "regions":{"additionalProperties":{"properties":{"port":{"type":"integer"}}}}}}""";

    @ParameterizedTest
    @ValueSource(strings = {"{}", SCHEMA})
    void aDocumentThatIsBuiltWithoutMergingIsThatOfTheMergedLayers(String schema) {
        SchemaOutline outline = SchemaOutline.of(StrictJson.stored(Bytes.utf8(schema)));
        int built = 0;
        for (int seed = 0; seed < 10_000; seed++) {
            var random = new RandomLayers(new Random(seed));
            var documents = new UnmergedDocuments(outline);
            ConfigLayer base = random.layer("_base");
            for (int profile = 0; profile < 3; profile++) {
                List<ConfigLayer> layers = List.of(base, random.layer("prod"), random.layer("eu"));
                Optional<SchemaDocument> document = documents.of(layers);
                if (document.isPresent()) {
                    MergedConfig merged = MergedConfig.of(layers);
                    assertEquals(
                            SchemaDocument.allOf(merged, outline).stream()
                                    .map(UnmergedDocumentsTest::describe)
                                    .toList(),
                            List.of(describe(document.get())),
                            "seed " + seed);
                    assertFalse(merged.dependsOnEntryOrder(), "seed " + seed);
                    built++;
                }
            }
        }
        assertTrue(built > 10_000 && built < 25_000, built + " documents were built");
    }

    /** The text shows the order of the keys, which is the order of the violations. */
    private static String describe(SchemaDocument document) {
        return document.json() + " from "
                + Stream.of("db", "db/url", "db/max-size", "hosts", "hosts/[0]", "level", "regions/eu")
                        .map(path -> document.sourceOf(PropertyNames.keys(path)))
                        .toList();
    }
}
