package dev.parley.coordination.config.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SimilarNamesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        fraud-scorng/prod/  | fraud-scoring/prod/ | fraud-scoring
        Fraud_Scoring/prod/ | fraud-scoring/prod/ | fraud-scoring
        shop/prodution/     | shop/production/    | production
        shop/production/    | shop/prod/          | prod
        application/stage/  | shop/staging/       | staging
        shop/prdo-eu/       | mail/prod-eu/       | prod-eu
        shop/base/          | shop/_base/         | _base
        shop/production/    | mail/prod/          |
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
    void onlyALikelyMisspellingHasAMeantName(String created, String existing, String expected) {
        var names = new SimilarNames(List.of(existing), Set.of());
        assertEquals(
                Optional.ofNullable(expected),
                names.serviceMeantBy(created).or(() -> names.environmentMeantBy(created)));
    }
}
