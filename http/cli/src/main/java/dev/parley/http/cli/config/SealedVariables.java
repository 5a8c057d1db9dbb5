package dev.parley.http.cli.config;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dev.parley.coordination.config.layer.EntryLeaf;
import dev.parley.coordination.config.layer.LineForms;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.cli.config.files.OpenedSecrets;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import dev.parley.store.data.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Keeps sealed texts out of the form {@code env}, whose reader would take them for the secrets themselves. */
final class SealedVariables {
    private static final int NAMES_SHOWN_MAX = 10;

    private SealedVariables() {}

    /** @throws CommandFailure if a variable is sealed */
    static void requireNone(String envFile) {
        Set<String> names = Maps.filterValues(LineForms.parseEnv(envFile), SealedText::isSealed)
                .keySet();
        if (!names.isEmpty()) {
            int more = names.size() - NAMES_SHOWN_MAX;
            throw new CommandFailure(
                            ExitCode.FAILED,
                            "a program would get a sealed text instead of the secret in "
                                    + String.join(", ", Iterables.limit(names, NAMES_SHOWN_MAX))
                                    + (more > 0 ? " and " + more + " more" : ""))
                    .withAdvice(
                            "To print the secrets as plain text, add --open-secrets. To keep them sealed, use another form, such as --as properties.");
        }
    }

    /** The variables of a prefix with their secrets opened. A node opens the secrets of a prefix only one entry at a time. */
    static String opened(AskingCommand command, NodeAnswer envFile, String prefix) {
        Map<String, String> variables = LineForms.parseEnv(envFile.text());
        String revision = "?revision=" + envFile.revision();
        Map<String, String> secrets = new HashMap<>();
        command.get("/v1/config" + revision + "&prefix=" + Percent.encode(prefix))
                .json()
                .forEachEntry((path, value) -> {
                    if (SealedText.occursIn(value)) {
                        List<EntryLeaf> sealed = EntryLeaf.of(path, value);
                        List<EntryLeaf> plain = EntryLeaf.of(path, OpenedSecrets.open(command, path, revision));
                        for (int i = 0; i < sealed.size(); i++) {
                            secrets.put(
                                    sealed.get(i).value().asString(""),
                                    plain.get(i).value().asString(""));
                        }
                    }
                });
        variables.replaceAll((name, value) -> open(name, value, text -> secrets.getOrDefault(text, text)));
        String opened = LineForms.env(variables);
        requireNone(opened);
        return opened;
    }

    /** @param value a list or an object is one JSON text */
    private static String open(String name, String value, UnaryOperator<String> secrets) {
        if (!SealedText.isSealed(value)) {
            return value;
        }
        String opened = value.startsWith("[") || value.startsWith("{")
                ? SealedText.replace(Bytes.utf8(value), secrets).utf8()
                : secrets.apply(value);
        if (opened.indexOf('\0') >= 0) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    name + " contains a NUL character, which is not allowed in an environment variable");
        }
        return opened;
    }
}
