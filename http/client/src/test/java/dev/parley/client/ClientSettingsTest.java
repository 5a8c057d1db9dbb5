package dev.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClientSettingsTest {
    @Test
    void theEnvironmentOfTheCommandLineHolds() {
        SettingsValues settings = SettingsValues.fromEnvironment(Map.of(
                "PARLEY_ENDPOINT",
                "https://10.0.0.1:7070/, n2:7070",
                "PARLEY_CA_FILE",
                "ca.pem",
                "PARLEY_ACCESS_FILE",
                ""));
        assertEquals(List.of(URI.create("https://10.0.0.1:7070"), URI.create("https://n2:7070")), settings.endpoints());
        assertEquals(
                new SettingsValues.Files(
                        Optional.empty(),
                        new ClientCertificates(
                                Optional.of(Path.of("ca.pem")), Optional.empty(), Optional.empty(), Optional.empty())),
                settings.files());
        assertEquals(
                List.of(URI.create("http://127.0.0.1:7070")),
                SettingsValues.fromEnvironment(Map.of("PARLEY_ENDPOINT", "")).endpoints());
    }

    @Test
    void aCaFileOrACertificateMakesHttpsTheDefaultScheme() {
        SettingsValues plain = SettingsValues.of("n1:7070", "http://n2:7070");
        Path file = Path.of("a.pem");

        assertEquals(
                "[http://n1:7070, http://n2:7070]",
                plain.withAccessFile(file).endpoints().toString());
        for (SettingsValues secure :
                List.of(plain.withCaFile(file), plain.withCertificateFile(file).withName("a"))) {
            assertEquals("[https://n1:7070, http://n2:7070]", secure.endpoints().toString());
        }
        assertEquals(
                List.of(URI.create("https://127.0.0.1:7070")),
                SettingsValues.fromEnvironment(Map.of("PARLEY_CA_FILE", "a.pem"))
                        .endpoints());
    }

    @Test
    void theEnvironmentNamesTheInstance() {
        SettingsValues settings =
                SettingsValues.fromEnvironment(Map.of("PARLEY_CLIENT", " web-1, zone=a,version=1.0+7,\r\n"));

        assertEquals("web-1,version=1.0+7,zone=a", HttpClientTransport.identity(settings));
        assertEquals(
                "b,version=1.0+7,zone=c",
                HttpClientTransport.identity(settings.withName("b").withLabel("zone", "c")));
        for (String malformed : List.of("web 1", "web-1,zone", "zone=a")) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> SettingsValues.fromEnvironment(Map.of("PARLEY_CLIENT", malformed)));
        }
    }

    @Test
    void whatCannotBeMeantIsRefused() {
        SettingsValues settings = SettingsValues.of("n1:7070");
        for (String endpoint : List.of("", "ftp://n1:7070", "http://", "n 1:7070")) {
            assertThrows(IllegalArgumentException.class, () -> SettingsValues.of(endpoint), endpoint);
        }
        assertThrows(IllegalArgumentException.class, ClientSettings::of);
        assertThrows(IllegalArgumentException.class, () -> settings.withName("web 17"));
        assertThrows(IllegalArgumentException.class, () -> settings.withLabel("zone", "a;b=c"));
        assertThrows(IllegalArgumentException.class, () -> settings.withTimeout(Duration.ofMillis(1)));
        assertThrows(IllegalArgumentException.class, () -> settings.withLockTtl(Duration.ofDays(2)));
        assertThrows(
                IllegalArgumentException.class,
                () -> ParleyClient.of(settings.withCaFile(Path.of("/does/not/exist.pem"))));
    }

    @Test
    void kubernetesLabelsAreAccepted() {
        SettingsValues settings = SettingsValues.of("localhost:7070").withLabel("topology.kubernetes.io/zone", "eu-1a");

        assertEquals(Map.of("topology.kubernetes.io/zone", "eu-1a"), settings.labels());
    }

    @Test
    void anUnderscoreInAHostNameIsNamedAsTheCause() {
        var refusal = assertThrows(IllegalArgumentException.class, () -> SettingsValues.of("http://shop_parley:7070"));

        assertTrue(String.valueOf(refusal.getMessage()).contains("underscore"), refusal::getMessage);
    }
}
