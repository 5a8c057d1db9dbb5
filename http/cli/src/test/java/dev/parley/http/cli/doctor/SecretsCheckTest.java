package dev.parley.http.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.message.JsonReader;
import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SecretsCheckTest {
    @Test
    void aMissingKeyOnAnotherMemberIsFound() {
        Map<String, String> responses = Map.of("/v1/health", """
                {"nodes":[{"id":"n1","state":"ready"},{"id":"n2","state":"ready"},{"id":"n3","state":"away"}],
                 "secrets":{"stored":2,"unopenable":0}}""", "/v1/members/n2/health", """
                {"secrets":{"stored":2,"unopenable":1,"missing_keys":["abc"]}}""");
        List<Diagnosis> findings = SecretsCheck.of("n1", path -> JsonReader.stored(Bytes.utf8(responses.get(path))));
        assertEquals(
                List.of("node n2 cannot open 1 of 2 stored secrets, because it lacks the key abc"),
                findings.stream().map(Diagnosis::what).toList());
    }
}
