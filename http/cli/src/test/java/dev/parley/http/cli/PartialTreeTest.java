package dev.parley.http.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** A command line builds only the commands that it names, and a user cannot tell. */
@Tag("slow")
final class PartialTreeTest {
    private final Terminal terminal = Terminal.of(
            InputStream.nullInputStream(),
            StreamKind.OTHER,
            new StandardOutput(OutputStream.nullOutputStream(), StreamKind.OTHER),
            OutputStream.nullOutputStream(),
            Map.of());

    @Test
    void everyCommandIsBuiltAloneUnderEachOfItsNamesAndHasItsUsualHelp() {
        checkBelow(new CommandTree(terminal).line(), List.of());
    }

    private void checkBelow(CommandLine parent, List<String> path) {
        parent.getSubcommands().forEach((name, whole) -> {
            List<String> words = Stream.concat(path.stream(), Stream.of(name)).toList();
            CommandLine part = CommandTree.of(terminal, words).line();
            for (String word : words) {
                if (!word.equals("completion")) {
                    assertEquals(
                            1,
                            part.getSubcommands().values().stream().distinct().count(),
                            words::toString);
                }
                part = part.getSubcommands().get(word);
            }
            assertEquals(whole.getUsageMessage(), part.getUsageMessage());
            checkBelow(whole, words);
        });
    }
}
