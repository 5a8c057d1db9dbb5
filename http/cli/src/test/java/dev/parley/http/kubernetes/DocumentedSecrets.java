package dev.parley.http.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.fixture.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The secrets that the commands in docker/README.md make.
 *
 * @param folder has a folder for each secret, with a file for each key
 */
record DocumentedSecrets(Path folder) {
    private static final Pattern BLOCK = Pattern.compile("```console\n(.*?)```", Pattern.DOTALL);

    private static final String KUBECTL = """
        [ "$1 $2 $3" = "create secret generic" ] || exit 0
        mkdir -p "secrets/$4"
        for given; do
          from=${given#*=}
          case $given in
            --from-file=*) if [ -d "$from" ]; then cp "$from"/* "secrets/$4"; else cp "$from" "secrets/$4"; fi ;;
            --from-literal=*) echo "${from#*=}" >"secrets/$4/${from%%=*}" ;;
          esac
        done
        """;

    /** @param home an empty folder */
    static DocumentedSecrets make(Path home) throws IOException, InterruptedException {
        String commands = commands();
        String pki = home.resolve("pki").toString();
        StandIn.write(home.resolve("parley/parley"), "printf '%s\\n' \"$@\"\n");
        StandIn.write(home.resolve("bin/kubectl"), KUBECTL);
        String create = commands.substring(0, commands.indexOf("kubectl"));
        String[] arguments = StandIn.run(List.of("bash", "-euc", create), home, List.of(), Map.of()).stream()
                .map(word -> word.equals("pki") ? pki : word)
                .toArray(String[]::new);
        assertEquals(0, CommandRun.exitCodeOf(arguments));
        StandIn.run(List.of("bash", "-euc", commands), home, List.of(home.resolve("bin")), Map.of());
        return new DocumentedSecrets(home.resolve("secrets").toAbsolutePath());
    }

    private static String commands() throws IOException {
        String readme = Files.readString(KubernetesResource.DOCKER.resolve("README.md"));
        return BLOCK.matcher(readme.substring(readme.indexOf("## Kubernetes without Helm")))
                .results()
                .flatMap(block -> block.group(1).lines())
                .filter(line -> line.startsWith("$ ") || line.startsWith("> "))
                .map(line -> line.substring(2))
                .collect(Collectors.joining("\n"));
    }
}
