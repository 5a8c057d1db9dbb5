package dev.parley.coordination.config.layer;

import com.google.common.collect.Maps;
import dev.parley.store.config.Spellings;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

/**
 * An application's configuration as environment variables. Every name is delivered in capitals, and of the names that become one variable,
 * such as {@code db.pool} and {@code DB_POOL}, the strongest layer's wins. A top-level key that already is the name of a variable, such as
 * {@code http_proxy}, is delivered under that name too. Within one layer, {@link VariableRivals} decides.
 */
public final class ConfigVariables {
    /** Linux starts no program with a longer variable, counting its name, the equals sign and a final NUL. */
    public static final int VARIABLE_BYTES_MAX = 128 << 10;

    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final Pattern LOWER_CASE_WORD = Pattern.compile("[a-z0-9]+");
    private static final Pattern INDEX = Pattern.compile("_[0-9]+(?=_|$)");

    private final List<Scalar> variables = new ArrayList<>();
    private final List<Clash> clashes = new ArrayList<>();
    private final Map<String, String> namesByVariable = new HashMap<>();
    private final VariableRivals rivals;

    ConfigVariables(List<Property> definitions, List<ConfigLine> lines) {
        Map<String, List<ConfigLine>> spellings = ConfigLine.group(lines, Spellings::variable);
        var sorted = new TreeMap<>(spellings);
        dropReplacedLists(sorted);
        rivals = new VariableRivals(definitions, sorted);
        clashes.addAll(rivals.clashes());
        spellings.values().removeIf(List::isEmpty);
        spellings.forEach(this::add);
    }

    /** @throws UnrepresentableConfig if the lists have too many elements */
    public static ConfigVariables of(MergedConfig config) {
        return new ConfigVariables(config.definitions(), config.lines());
    }

    /** A layer that overrides the first element of a list replaces the whole list, so that a shorter list inherits no tail. */
    private void dropReplacedLists(NavigableMap<String, List<ConfigLine>> spellings) {
        Map<String, ConfigLine> replacements = new TreeMap<>();
        for (List<ConfigLine> group : spellings.values()) {
            if (group.getFirst().rank() > group.getLast().rank()) {
                group.forEach(line -> line.startedList()
                        .ifPresent(list -> replacements.merge(
                                Spellings.variable(list),
                                group.getFirst(),
                                BinaryOperator.maxBy(Comparator.comparingInt(ConfigLine::rank)))));
            }
        }
        replacements.forEach(
                (list, replacement) -> elementsOf(list, spellings).values().forEach(group -> {
                    while (!group.isEmpty() && group.getLast().rank() < replacement.rank()) {
                        clashes.add(new Clash(
                                Clash.Kind.VARIABLE,
                                replacement.source(),
                                group.removeLast().source()));
                    }
                }));
    }

    /** Whether the variable contains an index, as {@code HOSTS_0} does. Only such a variable can be an element of a list. */
    static boolean mayBeElement(String variable) {
        return INDEX.matcher(variable).find();
    }

    /** The variables such as {@code HOSTS_0} and {@code HOSTS_1_PORT}, for the list {@code HOSTS}. */
    static <T> Map<String, T> elementsOf(String list, NavigableMap<String, T> variables) {
        return Maps.filterKeys(
                variables.subMap(list + "_0", list + "_" + (char) ('9' + 1)),
                variable -> INDEX.matcher(variable.substring(list.length())).lookingAt());
    }

    private void add(String capitals, List<ConfigLine> spellings) {
        int rank = spellings.getFirst().rank();
        // Lines are sorted by name, so a name in capitals precedes those that differ from it only in case.
        ConfigLine winner = spellings.getFirst();
        variables.add(winner.named(capitals));
        namesByVariable.put(capitals, spellings.getLast().name());
        for (ConfigLine line : spellings) {
            boolean keepsName = !line.name().equals(capitals) && isVariableName(line.name());
            if (keepsName) {
                variables.add((line.rank() == rank ? line : winner).named(line.name()));
            }
            if ((keepsName || line.rank() < rank) && !line.hasValueOf(winner)) {
                clashes.add(new Clash(Clash.Kind.VARIABLE, winner.source(), line.source()));
            }
        }
    }

    /** Whether a shell accepts the name for a variable. */
    public static boolean isVariableName(String name) {
        return VARIABLE.matcher(name).matches();
    }

    /**
     * Whether the form {@code env} has a top-level key under its own name. A word such as {@code path} or {@code status} is usually a key of
     * a YAML file, and would overwrite a variable of the script that sources the form.
     */
    public static boolean isKeptInFile(String name) {
        return isVariableName(name) && !LOWER_CASE_WORD.matcher(name).matches();
    }

    /** @throws UnrepresentableConfig if a value contains NUL */
    public Map<String, String> environment() {
        return LineForms.variables(variables, name -> name);
    }

    /** The form {@code env}, in the order of the configuration. It fails in the same cases as {@link #environment}. */
    String text(MergedConfig config) {
        Map<String, String> all = LineForms.variables(
                config.inOrder(variables, variable -> namesByVariable.getOrDefault(variable.name(), variable.name())),
                name -> name);
        return LineForms.env(Maps.filterEntries(
                all,
                variable -> isKeptInFile(variable.getKey())
                        || !variable.getValue().equals(all.get(Spellings.variable(variable.getKey())))));
    }

    /**
     * Returns how many bytes a variable takes in the environment of a process.
     *
     * @throws UnrepresentableConfig if no process can be given the variable
     */
    public static int requirePassable(String name, String value, Charset charset) {
        if (!charset.newEncoder().canEncode(value)) {
            throw new UnrepresentableConfig(
                    "The variable " + name + " contains a character that the locale's encoding " + charset
                            + " cannot represent.",
                    false);
        }
        int bytes = (name + "=" + value).getBytes(charset).length + 1;
        if (bytes > VARIABLE_BYTES_MAX) {
            throw new UnrepresentableConfig("The variable " + name + " is larger than 128 KiB; use --file.", true);
        }
        return bytes;
    }

    Set<Precedence> precedences() {
        return rivals.precedences();
    }

    List<Clash> clashes() {
        return clashes;
    }
}
