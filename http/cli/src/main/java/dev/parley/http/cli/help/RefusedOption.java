package dev.parley.http.cli.help;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Names the flag whose value a node has refused. The node only knows the parameter or field that the command made of that flag. */
public final class RefusedOption {
    private RefusedOption() {}

    /** Returns other failures unchanged. */
    public static CommandFailure explain(CommandFailure failure, ParseResult command) {
        if (!failure.type().equals("malformed-parameter") && !failure.type().equals("malformed-field")) {
            return failure;
        }
        String field = failure.problem().path("field").asString("").replaceFirst("^/", "");
        OptionSpec option = command.matchedOption("--" + field.replace('_', '-'));
        // A detail that begins with the bare name follows the title.
        Matcher sentence = Pattern.compile(
                        "(?:[^:]*: |The (?:parameter|field) )\"?" + Pattern.quote(field) + "\"? (must .*)")
                .matcher(String.valueOf(failure.getMessage()));
        if (option == null || !sentence.matches()) {
            return failure;
        }
        String flag = option.longestName();
        // The rule for a field also describes its JSON form, which the command takes care of.
        String rule = sentence.group(1).replace(": a string with a whole number", ": a whole number");
        CommandFailure named = failure.withMessage(flag + " " + rule);
        String given = String.join(",", option.originalStringValues()).strip();
        return rule.startsWith("must be a duration") && given.matches("[1-9]\\d*")
                ? named.withAdvice("For " + given + " seconds, write " + flag + " " + given + "s.")
                : named;
    }
}
