package dev.parley.http.cli.kv;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates the input of {@code etcdctl txn} into the JSON of {@code POST /v1/txn}. The input has three sections, each of which ends at an
 * empty line: the comparisons, the operations on success, and the operations on failure.
 */
final class EtcdctlTransaction {
    private static final List<String> SECTIONS = List.of("compare", "success", "failure");
    private static final Pattern COMPARISON = Pattern.compile(
            "(\\w+)\\s*\\(\\s*(\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+')\\s*\\)\\s*(!=|=|<|>)(.*)", Pattern.DOTALL);
    private static final Pattern WORD =
            Pattern.compile("\\s*+(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|'([^']*+)'|([^\\s\"']\\S*+))(?=\\s|$)");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");

    /** A quoted word is never a flag. */
    private record Word(String text, boolean isFlag) {}

    private EtcdctlTransaction() {}

    /** @throws CommandFailure with the number of the first line that is malformed */
    static ObjectNode parse(String text) {
        ObjectNode transaction = Endpoint.JSON.createObjectNode();
        int section = 0;
        int number = 0;
        for (String line : text.lines().map(String::strip).toList()) {
            number++;
            try {
                if (line.isEmpty()) {
                    section++;
                } else if (section < SECTIONS.size()) {
                    transaction
                            .withArrayProperty(SECTIONS.get(section))
                            .add(section == 0 ? comparison(line) : operation(line));
                } else {
                    throw malformed("there are too many empty lines; a transaction has three sections, separated by one"
                            + " empty line each");
                }
            } catch (CommandFailure wrong) {
                throw malformed("line " + number + ": " + wrong.getMessage());
            }
        }
        return transaction;
    }

    private static ObjectNode comparison(String line) {
        Matcher parts = COMPARISON.matcher(line);
        if (!parts.matches()) {
            throw malformed(
                    "expected a comparison such as value(\"key\") = \"text\"; an empty line comes before the operations");
        }
        String target =
                switch (parts.group(1).toLowerCase(Locale.ROOT)) {
                    case "value", "val" -> "value";
                    case "version", "ver" -> "version";
                    case "create", "c" -> "create_revision";
                    case "mod", "m" -> "mod_revision";
                    default -> throw malformed("the target of a comparison must be value, version, create or mod");
                };
        ObjectNode comparison = Endpoint.JSON
                .createObjectNode()
                .put("key", onlyWord(parts.group(2)))
                .put("target", target)
                .put("op", parts.group(3));
        String operand = onlyWord(parts.group(4));
        if (target.equals("value")) {
            return comparison.put(target, operand);
        }
        if (!operand.matches("\\d{1,18}")) {
            throw malformed(parts.group(1) + " must be compared with a number");
        }
        return comparison.put(target, Long.parseLong(operand));
    }

    private static ObjectNode operation(String line) {
        List<Word> words = words(line);
        String verb = words.removeFirst().text().toLowerCase(Locale.ROOT);
        List<String> flags = words.stream().filter(Word::isFlag).map(Word::text).toList();
        List<String> arguments =
                words.stream().filter(word -> !word.isFlag()).map(Word::text).toList();
        ObjectNode operation = Endpoint.JSON.createObjectNode();
        return switch (verb) {
            case "put" -> operation.set("put", put(arguments, flags));
            case "del" -> operation.set("delete", keyOrRange(verb, arguments, flags));
            case "get" -> {
                ObjectNode keys = keyOrRange(verb, arguments, flags);
                yield operation.set(keys.has("key") ? "get" : "range", keys);
            }
            default -> throw malformed("an operation must be put, get or del");
        };
    }

    private static ObjectNode put(List<String> arguments, List<String> flags) {
        if (arguments.size() != 2
                || flags.size() > 1
                || !flags.stream().allMatch(flag -> flag.startsWith("--lease="))) {
            throw malformed("put takes a key, a value and optionally --lease=<id>; quote a value that has spaces");
        }
        ObjectNode put =
                Endpoint.JSON.createObjectNode().put("key", arguments.get(0)).put("value", arguments.get(1));
        flags.forEach(flag -> put.put("lease", flag.substring("--lease=".length())));
        return put;
    }

    private static ObjectNode keyOrRange(String verb, List<String> arguments, List<String> flags) {
        ObjectNode keys = Endpoint.JSON.createObjectNode();
        if (arguments.size() == 1 && flags.isEmpty()) {
            return keys.put("key", arguments.get(0));
        }
        if (arguments.size() == 1 && flags.equals(List.of("--prefix"))) {
            return keys.put("prefix", arguments.get(0));
        }
        if (arguments.size() == 2 && flags.isEmpty()) {
            return keys.put("start", arguments.get(0)).put("end", arguments.get(1));
        }
        throw malformed(verb + " takes a key, a prefix with --prefix, or the start and the end of a range");
    }

    private static String onlyWord(String text) {
        List<Word> words = words(text.strip());
        if (words.size() != 1) {
            throw malformed("a comparison takes one key and one operand, each in quotes");
        }
        return words.getFirst().text();
    }

    private static List<Word> words(String text) {
        List<Word> words = new ArrayList<>();
        Matcher word = WORD.matcher(text);
        for (int at = 0; at < text.length(); at = word.end()) {
            if (!word.region(at, text.length()).lookingAt()) {
                throw malformed("a quote is not closed, or is not followed by a space");
            }
            if (word.group(1) != null) {
                words.add(new Word(unescape(word.group(1)), false));
            } else if (word.group(2) != null) {
                words.add(new Word(word.group(2), false));
            } else {
                words.add(new Word(word.group(3), word.group(3).startsWith("--")));
            }
        }
        return words;
    }

    private static String unescape(String quoted) {
        return ESCAPE.matcher(quoted)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        switch (escape.group(1)) {
                            case "n" -> "\n";
                            case "r" -> "\r";
                            case "t" -> "\t";
                            case "\"", "\\" -> escape.group(1);
                            default ->
                                throw malformed(
                                        "the only escapes are \\n, \\r, \\t, \\\" and \\\\; write other bytes as JSON with value_base64");
                        }));
    }

    private static CommandFailure malformed(String cause) {
        return new CommandFailure(ExitCode.USAGE, cause);
    }
}
