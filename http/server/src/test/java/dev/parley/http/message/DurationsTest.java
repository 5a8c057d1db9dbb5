package dev.parley.http.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class DurationsTest {
    private static final Pattern DURATION = Pattern.compile("([0-9]{1,12})(ms|s|m|h)");
    private static final Map<String, Long> MILLIS = Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L);

    private static Optional<Duration> obvious(String text) {
        Matcher found = DURATION.matcher(text);
        return found.matches()
                ? Optional.of(Duration.ofMillis(Long.parseLong(found.group(1)) * MILLIS.get(found.group(2))))
                : Optional.empty();
    }

    @Test
    void aTextIsADurationOrNone() {
        Random random = new Random(1);
        String[] parts = {"0", "1", "90", "99999", "ms", "s", "m", "h", " ", "-", ".", "\u0661"};
        int durations = 0;
        for (int round = 0; round < 20_000; round++) {
            var text = new StringBuilder();
            random.ints(random.nextInt(5), 0, parts.length).forEach(part -> text.append(parts[part]));
            Optional<Duration> duration = Durations.parse(text.toString());
            assertEquals(obvious(text.toString()), duration, text::toString);
            durations += duration.isPresent() ? 1 : 0;
        }
        assertTrue(durations > 500, "durations: " + durations);
    }

    @Test
    void whatIsWrittenIsReadAsTheSame() {
        Random random = new Random(1);
        long[] units = {1, 1_000, 60_000, 3_600_000};
        for (int round = 0; round < 2_000; round++) {
            long unit = units[random.nextInt(units.length)];
            Duration duration = Duration.ofMillis(unit * random.nextInt(5_000));
            assertEquals(Optional.of(duration), Durations.parse(Durations.format(duration)));
        }
    }
}
