package dev.parley.http.message;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The header {@code Accept}, RFC 9110 section 12.5.1: the types of an answer that a client takes, and which it prefers. A malformed
 * weight counts as none.
 */
public final class AcceptedTypes {
    private static final Pattern WEIGHT = Pattern.compile("[qQ]=(0(?:\\.\\d{0,3})?|1(?:\\.0{0,3})?)");

    /**
     * @param types a type, all subtypes of one such as {@code text/*}, or all types
     * @param weight 0 for what is not taken, up to 1
     */
    private record Range(String types, double weight) {}

    private final List<Range> ranges = new ArrayList<>();

    /** @param lines of the header, none when the client did not send it */
    public AcceptedTypes(List<String> lines) {
        for (String line : lines) {
            for (String element : line.toLowerCase(Locale.ROOT).split(",")) {
                String[] parts = element.split(";", -1);
                if (!parts[0].isBlank()) {
                    ranges.add(new Range(parts[0].strip(), weight(parts)));
                }
            }
        }
    }

    private static double weight(String[] parts) {
        for (int i = 1; i < parts.length; i++) {
            Matcher weight = WEIGHT.matcher(parts[i].strip());
            if (weight.matches()) {
                return Double.parseDouble(weight.group(1));
            }
        }
        return 1;
    }

    /** Whether the first type weighs more, or as much and is named before the other. Types are in lower case. */
    public boolean prefers(String type, String other) {
        double first = weightOf(type);
        double second = weightOf(other);
        return first == second ? first > 0 && placeOf(type) < placeOf(other) : first > second;
    }

    /** Whether the client takes this type and no other. */
    public boolean isOnly(String type) {
        List<String> taken = ranges.stream()
                .filter(range -> range.weight() > 0)
                .map(Range::types)
                .distinct()
                .toList();
        return taken.equals(List.of(type));
    }

    /** The most specific range decides. */
    private double weightOf(String type) {
        for (String types : List.of(type, type.substring(0, type.indexOf('/')) + "/*", "*/*")) {
            int place = placeOf(types);
            if (place < ranges.size()) {
                return ranges.get(place).weight();
            }
        }
        return 0;
    }

    /** The number of ranges when it is not named. */
    private int placeOf(String types) {
        int place = 0;
        while (place < ranges.size() && !ranges.get(place).types().equals(types)) {
            place++;
        }
        return place;
    }
}
