package dev.parley.http.cli.help;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.Main;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The help says service, environment and instance, as the manual does. */
final class VocabularyTest {
    private static final Pattern FORMER_WORD = Pattern.compile("(?i)\\b(applications?|profiles?)\\b|<client>");

    /** Names that belong to Spring, HTTP or OpenID Connect. */
    private static final Pattern FOREIGN_NAME = Pattern.compile("application\\.yml|application/octet-stream"
            + "|\"application\"|Default: application\\.|profile expression|email and profile");

    private static Stream<CommandLine> commandsFrom(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream().distinct().flatMap(VocabularyTest::commandsFrom));
    }

    @Test
    void noHelpHasAFormerWord() {
        List<String> found = new ArrayList<>();
        for (CommandLine command : commandsFrom(Main.commandLine()).toList()) {
            String help = FOREIGN_NAME
                    .matcher(command.getUsageMessage().replaceAll("\\s+", " "))
                    .replaceAll("");
            FORMER_WORD
                    .matcher(help)
                    .results()
                    .forEach(match -> found.add(command.getCommandSpec().qualifiedName() + ": " + match.group()));
        }
        assertEquals(List.of(), found);
    }
}
