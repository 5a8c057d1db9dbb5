package dev.parley.coordination.process.cron;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.field.CronField;
import com.cronutils.model.field.CronFieldName;
import com.cronutils.model.field.expression.FieldExpression;
import com.cronutils.model.field.expression.On;
import com.cronutils.model.field.value.IntegerFieldValue;
import com.cronutils.parser.CronParser;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The dates and times of day that a cron expression names, on a clock without a time zone. The library only parses the
 * expression, because its own search drops times in a skipped hour and joins the days in another way than cron. Immutable.
 *
 * @param days the dates, whatever their month
 * @param repeating whether seconds, minutes or hours begin with {@code *}, which matters when the clock is changed
 */
record CronExpression(
        BitSet seconds, BitSet minutes, BitSet hours, BitSet months, Predicate<LocalDate> days, boolean repeating) {
    /** The schedule of a job that runs only on request. */
    static final String MANUAL = "@manual";

    /** Dates fall on the same days of the week again after this time. */
    static final int CALENDAR_YEARS = 400;

    private static final CronExpression NEVER =
            new CronExpression(new BitSet(), new BitSet(), new BitSet(), new BitSet(), date -> false, false);
    private static final int FIELDS_WITH_SECONDS = 6;
    private static final FieldExpression ON_THE_MINUTE = new On(new IntegerFieldValue(0));

    /** What cron knows them for. */
    private static final Map<String, String> NICKNAMES = Map.of(
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *",
            "@monthly", "0 0 1 * *",
            "@weekly", "0 0 * * 0",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@hourly", "0 * * * *");

    private static final Pattern STEP_OF_ONE = Pattern.compile("(?<![^\\s,])(\\w+)/0*1(?![^\\s,])");
    private static final Pattern RANGE_FROM_SUNDAY =
            Pattern.compile("(?i)(?<![^,])(SUN|7)-(?=([0-6]|MON|TUE|WED|THU|FRI|SAT)\\b)");
    private static final Pattern STEP_FROM_SEVEN = Pattern.compile("(?<![^,])7/1(?![^,])");

    /**
     * Five fields join day of month and day of week as cron does: both must match if one begins with {@code *}, otherwise one
     * is enough. With six fields both must match, as other programs have it that know seconds.
     *
     * @param given five fields from the minute on, or six from the second on, or a nickname such as {@code @daily}
     * @throws IllegalArgumentException when it is none; the message says why
     */
    static CronExpression parse(String given) {
        if (given.strip().equals(MANUAL)) {
            return NEVER;
        }
        String expression = NICKNAMES.getOrDefault(given.strip(), given);
        if (expression.strip().startsWith("@")) {
            throw new IllegalArgumentException("the supported shortcuts are "
                    + String.join(", ", new TreeSet<>(NICKNAMES.keySet())) + " and " + MANUAL);
        }
        try {
            return of(split(expression));
        } catch (IndexOutOfBoundsException | UnsupportedOperationException unchecked) {
            // The library does not check everything, as in "1-5/" or "1|2".
            throw new IllegalArgumentException(
                    "a field is incomplete, or has a character that it cannot have", unchecked);
        }
    }

    /** What version 1.5 made of an expression: it read {@code N/1} as {@code N}. */
    static String withoutStepsOfOne(String given) {
        return STEP_OF_ONE.matcher(given).replaceAll("$1");
    }

    /** Whether version 1.5 accepts a valid expression, and finds the same times. */
    static boolean isSameInVersion15(String given) {
        List<String> texts = split(given);
        return !given.strip().equals(MANUAL)
                && !STEP_OF_ONE.matcher(given).find()
                && respelled(texts).equals(texts);
    }

    private static List<String> split(String expression) {
        return List.of(expression.strip().split("\\s+"));
    }

    /**
     * Rewrites what the library refuses or misreads. It knows {@code ?} only beside seconds, takes Sunday for 7 in a range but for 0
     * before a step, and has no step as long as a whole field. A longer step stays refused, because 90 does not mean every 90 minutes.
     */
    private static List<String> respelled(List<String> given) {
        List<String> texts = new ArrayList<>(given);
        if (texts.size() != FIELDS_WITH_SECONDS && texts.size() != FIELDS_WITH_SECONDS - 1) {
            return texts;
        }
        int weekdays = texts.size() - 1;
        int hours = weekdays - 3;
        texts.subList(0, hours).replaceAll(text -> text.matches("[*0]/60") ? "0" : text);
        texts.set(hours, texts.get(hours).matches("[*0]/24") ? "0" : texts.get(hours));
        if (texts.size() != FIELDS_WITH_SECONDS) {
            texts.subList(2, texts.size()).replaceAll(text -> text.equals("?") ? "*" : text);
            texts.set(weekdays, RANGE_FROM_SUNDAY.matcher(texts.getLast()).replaceAll("0-"));
        }
        texts.set(weekdays, STEP_FROM_SEVEN.matcher(texts.getLast()).replaceAll("7"));
        return texts;
    }

    private static CronExpression of(List<String> texts) {
        boolean withSeconds = texts.size() == FIELDS_WITH_SECONDS;
        CronType type = withSeconds ? CronType.SPRING53 : CronType.UNIX;
        Map<CronFieldName, CronField> fields = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(type))
                .parse(String.join(" ", respelled(texts)))
                .validate()
                .retrieveFieldsAsMap();
        List<Boolean> stars = texts.stream()
                .map(text -> text.startsWith("*") || text.equals("?"))
                .toList();
        int hour = withSeconds ? 2 : 1;
        Predicate<LocalDate> ofMonth = DayFields.ofMonth(expression(fields, CronFieldName.DAY_OF_MONTH));
        Predicate<LocalDate> ofWeek = DayFields.ofWeek(expression(fields, CronFieldName.DAY_OF_WEEK));
        boolean both = withSeconds || stars.get(hour + 1) || stars.getLast();
        return new CronExpression(
                FieldValues.SECONDS.of(withSeconds ? expression(fields, CronFieldName.SECOND) : ON_THE_MINUTE),
                FieldValues.MINUTES.of(expression(fields, CronFieldName.MINUTE)),
                FieldValues.HOURS.of(expression(fields, CronFieldName.HOUR)),
                FieldValues.MONTHS.of(expression(fields, CronFieldName.MONTH)),
                both ? ofMonth.and(ofWeek) : ofMonth.or(ofWeek),
                stars.subList(0, hour + 1).contains(true));
    }

    private static FieldExpression expression(Map<CronFieldName, CronField> fields, CronFieldName name) {
        return Objects.requireNonNull(fields.get(name)).getExpression();
    }

    /** The first time from a whole second on; empty when there is none, as for 30 February. */
    Optional<LocalDateTime> from(LocalDateTime start) {
        if (isDay(start.toLocalDate())) {
            Optional<LocalTime> today = timeFrom(start.toLocalTime());
            if (today.isPresent()) {
                return today.map(start.toLocalDate()::atTime);
            }
        }
        return dayFrom(start.toLocalDate().plusDays(1))
                .flatMap(day -> timeFrom(LocalTime.MIDNIGHT).map(day::atTime));
    }

    private boolean isDay(LocalDate date) {
        return months.get(date.getMonthValue()) && days.test(date);
    }

    private Optional<LocalDate> dayFrom(LocalDate start) {
        LocalDate end = start.plusYears(CALENDAR_YEARS);
        for (LocalDate day = start; !months.isEmpty() && day.isBefore(end); ) {
            if (isDay(day)) {
                return Optional.of(day);
            }
            day = months.get(day.getMonthValue())
                    ? day.plusDays(1)
                    : day.withDayOfMonth(1).plusMonths(1);
        }
        return Optional.empty();
    }

    private Optional<LocalTime> timeFrom(LocalTime start) {
        for (int hour = hours.nextSetBit(start.getHour()); hour >= 0; hour = hours.nextSetBit(hour + 1)) {
            boolean sameHour = hour == start.getHour();
            int minute = minutes.nextSetBit(sameHour ? start.getMinute() : 0);
            for (; minute >= 0; minute = minutes.nextSetBit(minute + 1)) {
                boolean sameMinute = sameHour && minute == start.getMinute();
                int second = seconds.nextSetBit(sameMinute ? start.getSecond() : 0);
                if (second >= 0) {
                    return Optional.of(LocalTime.of(hour, minute, second));
                }
            }
        }
        return Optional.empty();
    }
}
