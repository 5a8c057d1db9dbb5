package dev.parley.http.cli.config.files;

import com.google.common.base.Suppliers;
import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.text.UserText;
import dev.parley.http.cli.config.files.FileChange.Named;
import dev.parley.http.cli.config.files.format.ApparentFormat;
import dev.parley.http.node.config.ConfigException;
import dev.parley.store.data.Texts;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the new values of a file that are not what the file's author sees in it. */
final class ValueDoubts {
    private static final String SOPS = "ENC[AES256_GCM,";
    private static final String SPRING_CIPHER = "{cipher}";

    /** Enough of an encrypted value to find its line. */
    private static final int SEARCHED_CHARS = 40;

    /** In the indentation, around the first separator or at the end, where text copied from a web page has it. */
    private static final Pattern MISPLACED_SPACE =
            Pattern.compile("^[ \t-]*+(?:[\\w.\\[\\]/-]++ *+[:=]? *+)?\u00a0|\u00a0 *+$");

    /** Inside a sentence, or as a whole value such as a separator of digits, a no-break space is meant. */
    private static final Pattern SPACE_IN_VALUE = Pattern.compile("^(?:[\\w.-]++:|-)?\u00a0|\u00a0$");

    private static final Pattern SPACE_WITH_NEIGHBOURS = Pattern.compile("\\w{0,20}\u00a0+\\w{0,20}");
    private static final int SPACES_EXAMINED_MAX = 100;

    private final FileChange change;
    private final ConfigFile file;
    private final FileDoubts doubts;
    private final Supplier<List<String>> lines;

    ValueDoubts(FileChange change, FileDoubts doubts) {
        this.change = change;
        this.file = change.file();
        this.doubts = doubts;
        this.lines = Suppliers.memoize(() -> UserText.decode(file.name(), file.content(), ConfigException::new)
                .lines()
                .toList());
    }

    void check(ConvertedScalars converted, boolean restores) {
        // The keys of a misread file may be parts of its values, so no other sentence may name them.
        if (change.scalars().isEmpty() || checkFormat()) {
            return;
        }
        if (!restores) {
            checkEncryption();
        }
        checkSpaces();
        for (Named scalar : change.scalars()) {
            converted
                    .misread(change.prefix(), file, scalar.name())
                    .ifPresent(conversion -> add(
                            Doubt.MISREAD_VALUE,
                            conversion.line(),
                            "YAML reads the value of " + PlanReport.shown(scalar.name()) + " as "
                                    + conversion.misreading().orElseThrow()
                                    + "; quote it to keep the text, or write a plain number"));
        }
    }

    /** @return whether the file is in another format than its name says, and that garbles a new value */
    boolean checkFormat() {
        ApparentFormat other = file.format().misnamedAs(file.content()).orElse(null);
        if (other == null || change.scalars().stream().noneMatch(scalar -> isGarbled(scalar, other))) {
            return false;
        }
        add(
                Doubt.WRONG_FORMAT,
                other.lineIn(file.content()),
                other.mismatchWith(file.format()) + "; rename or convert it");
        return true;
    }

    /** Most lines of an INI file or an env file mean the same as properties. */
    private static boolean isGarbled(Named scalar, ApparentFormat actual) {
        return switch (actual) {
            case SECTIONS -> scalar.name().startsWith("[") || isQuoted(scalar);
            case ENV -> scalar.name().startsWith("export") || isQuoted(scalar);
            default -> true;
        };
    }

    private static boolean isQuoted(Named scalar) {
        return textOf(scalar).startsWith("\"") || textOf(scalar).startsWith("'");
    }

    private void checkEncryption() {
        checkEncryption(
                SOPS,
                " is encrypted with sops, and services would get the encrypted text; pipe the file through sops -d");
        checkEncryption(
                SPRING_CIPHER,
                " is encrypted for Spring Cloud Config, and services would get the encrypted text; replace it with the"
                        + " output of parley config seal");
    }

    private void checkEncryption(String marker, String explanation) {
        change.scalars().stream()
                .filter(scalar -> textOf(scalar).startsWith(marker))
                .findFirst()
                .ifPresent(scalar -> {
                    String beginning = Texts.beginning(textOf(scalar), SEARCHED_CHARS);
                    add(
                            Doubt.ENCRYPTED_VALUE,
                            firstLine(line -> line.contains(beginning)),
                            PlanReport.shown(scalar.name()) + explanation);
                });
    }

    /** A no-break space in quotes, in a comment or in a block of text is left alone, and so is one that is written as an escape. */
    private void checkSpaces() {
        change.scalars().stream()
                .map(ValueDoubts::aroundSpace)
                .filter(text -> !text.isEmpty())
                .limit(SPACES_EXAMINED_MAX)
                .mapToInt(text -> firstLine(line ->
                        line.contains(text) && MISPLACED_SPACE.matcher(line).find()))
                .filter(line -> line > 0)
                .min()
                .ifPresent(line -> add(
                        Doubt.MISREAD_VALUE,
                        line,
                        "a no-break space (U+00A0) would become part of a key or a value; replace it with an ordinary"
                                + " space"));
    }

    /** The text around a suspicious no-break space in the name or the value; empty if there is none. */
    private static String aroundSpace(Named scalar) {
        String value = textOf(scalar);
        boolean isInValue = value.length() > 1
                && !value.contains("\n")
                && SPACE_IN_VALUE.matcher(value).find();
        Matcher space = SPACE_WITH_NEIGHBOURS.matcher(isInValue ? value : scalar.name());
        return space.find() ? space.group() : "";
    }

    private static String textOf(Named scalar) {
        return scalar.value().isString() ? scalar.value().asString("") : "";
    }

    /** Counts from 1, and returns 0 if no line matches. */
    private int firstLine(Predicate<String> matches) {
        return IntStream.rangeClosed(1, lines.get().size())
                .filter(number -> matches.test(lines.get().get(number - 1)))
                .findFirst()
                .orElse(0);
    }

    private void add(Doubt kind, int line, String sentence) {
        doubts.add(kind, file.name() + (line > 0 ? ", line " + line : "") + ": " + sentence);
    }
}
