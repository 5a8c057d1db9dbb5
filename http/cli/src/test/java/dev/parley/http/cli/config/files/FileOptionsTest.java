package dev.parley.http.cli.config.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.node.config.ConfigException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

/** Which files a command line finds, and where they go. In the command lines, {@code ./} is a temporary directory. */
final class FileOptionsTest {
    @CommandLine.Command
    static final class Host {
        @Mixin
        FileOptions options = new FileOptions();
    }

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    Path directory;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }

    private void create(String names) throws IOException {
        for (String name : names.split(" ")) {
            write(name, name.endsWith(".json") ? "{}" : "");
        }
    }

    private FileSet read(String line) {
        String[] words = Stream.of(line.split(" "))
                .map(word -> word.startsWith("./") ? directory + word.substring(1) : word)
                .toArray(String[]::new);
        InputStream pipe = new ByteArrayInputStream("K=piped".getBytes(StandardCharsets.UTF_8));
        return CommandLine.populateCommand(new Host(), words).options.read(pipe, warnings::add);
    }

    private String entries(String line) {
        return read(line).layers().stream()
                .map(layer -> layer.prefix() + layer.entries())
                .collect(Collectors.joining(" "));
    }

    private void assertRefused(String line, String cause) {
        RuntimeException refusal = assertThrows(RuntimeException.class, () -> read(line));
        assertTrue(refusal instanceof ConfigException || refusal instanceof ParameterException, refusal::toString);
        assertTrue(refusal.getMessage().contains(cause), refusal::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.yml sub/b.yml .env a.env.bak           | ./ ./a.yml ./a.env.bak             | a/_base/               | .env a.env.bak sub/
        a.json a.Live.json b.env.Live            | ./ --env Live                      | a/Live/ a/_base/ b/Live/ | ''
        base/a.yml dev/a.yml eu/a-eu.yml .git/x  | ./ --folders env                   | a/_base/ a/dev/ a/eu/  | .git/
        a.yml dev/a.yml eu/a.yml                 | ./ --folders env --env eu          | a/_base/ a/eu/         | dev/
        a/application.yml b/eu.yml b/Chart.yaml  | ./ --folders service --env eu      | a/_base/ b/eu/         | b/Chart.yaml
        a/values.yaml a/eu/values.yaml           | ./ --folders service/env           | a/_base/ a/eu/         | ''
        eu/a/.env eu/b.yml eu/a/x/a.yml          | ./ --folders env/service           | a/eu/ b/eu/            | eu/a/x/
        .env .env.eu .env.eu.local package.json  | ./ --service a --env eu            | a/_base/ a/eu/         | .env.eu.local package.json
        .env.production                          | ./.env.production --to a/prod      | a/prod/                | ''
        a/a.json a/config.yml b/b.yml            | ./ --folders service --exclude *.json --exclude b/ | a/_base/ | a/a.json b/
        a.conf                                   | ./a.conf --format toml --to a/prod | a/prod/                | ''
        a.schema.json                            | ./a.schema.json --to texts         | texts/                 | ''
        """)
    void usualLayoutsLoad(String files, String line, String layers, String skipped) throws IOException {
        create(files);

        FileSet found = read(line);

        assertEquals(layers, found.layers().stream().map(FileLayer::prefix).collect(Collectors.joining(" ")));
        assertEquals(skipped, String.join(" ", found.skipped()));
        assertEquals(List.of(), warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        dev/a.yml eu/a.yml        | ./dev ./eu                          | eu/a.yml would both fill a/_base/
        dev/a.yml eu/a.json       | ./dev ./eu                          | --folders env
        a-eu.yml a.eu.json        | ./ --env eu                         | would both fill a/eu/
        .env application.yml      | ./ --service a                      | would both fill a/_base/
        eu/a-dev.yml              | ./ --folders env --env eu,dev       | the directory is for the environment eu
        eu/a.yml                  | ./eu --folders env                  | has no subdirectory to read
        eu/a.yml                  | ./ --folders team                   | --folders must be
        .env.eu                   | ./.env.eu --service a               | add its environment to --env
        a-eu.schema.json          | ./ --env eu                         | a schema applies to all environments
        a.yml                     | - --to a                            | name the format of a pipe
        a.yml                     | - --format env                      | add --service or --to
        a.yml                     | - --format env --service a --env eu | to fill one environment from a pipe
        a.yml                     | - --format xml --to a               | --format must be
        """)
    void anAmbiguousLayoutIsRefused(String files, String line, String cause) throws IOException {
        create(files);

        assertRefused(line, cause);
    }

    @Test
    void aFileOfAnUnlistedEnvironmentGetsAWarning() throws IOException {
        create(".env .env.live");

        read("./ --service a");

        assertTrue(warnings.toString().contains(".env.live is not read"), warnings::toString);
    }

    @Test
    void aPipeIsReadInTheNamedFormat() {
        assertEquals("a/eu/{K=\"piped\"}", entries("- --format dotenv --to a/eu"));
        assertEquals("a/_base/{K=\"piped\"}", entries("- --format properties --service a"));
    }

    @Test
    void referencesAreExpandedFromTheFileAlone() throws IOException {
        write("a.env", "A=1\nB=${A}/${PATH:-none}\nC=\"${B} \\${A}\"\nD='${A}'");
        assertEquals("a/_base/{A=\"1\", B=\"1/none\", C=\"1/none ${A}\", D=\"${A}\"}", entries("./ --expand"));

        write("a.env", "A=${PATH}");
        assertRefused("./ --expand", "a.env, line 1: a reference must have the form");
        write("a.env", "A=x\n" + "A=${A}${A}\n".repeat(40));
        assertRefused("./ --expand", "the file is larger than 8 MiB");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        HOST=a;URL=$HOST           |                      |        | .env: URL
        URL="$HOST/x";HOST=a       |                      |        | .env: URL
        URL=${HOST:-b};HOST=a      |                      |        | .env: URL
        PATH=a;PATH=$PATH:b        |                      |        | .env: PATH
        HOST=a                     | URL=${HOST:-b}       |        | .env.prod: URL
        HOST=a                     | HOST=${HOST:-b}      |        | .env.prod: HOST
        URL=${HOST:-b}             | HOST=a               |        | .env: URL
        URL=${HOST:-b}             | HOST=a;URL=c         |        |
        HOST=${HOST:-b}            | HOST=a               |        |
        A=1                        | URL=${HOST:-b}       | HOST=a |
        HOST=a;URL=${HOST:-b}      | PASSWORD=pa$word     |        |
        HOST=a;A='$HOST'           | B="\\$HOST"          |        |
        HOST=a;URL=$HOST;URL=fixed |                      |        |
        """)
    void anUnexpandedReferenceIsDoubtfulIfTheFilesDefineItsName(String base, String prod, String dev, String warned)
            throws IOException {
        write(".env", base.replace(';', '\n'));
        write(".env.prod", prod == null ? "" : prod.replace(';', '\n'));
        write(".env.dev", dev == null ? "" : dev);

        List<FileLayer> layers =
                read("./ --service web --env prod,dev --expand").layers();
        var doubts = new FileDoubts();
        var references = new UnexpandedReferences(layers);
        layers.forEach(layer -> layer.sources()
                .forEach(file -> references.check(new FileChange(layer.prefix(), file, List.of(), false), doubts)));

        assertEquals(
                Stream.ofNullable(warned).toList(),
                doubts.standing().stream()
                        .map(sentence -> sentence.replaceFirst(", line \\d+(.*) refers to a name .*", "$1"))
                        .toList());
    }

    @Test
    void aSchemaFillsNoLayer() throws IOException {
        create("a.schema.json");
        write("b/values.schema.json", "{\"$schema\": \"http://json-schema.org/schema#\", \"type\": \"object\"}");

        FileSet found = read("./ --folders service");

        assertEquals(Set.of("a", "b"), found.schemas().keySet());
        assertEquals("{\"type\":\"object\"}", found.schemas().get("b").schema().toString());
        assertEquals(List.of(), found.layers());
    }

    @Test
    void aDocumentThatNoLayerCanHoldMayBeSkipped() throws IOException {
        write("a.yml", "x: 1\n---\nspring.profiles: '!eu'\nx: 2");

        assertRefused("./", "--skip-documents");
        assertEquals("a/_base/{x=1}", entries("./ --skip-documents"));
        assertTrue(warnings.getFirst().contains("left out, because the profile expression !eu"), warnings::toString);
    }

    @Test
    void importsOverrideTheirDocumentAndInheritItsProfiles() throws IOException {
        write("a.yml", """
                spring.config.import: [lib/one.yml, 'lib/two[.properties]']
                x: 0
                ---
                z: 3
                ---
                spring.config: {activate.on-profile: dev, import: lib/debug.yml}
                """);
        write("lib/one.yml", "spring.config.import: ../a.yml\nx: 1\ny: 1\nz: 1");
        write("lib/one-eu.yml", "z: 4");
        write("lib/two", "y=2");
        write("lib/debug.yml", "x: 5");

        assertEquals("a/_base/{x=1, y=\"2\", z=3} a/dev/{x=5} a/eu/{z=4}", entries("./ --env eu"));
        assertEquals(List.of(), warnings);
    }

    @Test
    void anImportThatCannotBeFollowedIsNamed() throws IOException {
        write("c/a.yml", "spring.config.import: optional:none.yml,configserver:http://me:hunter2@localhost");
        assertTrue(entries("./c").contains("optional:none.yml,configserver:"));
        assertTrue(warnings.getFirst().contains("configserver:… is stored but not followed"), warnings::toString);
        assertFalse(warnings.toString().contains("hunter2"));

        write("c/a.yml", "spring.config.import: ../b.yml");
        assertRefused("./c", "a.yml: spring.config.import names ../b.yml, but there is no such file");
        create("b.yml");
        assertRefused("./c", "outside the directories");
    }

    @Test
    void aRefusalForSizeNamesTheFileAndTheLimit() throws IOException {
        for (int i = 0; i < 22; i++) {
            write("deep/" + i + ".yml", "spring.config.import: " + (i + 1) + ".yml");
        }
        assertRefused("./deep/0.yml", "21.yml: imports are nested more than 20 levels");

        List<String> names = IntStream.range(0, 1_000).mapToObj(i -> "n" + i).toList();
        write("a.properties", "spring.profiles=" + String.join(",", names) + "\n" + String.join("\n", names));
        assertRefused("./a.properties", "a.properties: with this file, the layers have more than 1000000 values");

        for (int i = 0; i < 5; i++) {
            write("large/" + i + ".env", "#".repeat(7 << 20));
        }
        assertRefused("./large", "4.env: with this file, the files are larger than 32 MiB");
    }
}
