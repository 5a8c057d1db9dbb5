package dev.parley.http.cli.config.files.format;

import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.text.UserText;
import dev.parley.http.node.config.ConfigException;
import dev.parley.http.node.config.InvisibleCharacters;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** The file extensions that Parley reads. Within a layer, a later constant overrides an earlier one, which for YAML and properties is the order of Spring. */
public enum FileFormat {
    TOML,
    JSON,
    JSONC,
    YAML,
    YML,
    PROPERTIES,
    ENV;

    /** As large as the largest export. */
    public static final int BYTES_MAX = 8 << 20;

    /** Bounds the memory that a parser needs for a file of many tiny lines or values. */
    static final int ITEMS_MAX = 250_000;

    static final String TOO_MANY = "the file has more than " + ITEMS_MAX + " lines, keys or values";
    static final int DEPTH_MAX = 100;
    static final String TOO_DEEP = "values are nested more than " + DEPTH_MAX + " levels deep";
    static final String NO_MAPPING = "the top level must be a mapping of keys to values";

    /** Dotenv files put their profile after the extension, as in {@code .env.production}. */
    private static final Pattern INNER_ENV = Pattern.compile("\\.env(?=[.-].)", Pattern.CASE_INSENSITIVE);

    public static Optional<FileFormat> of(String fileName) {
        return ofExtension(fileName).or(() -> INNER_ENV.matcher(fileName).find() ? Optional.of(ENV) : Optional.empty());
    }

    /** The name without the part that names its format: {@code shop.prod} for both {@code shop.prod.json} and {@code shop.env.prod}. */
    public static String stemOf(String fileName) {
        return ofExtension(fileName)
                .map(format -> fileName.substring(
                        0, fileName.length() - format.extension().length()))
                .orElseGet(() -> INNER_ENV.matcher(fileName).replaceFirst(""));
    }

    public static Optional<FileFormat> ofExtension(String fileName) {
        String name = fileName.toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(format -> name.endsWith(format.extension()))
                .findFirst();
    }

    /** All extensions, for messages. */
    public static String extensions() {
        return Arrays.stream(values()).map(FileFormat::extension).sorted().collect(Collectors.joining(", "));
    }

    /** Includes the dot. */
    public String extension() {
        return "." + name().toLowerCase(Locale.ROOT);
    }

    public boolean isJson() {
        return this == JSON || this == JSONC;
    }

    public FileValue.Syntax syntax() {
        return switch (this) {
            case PROPERTIES -> FileValue.Syntax.PROPERTIES;
            case ENV -> FileValue.Syntax.ENV;
            default -> FileValue.Syntax.TYPED;
        };
    }

    /** Whether Spring reads this format, so that a document can select profiles. */
    public boolean hasProfileDocuments() {
        return this == YAML || this == YML || this == PROPERTIES;
    }

    /**
     * @return the documents of the file, in order
     * @throws ConfigException when the content is malformed or exceeds a limit
     */
    public List<ObjectNode> parse(byte[] content, Diagnostics diagnostics) {
        return parse(content, false, diagnostics);
    }

    /** @param expandsVariables whether the references in an env file are replaced */
    public List<ObjectNode> parse(byte[] content, boolean expandsVariables, Diagnostics diagnostics) {
        Optional<ApparentFormat> other = ApparentFormat.ofHead(content).filter(format -> !format.fits(this));
        if (other.isPresent() && other.get().isUnusable()) {
            throw diagnostics.error(other.get().explanation());
        }
        if (content.length > BYTES_MAX) {
            throw diagnostics.error("the file is larger than " + (BYTES_MAX >> 20) + " MiB");
        }
        String text = UserText.decode(diagnostics.file(), content, ConfigException::new);
        // Apollo exports a namespace of properties that has no items as an empty list.
        if (this == PROPERTIES && text.strip().equals("[]")) {
            return List.of();
        }
        try {
            return parseDecoded(text, expandsVariables, other, diagnostics);
        } catch (ConfigException malformed) {
            var silent = new Diagnostics(diagnostics.file(), unused -> {});
            throw InvisibleCharacters.explain(
                    malformed, text, variant -> parseDecoded(variant, expandsVariables, other, silent));
        }
    }

    private List<ObjectNode> parseDecoded(
            String text, boolean expandsVariables, Optional<ApparentFormat> other, Diagnostics diagnostics) {
        if (other.isEmpty()) {
            return parse(text, expandsVariables, diagnostics);
        }
        if (other.get() == ApparentFormat.APOLLO_EXPORT) {
            return this == PROPERTIES
                    ? List.of(ApolloItems.properties(text, diagnostics))
                    : parse(ApolloItems.document(text, diagnostics), expandsVariables, diagnostics);
        }
        return parseMisnamed(text, expandsVariables, other.get(), diagnostics);
    }

    private List<ObjectNode> parseMisnamed(
            String text, boolean expandsVariables, ApparentFormat other, Diagnostics diagnostics) {
        try {
            // The parser's warnings would quote what it takes for keys, which may be parts of values.
            return parse(text, expandsVariables, isStrict() ? diagnostics : diagnostics.withoutWarnings());
        } catch (ConfigException malformed) {
            throw new ConfigException(malformed.getMessage() + "; " + other.mismatchWith(this));
        }
    }

    /** These parsers refuse other formats, so a file that they accept has such text only in a value or comment. */
    private boolean isStrict() {
        return this == ENV || this == TOML || isJson();
    }

    /** The format that the content plainly has, if the parser of this format would accept it all the same. */
    public Optional<ApparentFormat> misnamedAs(byte[] content) {
        return isStrict()
                ? Optional.empty()
                : ApparentFormat.ofHead(content)
                        .filter(other -> !other.fits(this) && other != ApparentFormat.APOLLO_EXPORT);
    }

    private List<ObjectNode> parse(String text, boolean expandsVariables, Diagnostics diagnostics) {
        checkLines(text, diagnostics);
        return switch (this) {
            case TOML -> List.of(TomlFile.parse(text, diagnostics));
            case JSON, JSONC -> JsonFile.parse(text, diagnostics);
            case YAML, YML -> YamlFile.parse(text, diagnostics);
            case PROPERTIES -> PropertiesFile.parse(text, diagnostics);
            case ENV -> List.of(EnvFile.parse(text, expandsVariables, diagnostics));
        };
    }

    private static void checkLines(String text, Diagnostics diagnostics) {
        if (text.lines().count() > ITEMS_MAX) {
            throw diagnostics.error(ITEMS_MAX + 1, TOO_MANY);
        }
    }
}
