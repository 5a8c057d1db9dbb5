package dev.parley.http.cli.shared.terminal;

import java.util.List;
import java.util.function.BiPredicate;

/** Words of a command line that leave no question: flags, each with a value. */
public final class PlainFlags {
    private PlainFlags() {}

    /**
     * Reads {@code --flag value} and {@code --flag=value}.
     *
     * @param taken gets each flag with its value, and says whether that was all right
     * @return false when there is anything else; then some flags may have been taken
     */
    public static boolean read(List<String> words, BiPredicate<String, String> taken) {
        for (int at = 0; at < words.size(); at++) {
            String word = words.get(at);
            int equals = word.indexOf('=');
            String flag = equals < 0 ? word : word.substring(0, equals);
            String value = equals >= 0 ? word.substring(equals + 1) : ++at < words.size() ? words.get(at) : "";
            boolean isPlain = flag.startsWith("--") && flag.length() > 2 && !value.isEmpty() && !value.startsWith("-");
            if (!isPlain || !taken.test(flag, value)) {
                return false;
            }
        }
        return true;
    }
}
