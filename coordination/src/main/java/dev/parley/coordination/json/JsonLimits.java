package dev.parley.coordination.json;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;

/** The settings under which stored JSON was accepted and written. Jackson's own defaults change between its versions. */
public final class JsonLimits {
    private static final int DEPTH_MAX = 1_000;
    private static final int STRING_CHARS_MAX = 20_000_000;

    private JsonLimits() {}

    public static JsonFactoryBuilder factory() {
        return JsonFactory.builder()
                .configureForJackson2()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(DEPTH_MAX)
                        .maxStringLength(STRING_CHARS_MAX)
                        .build())
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(DEPTH_MAX)
                        .build());
    }
}
