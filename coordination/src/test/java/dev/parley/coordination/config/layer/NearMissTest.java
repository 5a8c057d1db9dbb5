package dev.parley.coordination.config.layer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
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

    @Test
    void namesThatResembleEachOtherShareAGroup() {
        List<String> words =
                List.of("prod", "prd", "production", "stg", "staging", "eu", "1", "12", "abcd", "aab", "X");
        var random = new Random(1);
        int resembling = 0;
        for (int i = 0; i < 5_000; i++) {
            String name = random.ints(random.nextInt(1, 4), 0, words.size())
                    .mapToObj(words::get)
                    .collect(Collectors.joining(random.nextBoolean() ? "-" : ""));
            var other = new StringBuilder(name);
            int at = random.nextInt(name.length());
            char letter = "abdP1-".charAt(random.nextInt(6));
            switch (random.nextInt(4)) {
                case 0 -> other.insert(at, letter);
                case 1 -> other.setCharAt(at, letter);
                case 2 -> other.deleteCharAt(at).insert(Math.max(0, at - 1), name.charAt(at));
                default ->
                    other.replace(
                            0, name.length(), name.replace("production", "prd").replace("stg", "stage"));
            }
            NearMiss one = NearMiss.of(name);
            NearMiss two = NearMiss.of(other.toString());
            if (one.resembles(two)) {
                resembling++;
                assertFalse(Collections.disjoint(one.groups(), two.groups()), name + " and " + other);
            }
        }
        assertTrue(resembling > 1_000);
    }
}
