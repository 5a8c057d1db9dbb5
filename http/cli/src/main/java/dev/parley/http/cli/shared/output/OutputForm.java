package dev.parley.http.cli.shared.output;

import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The flags that choose the form of what a command prints. */
public final class OutputForm {
    private static final String TABLE = "table";
    private static final String JSON = "json";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    private String chosen = "";

    /** For shells that complete lines. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of(TABLE, JSON).iterator();
        }
    }

    // Reflection returns methods in no fixed order, so the help would list these two options differently from run to
    // run.
    @Option(
            names = {"-o", "--output"},
            order = 1,
            paramLabel = "<format>",
            completionCandidates = Names.class,
            description = "The output format: table or json. With json, errors are also printed as JSON.")
    void choose(String given) {
        String form = given.strip().toLowerCase(Locale.ROOT);
        if (!form.equals(TABLE) && !form.equals(JSON)) {
            throw new ParameterException(command.commandLine(), "--output must be table or json, but was " + given);
        }
        if (!chosen.isEmpty() && !chosen.equals(form)) {
            throw new ParameterException(command.commandLine(), "--json and --output table cannot be combined");
        }
        chosen = form;
    }

    @Option(names = "--json", order = 2, description = "Shorthand for --output json.")
    void json(boolean given) {
        if (given) {
            choose(JSON);
        }
    }

    public boolean isJson() {
        return chosen.equals(JSON);
    }

    public boolean isTable() {
        return chosen.equals(TABLE);
    }

    /** Whether a command line asks for JSON, which may be one that no command takes. */
    public static boolean isJson(List<String> arguments) {
        int end = arguments.indexOf("--");
        String before = "";
        for (String argument : end < 0 ? arguments : arguments.subList(0, end)) {
            boolean isForm = before.equals("-o") || before.equals("--output");
            String form = isForm ? argument : argument.replaceFirst("^(--output=|-o=?)", "");
            if (argument.equals("--json") || form.equalsIgnoreCase(JSON) && (isForm || !form.equals(argument))) {
                return true;
            }
            before = argument;
        }
        return false;
    }
}
