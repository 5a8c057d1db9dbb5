package dev.parley.http.cli.help;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands and options that name services, environments and instances. */
final class ServiceWordsTest {
    @Test
    void servicesAreListedWithTheEnvironmentsThatTheUserMayRead(@TempDir Path directory) throws IOException {
        try (var node = new ProtectedNode(directory)) {
            node.output("admin", "config unprotect --env prod");
            for (String path : List.of("orders/eu/a", "orders/_base/a", "cart/_base/a", "application/eu/b", "db/c")) {
                node.output("admin", "config set " + path + " 1");
            }
            node.addLimitedUser("european", "read config orders/eu/*");

            assertEquals("cart\norders  eu,prod", node.output("admin", "service list"));
            assertTrue(node.output("admin", "service ls --json").contains("\"applications\":["));
            CommandRun limited = node.run("european", "service list");
            assertEquals("orders  eu\n", limited.output());
            assertTrue(limited.errors().contains("that you may read"), limited.errors());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            app new orders                 | parley service --help
            config get --app orders        | use --service
            config get --profile prod      | use --env
            config apply . --profiles prod | use --env
            config get a --client web-1    | use --instance
            """)
    void theWordsOfTheHttpApiLeadToThoseOfTheCommands(String line, String advice) {
        new CommandRun(Map.of(), line, new byte[0]).assertFails(ExitCode.USAGE, advice);
    }

    @Test
    void shellsCompleteTheWords() {
        String bash = new CommandRun(Map.of(), "completion bash", new byte[0]).output();
        for (String part : List.of("_picocli_parley_service_new", "--env")) {
            assertTrue(bash.contains(part), part);
        }
        String fish = new CommandRun(Map.of(), "completion fish", new byte[0]).output();
        for (String part : List.of("-a service ", "__fish_seen_subcommand_from service", "-l env")) {
            assertTrue(fish.contains(part), part);
        }
    }
}
