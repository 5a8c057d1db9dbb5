package dev.parley.spring;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.builder.SpringApplicationBuilder;

@Timeout(120)
class StarterSettingsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        spring.config.import=parley:orders  | nothing may follow 'parley:'
        spring.application.name=            | spring.application.name must be
        spring.application.name=Ticket Desk | spring.application.name must be
        parley.endpoint[0]=ftp://127.0.0.1  | an endpoint must be a URL
        parley.client=web-1,zone            | must have the form zone=a
        """)
    void aWrongSettingFailsTheStartBeforeAnyRequest(String setting, String expected) {
        SpringApplicationBuilder service =
                TestService.builder(TestService.Base.class).properties("spring.config.import=parley:", setting);
        String failure =
                assertThrows(IllegalArgumentException.class, service::run).toString();
        assertTrue(failure.contains(expected), failure);
    }
}
