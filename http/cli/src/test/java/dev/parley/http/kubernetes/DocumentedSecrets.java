package dev.parley.http.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.cert.CertCommands;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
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
 * @param certificates for whom they were made, each as {@code name=host}
 */
record DocumentedSecrets(Path folder, List<String> certificates) {
    private static final Pattern BLOCK = Pattern.compile("```console\n(.*?)```", Pattern.DOTALL);

    /** Every certificate is the same; every other command writes a token when it is told to. */
    private static final String PARLEY = """
        if [ "$1" = cert ]; then
          mkdir -p pki && cp -r made/. pki && echo "$5" >>certificates
          exit
        fi
        while [ $# -gt 0 ]; do
          [ "$1" != --out ] || echo "Authorization: Bearer parley_1_2" >"$2"
          shift
        done
        """;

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
        var cert = CommandGroup.expand(CertCommands.line(), List.of()).setOut(new PrintWriter(Writer.nullWriter()));
        String made = home.resolve("made").toString();
        assertEquals(0, cert.execute("create", "--out", made, "parley.default=parley-0.parley-members"));
        StandIn.write(home.resolve("parley"), PARLEY);
        StandIn.write(home.resolve("bin/kubectl"), KUBECTL);
        StandIn.run(List.of("bash", "-euc", commands()), home, List.of(home.resolve("bin")), Map.of());
        return new DocumentedSecrets(
                home.resolve("secrets").toAbsolutePath(), Files.readAllLines(home.resolve("certificates")));
    }

    private static String commands() throws IOException {
        String readme = Files.readString(KubernetesResource.DOCKER.resolve("README.md"));
        return BLOCK.matcher(readme.substring(readme.indexOf("## Kubernetes")))
                .results()
                .flatMap(block -> block.group(1).lines())
                .filter(line -> line.startsWith("$ ") || line.startsWith("> "))
                .map(line -> line.substring(2))
                .collect(Collectors.joining("\n"));
    }
}
