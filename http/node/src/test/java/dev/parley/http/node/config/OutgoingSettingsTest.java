package dev.parley.http.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OutgoingSettingsTest {
    private static OutgoingSettings of(Map<String, String> environment) {
        return NodeConfig.from(new ConfigSources().environment(environment)).outgoing();
    }

    @Test
    void onlyTheNodesOwnSettingTurnsTheProxyOn() {
        assertEquals(
                Optional.empty(), of(Map.of("HTTPS_PROXY", "http://gate:3128")).proxy());
        assertEquals(
                Optional.empty(),
                of(Map.of("PARLEY_OUTGOING_PROXY", "", "PARLEY_OUTGOING_NO_PROXY", ""))
                        .proxy());
        OutgoingSettings settings = of(Map.of(
                "PARLEY_OUTGOING_PROXY", "http://u:hunter2@gate:3128/\r\n",
                "PARLEY_OUTGOING_NO_PROXY", "\"localhost, .svc 10.0.0.0/8,,10.*;<local>|*.corp\""));
        assertEquals(6, settings.proxy().orElseThrow().exceptions().size());
        assertEquals(
                "the proxy gate:3128 (outgoing.proxy)",
                settings.proxy().orElseThrow().toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            outgoing.proxy     | https://u:hunter2@gate        | plain HTTP
            outgoing.proxy     | socks5://u:hunter2@gate       | SOCKS
            outgoing.proxy     | http://u:hunter2@gate:99999   | must be a URL
            outgoing.proxy     | http://u:hunter2              | must be a URL
            outgoing.proxy     | http://gate/proxy.pac         | must be a URL
            outgoing.no-proxy  | localhost,10.0.0.0/33         | was 10.0.0.0/33
            outgoing.ca-file   | missing.pem                   | missing.pem does not exist
            prometheus.ca-file | missing.pem                   | missing.pem does not exist
            prometheus.ca-file | pom.xml                       | has no certificate
            prometheus.headers | A=1,Bearer hunter2            | item 2
            prometheus.headers | A=1,a=hunter2                 | twice
            prometheus.headers | Proxy-Authorization: hunter2  | the node controls
            """)
    void aMistakeIsRefusedByNameAndWithoutThePassword(String key, String value, String cause) {
        var sources =
                new ConfigSources().flag("prometheus.url", "https://metrics").flag(key, value);
        String message = assertThrows(ConfigException.class, () -> NodeConfig.from(sources))
                .getMessage();
        assertTrue(message.startsWith(key) && message.contains(cause), message);
        assertFalse(message.contains("hunter2"), message);
    }
}
