package dev.parley.http.cli.config.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.node.config.ConfigException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which layer a value goes to, and which value wins there. */
final class FileLayersTest {
    private final List<String> warnings = new ArrayList<>();

    static ConfigFile file(String name, String text) {
        return new ConfigFile(name, text.getBytes(StandardCharsets.UTF_8));
    }

    private String layers(ConfigFile... files) {
        return FileLayers.read(List.of(files), List.of("prod", "eu-prod"), warnings::add).stream()
                .map(layer -> layer.prefix() + layer.entries())
                .collect(Collectors.joining(" "));
    }

    @Test
    void onlyAListedSuffixIsAProfile() {
        assertEquals(
                "customers-service/_base/{} orders-dev/_base/{} orders/eu-prod/{} orders/prod/{}",
                layers(
                        file("customers-service.yml", ""),
                        file("orders-prod.YML", ""),
                        file("orders-eu-prod.json", ""),
                        file("orders-dev.toml", "")));
    }

    @Test
    void nestingBecomesSlashesAndKeysKeepTheirDots() {
        assertEquals(
                "a/_base/{/=1, cors/[~1**]/~0=2, e={}, l=[{\"a\":1}], log/org=3, log/org.web=4}",
                layers(file(
                        "a.yml",
                        "{'': {'': 1}, cors: {'[/**]': {'~': 2}}, log: {org: 3, org.web: 4}, l: [a: 1], e: {}}")));
    }

    @Test
    void laterDocumentsProfileFilesAndPropertiesWin() {
        assertEquals(
                "a/_base/{db.pool=\"3\", later=2} a/dev/{x=1, y=1} a/prod/{x=2, y=\"3\"}",
                layers(
                        file("a-prod.yml", "x: 2"),
                        file("a.properties", "db.pool=3\n#---\nspring.config.activate.on-profile=prod\nx=3\ny=3"),
                        file("a.yml", """
                            db: {pool: 1}
                            later: 1
                            ---
                            later: 2
                            ---
                            spring.config.activate: {on-profile: 'dev, prod'}
                            x: 1
                            y: 1
                            """)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.profiles: dev, eu",
                "spring: {profiles: [dev, eu]}",
                "spring.profiles: dev|eu",
                "spring.config.activate.on-profile: (dev | (eu))"
            })
    void alternativesFillSeveralLayers(String condition) {
        assertEquals("a/_base/{} a/dev/{x=1} a/eu/{x=1}", layers(file("a.yml", condition + "\nx: 1")));
        assertEquals(List.of(), warnings);
    }

    @Test
    void aLaterUnconditionalDocumentOverridesAProfileDocument() {
        String rest = ": prod\nx: 1\ny: 1\nz: 1\n---\nx: 2\ny: 2";
        assertEquals(
                "a/_base/{x=2, y=2} a/prod/{y=3, z=1}",
                layers(file("a.yml", "spring.config.activate.on-profile" + rest), file("a-prod.yml", "y: 3")));
        assertTrue(warnings.getFirst().startsWith("a.yml: x is left out of a/prod/"), warnings::toString);

        assertEquals("a/_base/{x=2, y=2} a/prod/{x=1, y=1, z=1}", layers(file("a.yml", "spring.profiles" + rest)));
    }

    @Test
    void documentsWhoseOrderLayersCannotKeepGetOneWarning() {
        String document = "spring.config.activate.on-profile: %1$s\nsame: 1\nx: %1$s\ny: %1$s\n---\n";
        layers(file("a.yml", document.formatted("west") + document.formatted("canary")));

        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().matches("a.yml: .* both set x\\. .*: west,canary"), warnings::toString);
    }

    @Test
    void aListIsReplacedWholeInEitherSpelling() {
        assertEquals(
                "a/_base/{hosts[0]=\"z\", ports=[9]}",
                layers(
                        file("a.yml", "hosts: [x, y]\nports[0]: 1\nports[1]: 2\n---\nports: [9]"),
                        file("a.properties", "hosts[0]=z")));
    }

    @Test
    void aMapWithNumbersAsKeysMergesKeyByKey() {
        assertEquals(
                "a/_base/{codes/[7]=1, codes[8]=\"2\"}",
                layers(file("a.yml", "codes: {'[7]': 1, '[8]': 1}"), file("a.properties", "codes[8]=2")));
    }

    @Test
    void aStrongerFileOverridesOtherSpellings() {
        assertEquals(
                "a/_base/{DB_POOL=\"3\", db/pool=3, max-size=2, maxSize=\"2\"}",
                layers(
                        file("a.yml", "max-size: 1\ndb: {pool: 1}"),
                        file("a.properties", "maxSize=2"),
                        file("a.env", "DB_POOL=3")));
        assertEquals("a.properties: maxSize also overrides max-size of a.yml", warnings.getFirst());
    }

    @Test
    void aValueAndABranchOfOneNameBothSurvive() {
        assertEquals(
                "a/_base/{log=\"x\", log.level=\"y\", log.level.root=1}",
                layers(file("a.yml", "log: {level: {root: 1}}"), file("a.properties", "log=x\nlog.level=y")));
    }

    @Test
    void theLastSpellingInADocumentWins() {
        assertEquals("a/_base/{db/pool=2}", layers(file("a.yml", "db.pool: 1\ndb: {pool: 2}")));
        assertEquals(List.of("a.yml: db.pool is set again as db/pool; the last value wins"), warnings);
    }

    @Test
    void aSinglePrefixTakesNoProfileDocuments() {
        FileLayer layer = FileLayers.below(
                "p/",
                file(
                        "any name.yml",
                        "spring.profiles.active: x\nk: '{cipher}ab'\n---\nspring.config.activate.on-profile: [dev]\nk: 2"),
                warnings::add);

        assertEquals(
                "{k=\"{cipher}ab\", spring.profiles.active=\"x\"}",
                layer.entries().toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        a.yml        ; spring.config.activate.on-profile: "!prod"   ; the profile expression !prod
        a.properties ; spring.config.activate.on-profile=prod & eu  ; the profile expression prod & eu
        a.yml        ; spring.config.activate.on-profile: a/b       ; a profile in spring.config.activate.on-profile must be
        a.yml        ; spring.config.activate.on-profile: []        ; a profile in spring.config.activate.on-profile must be
        a.yml        ; spring: {profiles: "dev,!eu"}                ; the profile expression dev, !eu
        a-prod.yml   ; spring.config.activate.on-profile: dev       ; a document for dev in the file of prod
        a b.yml      ; k: 1                                         ; the file name must begin with a service
        .env         ; K=1                                          ; the file name must begin with a service
        a.json       ; {"k": "\\ud800"}                             ; k contains half of a surrogate pair
        """)
    void whatNoLayerCanExpressIsRefused(String name, String text, String cause) {
        String message = assertThrows(ConfigException.class, () -> layers(file(name, text)))
                .getMessage();

        assertTrue(message.startsWith(name + ": " + cause), message);
    }
}
