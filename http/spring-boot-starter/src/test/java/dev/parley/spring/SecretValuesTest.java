package dev.parley.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;

@Timeout(120)
class SecretValuesTest {
    static class Bank {
        @Value("${bank.key:}")
        String key = "";

        @Value("#{'${bank.key:}'.split(',', -1)}")
        List<String> parts = List.of();

        @Value("#{${bank.pin:0} + 1}")
        int pin;
    }

    /** Gets its values from Spring, as at a start. */
    @Scope("prototype")
    static class Teller {
        @Value("#{1 + 1} ${bank.key:}")
        String key = "";
    }

    @Import({Bank.class, Teller.class})
    static class Beans {}

    @AutoClose
    private final TestService service = new TestService(Beans.class, "region=eu", "vault.keys=${bank.key:}");

    @Test
    void aSecretStaysText() {
        var random = new Random(1);
        List<String> pieces = List.of("#{", "#{1+1}", "}", "'", "\"", ",", "#", "b");
        Stream<String> drawn = Stream.generate(
                () -> random.ints(4, 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining("", "z", "")));
        Stream.concat(Stream.of("a#{1+1}b", "a#{b", "${region}#{1+1}"), drawn.limit(40))
                .forEach(secret -> {
                    service.setSecret("bank.key", secret, Map.of());
                    String expected = secret.replace("${region}", "eu");
                    assertEquals(expected, service.bean(Bank.class).key);
                    assertEquals(expected, String.join(",", service.bean(Bank.class).parts));
                    assertEquals("2 " + expected, service.bean(Teller.class).key);
                });
    }

    @Test
    void expressionsAroundASecretAndInPlainValuesAreEvaluated() {
        service.setSecret("bank.pin", "4711", Map.of("bank.key", "a#{1+1}b"));

        assertEquals(4712, service.bean(Bank.class).pin);
        assertEquals("a2b", service.bean(Bank.class).key);
    }

    @Test
    void actuatorMasksWhateverIsBoundFromASecret() {
        service.setSecret("BANK_KEY", "first,second", Map.of());
        SanitizingFunction mask = service.bean(SanitizingFunction.class);

        assertEquals(
                List.of("******", "******", "first"),
                Stream.of("bank.key[0]", "vault.keys[0].id", "bank.keyring")
                        .map(key -> mask.apply(new SanitizableData(null, key, "first"))
                                .getValue())
                        .toList());
    }
}
