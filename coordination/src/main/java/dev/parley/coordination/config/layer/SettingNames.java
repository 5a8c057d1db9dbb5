package dev.parley.coordination.config.layer;

import com.google.common.base.CharMatcher;
import dev.parley.store.config.Spellings;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether two dotted names are spellings of one setting.
 *
 * <p>The normal forms of {@link Spellings} only say that some program could confuse two names. That is enough for a warning, but not for a
 * write, because the keys of a map are data: {@code shop-1-12} and {@code shop-11-2} are two shops. Nothing marks a section as a map, so
 * names are separate settings unless they follow one of two conventions:
 *
 * <ul>
 *   <li>One is the environment variable for the other, as {@code DB_POOL} is for {@code db.pool}.
 *   <li>Their keys have the same words in another style, as {@code pool.max-size} and {@code pool.maxSize} do.
 * </ul>
 */
public final class SettingNames {
    private static final String HUMP = "(?<=[\\p{Ll}0-9])(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}\\p{Ll})";

    /** A dash before a digit may be a sign, and so belongs to its word. */
    private static final Pattern WORD_BOUNDARY = Pattern.compile(HUMP + "|-(?![0-9])");

    private static final Pattern WORD_OR_NUMBER_BOUNDARY =
            Pattern.compile(HUMP + "|-|(?<=\\p{L})(?=[0-9])|(?<=[0-9])(?=\\p{L})");
    private static final Pattern KEY = Pattern.compile("\\[[^]]*]?|[^.\\[]+");
    private static final Pattern VARIABLE = Pattern.compile("[A-Z_][A-Z0-9_]*|[a-z_][a-z0-9_]*");

    /** A variable turns any other character, such as a plus sign or an umlaut, into an underscore. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_.\\[\\]-]+");

    private static final CharMatcher SEPARATORS = CharMatcher.anyOf("/._-[]");

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^{}:]++)[:}]");

    private SettingNames() {}

    /** The names that a value refers to as {@code ${name}} or {@code ${name:default}}. */
    public static Stream<String> referencesIn(String text) {
        return REFERENCE.matcher(text).results().map(reference -> reference.group(1));
    }

    public static boolean areSpellings(String one, String other) {
        return one.equals(other) || isVariableFor(one, other) || isVariableFor(other, one) || haveSameWords(one, other);
    }

    /** What all spellings of a name or of a path have in common. */
    public static String letters(String name) {
        return lower(SEPARATORS.removeFrom(name));
    }

    /** Whether two spellings reach a program only as one variable, so that it gets only one of their values. */
    public static boolean mustAgree(String one, String other) {
        return Spellings.variable(one).equals(Spellings.variable(other))
                && !(ConfigVariables.isVariableName(one) && ConfigVariables.isVariableName(other));
    }

    /** Whether the name is written like an environment variable, in a single case. */
    public static boolean isVariable(String name) {
        return VARIABLE.matcher(name).matches();
    }

    private static boolean isVariableFor(String variable, String name) {
        String capitals = Spellings.variable(name);
        return PLAIN.matcher(name).matches()
                && (variable.equals(capitals) || (name.equals(lower(name)) && variable.equals(lower(capitals))));
    }

    private static boolean haveSameWords(String one, String other) {
        if (!Spellings.relaxed(one).equals(Spellings.relaxed(other))
                || !words(one).equals(words(other))) {
            return false;
        }
        // Within a section, keys that differ only in case are usually identifiers or units, such as Mb and MB.
        String[] keys = one.split("\\.", -1);
        String[] otherKeys = other.split("\\.", -1);
        for (int i = 1; i < keys.length; i++) {
            if (!keys[i].equals(otherKeys[i]) && keys[i].equalsIgnoreCase(otherKeys[i])) {
                return false;
            }
        }
        return true;
    }

    private static String words(String name) {
        return lower(WORD_BOUNDARY.matcher(name).replaceAll("_"));
    }

    /**
     * The name under which a stronger layer overrides a weaker one in a properties file. It is as relaxed as Spring's, except that a key with
     * a digit keeps the boundaries of its words and numbers.
     */
    static String property(String name) {
        if (!hasDigit(name)) {
            return Spellings.relaxed(name);
        }
        return KEY.matcher(name).replaceAll(match -> {
            String key = match.group();
            return Matcher.quoteReplacement(
                    hasDigit(key) && !key.startsWith("[")
                            ? lower(WORD_OR_NUMBER_BOUNDARY.matcher(key).replaceAll("_"))
                            : Spellings.relaxed(key));
        });
    }

    private static boolean hasDigit(String text) {
        return text.chars().anyMatch(Character::isDigit);
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
