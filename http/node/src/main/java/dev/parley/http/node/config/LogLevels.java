package dev.parley.http.node.config;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The setting {@code logging.level}.
 *
 * @param byLogger the levels of single loggers, by package, by class, or by the short name that the log shows
 */
public record LogLevels(Level general, Map<String, Level> byLogger) {
    private static final Pattern ITEM = Pattern.compile("(?i)([\\w.$]+=)?(error|warn|info|debug|trace)");

    static boolean isItem(String item) {
        return ITEM.matcher(item).matches();
    }

    /** @param items each a level, or {@code logger=level} */
    public static LogLevels parse(List<String> items) {
        Level general = Level.INFO;
        Map<String, Level> byLogger = new HashMap<>();
        for (String item : items) {
            int separator = item.indexOf('=');
            Level level = Level.valueOf(item.substring(separator + 1).toUpperCase(Locale.ROOT));
            if (separator < 0) {
                general = level;
            } else {
                byLogger.put(item.substring(0, separator), level);
            }
        }
        return new LogLevels(general, Map.copyOf(byLogger));
    }

    /** The most specific name decides. */
    public Level of(String logger) {
        Level level = ofClass(logger);
        for (int end = logger.length(); level == null && end > 0; end = logger.lastIndexOf('.', end - 1)) {
            level = byLogger.get(logger.substring(0, end));
        }
        return level == null ? general : level;
    }

    /** A class also answers to its name in the parent package, so that a setting survives the split of a package. */
    private @Nullable Level ofClass(String logger) {
        int lastDot = logger.lastIndexOf('.');
        String name = logger.substring(lastDot + 1);
        String inParent = logger.substring(0, logger.lastIndexOf('.', lastDot - 1) + 1) + name;
        return byLogger.getOrDefault(name, byLogger.getOrDefault(logger, byLogger.get(inParent)));
    }

    public Level lowest() {
        return byLogger.values().stream().reduce(general, (a, b) -> a.toInt() <= b.toInt() ? a : b);
    }
}
