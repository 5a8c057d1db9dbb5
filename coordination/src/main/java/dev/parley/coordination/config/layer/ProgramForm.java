package dev.parley.coordination.config.layer;

import dev.parley.coordination.json.JsonMembers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The forms in which a program can read its configuration. */
public enum ProgramForm {
    FLAT("application/json"),
    TREE("application/json"),
    YAML("application/yaml"),
    PROPERTIES("text/plain; charset=utf-8"),
    ENV("text/plain; charset=utf-8");

    private final String mediaType;

    ProgramForm(String mediaType) {
        this.mediaType = mediaType;
    }

    /** @param name a value of the parameter {@code as} */
    public static Optional<ProgramForm> named(String name) {
        return Arrays.stream(values())
                .filter(form -> form.name().toLowerCase(Locale.ROOT).equals(name))
                .findFirst();
    }

    public String mediaType() {
        return mediaType;
    }

    /** @throws UnrepresentableConfig when this form cannot hold the configuration */
    public byte[] render(MergedConfig config) {
        return switch (this) {
            case FLAT -> flat(config);
            case TREE -> config.tree().json();
            case YAML -> config.tree().yaml().getBytes(StandardCharsets.UTF_8);
            case PROPERTIES ->
                LineForms.properties(config.inOrder(config.relaxedScalars(), Scalar::name))
                        .getBytes(StandardCharsets.UTF_8);
            case ENV -> ConfigVariables.of(config).text(config).getBytes(StandardCharsets.UTF_8);
        };
    }

    private static byte[] flat(MergedConfig config) {
        return JsonMembers.render(json -> config.inOrder(config.properties(), Property::name)
                .forEach(property -> json.value(property.name(), property.json())));
    }
}
