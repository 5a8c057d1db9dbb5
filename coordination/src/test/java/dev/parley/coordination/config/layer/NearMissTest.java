package dev.parley.coordination.config.layer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NearMissTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        prdo          | prod          | true
        PROD          | prod          | true
        prd           | prod          | true
        production    | prod          | true
        stg-eu        | staging-eu    | true
        prodeu        | prod-eu       | true
        base          | _base         | true
        Fraud_Scoring | fraud-scoring | true
        order         | orders        | true
        kubernetes    | prod          | false
        qa2           | qa1           | false
        prod2         | prod          | false
        prod-eu       | prod          | false
        prod-us       | prod-uk       | false
        preprod       | prod          | false
        eu-west       | eu-east       | false
        tenant1002    | tenant1001    | false
        shop-1-12     | shop-11-2     | false
        orders-app    | orders-api    | false
        """)
    void aSlipResemblesItsNameAndASiblingDoesNot(String one, String other, boolean resembles) {
        assertEquals(resembles, NearMiss.of(one).resembles(NearMiss.of(other)));
        assertEquals(resembles, NearMiss.of(other).resembles(NearMiss.of(one)));
    }
}
