package dev.parley.coordination.process.command;

import dev.parley.coordination.process.Kind.Fault;
import dev.parley.coordination.process.kind.ArgumentReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A program that a node's configuration allows, with its whole argument list. What may vary are the places <code>{name}
 * </code> in the arguments; a value fills a part of one argument and never becomes two. No shell is involved. Immutable.
 *
 * @param line the program, then its arguments
 */
public record AllowedCommand(String name, List<String> line) {
    private static final Pattern PLACE = Pattern.compile("\\{([a-z][a-z0-9_]{0,63})}");
    private static final int VALUE_CHARS_MAX = 4_096;

    public AllowedCommand {
        line = List.copyOf(line);
        malformation(line).ifPresent(rule -> {
            throw new IllegalArgumentException("command " + name + " " + rule);
        });
    }

    /** Why this is no program with arguments, worded to follow its name; empty when it is one. */
    public static Optional<String> malformation(List<String> line) {
        if (line.isEmpty() || line.getFirst().isBlank()) {
            return Optional.of("must start with a program");
        }
        if (PLACE.matcher(line.getFirst()).find()) {
            return Optional.of("must not have a placeholder in the program name");
        }
        return line.stream().anyMatch(each -> each.indexOf('\0') >= 0)
                ? Optional.of("must not contain NUL")
                : Optional.empty();
    }

    /** The names of the places. */
    public SortedSet<String> places() {
        SortedSet<String> places = new TreeSet<>();
        line.forEach(argument -> PLACE.matcher(argument).results().forEach(found -> places.add(found.group(1))));
        return places;
    }

    /**
     * What is wrong with the values: each place must be filled, nothing else may be given, and no argument may begin with a
     * dash because of them, or it would be taken for an option.
     *
     * @param pointer to the values, for the faults
     */
    public List<Fault> faults(String pointer, Map<String, String> values) {
        List<Fault> faults = new ArrayList<>();
        Set<String> makingOptions = line.stream()
                .flatMap(argument -> makingAnOption(argument, values).stream())
                .collect(Collectors.toSet());
        for (String place : places()) {
            String value = values.get(place);
            if (value == null) {
                faults.add(new Fault(pointer + "/" + place, "is required"));
            } else if (value.length() > VALUE_CHARS_MAX || value.indexOf('\0') >= 0) {
                faults.add(new Fault(
                        pointer + "/" + place,
                        "must be at most " + VALUE_CHARS_MAX + " characters long and must not contain NUL"));
            } else if (makingOptions.contains(place)) {
                faults.add(new Fault(pointer + "/" + place, "must not produce an argument that starts with -"));
            }
        }
        values.keySet().stream()
                .filter(given -> !places().contains(given))
                .forEach(given -> faults.add(new Fault(
                        pointer + "/" + ArgumentReader.escaped(given), "is not a parameter of the command " + name)));
        return List.copyOf(faults);
    }

    /** The place at the beginning of an argument that brings a dash there, or uncovers one because it stays empty. */
    private static Optional<String> makingAnOption(String argument, Map<String, String> values) {
        Matcher place = PLACE.matcher(argument);
        for (int begin = 0; place.find() && place.start() == begin; begin = place.end()) {
            String value = values.getOrDefault(place.group(1), "");
            if (value.isEmpty() ? argument.startsWith("-", place.end()) : value.startsWith("-")) {
                return Optional.of(place.group(1));
            }
            if (!value.isEmpty()) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** The line to run. Only with values in which {@link #faults} found nothing. */
    public List<String> filled(Map<String, String> values) {
        return line.stream()
                .map(argument -> PLACE.matcher(argument)
                        .replaceAll(found -> Matcher.quoteReplacement(values.get(found.group(1)))))
                .toList();
    }
}
