package dev.parley.http.cli.run;

import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.NginxDirectives;
import dev.parley.coordination.config.layer.ProgramForm;
import dev.parley.coordination.config.layer.ReaderWarnings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Chooses the form of {@code --file} by the file's ending. */
final class FileForm {
    static final String ENDINGS = ".env, .properties, .json, .yml, .yaml or .conf";

    private FileForm() {}

    /** What writes the content of such a file; empty if the ending is unknown. */
    static Optional<Function<MergedConfig, String>> of(Path file) {
        return switch (ending(file)) {
            case ".env" -> text(ProgramForm.ENV);
            case ".properties" -> text(ProgramForm.PROPERTIES);
            case ".json" -> text(ProgramForm.TREE);
            case ".yml", ".yaml" -> text(ProgramForm.YAML);
            case ".conf" -> Optional.of(NginxDirectives::render);
            default -> Optional.empty();
        };
    }

    /** Where such a file may not mean what the layers say. */
    static List<String> warnings(Path file, String content, MergedConfig config) {
        return switch (ending(file)) {
            case ".conf" -> NginxDirectives.warnings(config);
            case ".env" -> ReaderWarnings.ofEnvFile(content);
            case ".properties" -> List.of();
            default -> ReaderWarnings.ofTree(config);
        };
    }

    private static String ending(Path file) {
        String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        return name.substring(Math.max(name.lastIndexOf('.'), 0));
    }

    private static Optional<Function<MergedConfig, String>> text(ProgramForm form) {
        return Optional.of(config -> new String(form.render(config), StandardCharsets.UTF_8));
    }
}
