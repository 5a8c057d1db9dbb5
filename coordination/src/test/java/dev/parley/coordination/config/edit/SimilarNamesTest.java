package dev.parley.coordination.config.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SimilarNamesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        fraud-scorng/prod/  | fraud-scoring/prod/ | service: fraud-scorng (did you mean fraud-scoring?)
        Fraud_Scoring/prod/ | fraud-scoring/prod/ | service: Fraud_Scoring (did you mean fraud-scoring?)
        shop/prodution/     | shop/production/    | environment: prodution (did you mean production?)
        shop/prdo-eu/       | mail/prod-eu/       | environment: prdo-eu (did you mean prod-eu?)
        shop/base/          | shop/_base/         | environment: base (did you mean _base?)
        shop/_base/         | shop/base/          |
        shop/prod/          | mail/prod/          |
        shop/prod-us/       | shop/prod-eu/       |
        shop/prod-us/       | shop/prod-uk/       |
        shop/eu-west/       | shop/eu-east/       |
        shop/preprod/       | shop/prod/          |
        service2/prod/      | service1/prod/      |
        service2/prod/      | service/prod/       |
        tenant1002/prod/    | tenant1001/prod/    |
        serviceB/prod/      | serviceA/prod/      |
        """)
    void onlyALikelyMisspellingGetsAWarning(String created, String existing, String expected) {
        assertEquals(
                expected == null ? List.of() : List.of("the change creates a new " + expected),
                SimilarNames.warnings(List.of(created), List.of(existing), Set.of()).stream()
                        .map(PlanWarning::message)
                        .toList());
    }
}
