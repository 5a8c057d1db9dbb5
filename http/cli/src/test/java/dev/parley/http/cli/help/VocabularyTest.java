package dev.parley.http.cli.help;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.Main;
import dev.parley.http.cli.shared.terminal.Aliases;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Help, examples and advice say service, environment and instance, as the manual does. */
final class VocabularyTest {
    private static final Pattern ALIAS = Pattern.compile(Aliases.ALL.stream()
            .map(alias -> switch (alias.kind()) {
                        case COMMAND -> "parley ";
                        case OPTION -> "";
                        case FOLDER_LEVEL -> "--folders ";
                    }
                    + alias.word())
            .collect(Collectors.joining("|", "(", ")(?![\\w-])")));

    private static final Pattern FORMER_WORD = Pattern.compile("(?i)\\b(applications?|profiles?)\\b|<client>");

    /** Names that belong to Spring, HTTP or OpenID Connect. */
    private static final Pattern FOREIGN_NAME = Pattern.compile("application\\.yml|application/octet-stream"
            + "|\"application\"|Default: application\\.|profile expression|email and profile");

    @Test
    void noHelpHasAnAliasOrAFormerWord() {
        List<String> found = new ArrayList<>();
        for (CommandLine command : AliasesTest.commandsFrom(Main.commandLine()).toList()) {
            String help = FOREIGN_NAME
                    .matcher(command.getUsageMessage().replaceAll("\\s+", " "))
                    .replaceAll("");
            Stream.of(ALIAS, FORMER_WORD)
                    .flatMap(pattern -> pattern.matcher(help).results())
                    .forEach(match -> found.add(command.getCommandSpec().qualifiedName() + ": " + match.group()));
        }
        assertEquals(List.of(), found);
    }

    @Test
    void noExampleOrMessageHasAnAlias() throws IOException {
        List<String> found = new ArrayList<>();
        for (String tree : List.of("src/main", "../server/src/main/java", "../node/src/main", "../../docs/examples")) {
            try (Stream<Path> files = Files.walk(Path.of(tree))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                            .filter(line -> !line.contains("names = {") && !line.contains("new Alias("))
                            .filter(ALIAS.asPredicate())
                            .forEach(line -> found.add(file.getFileName() + ": " + line.strip()));
                }
            }
        }
        assertEquals(List.of(), found);
    }
}
