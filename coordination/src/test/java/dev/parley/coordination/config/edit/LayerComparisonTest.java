package dev.parley.coordination.config.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.coordination.secret.SealedText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.StringNode;

final class LayerComparisonTest {
    private static final String SEALED = SealedText.PREFIX + "1:0123456789ab:";

    private static LayerDiff compare(String secretPath, String filePath, String fileText) {
        var origin = new FileValue.Origin("shop-prod.yml", FileValue.Syntax.TYPED);
        var values = new TreeMap<>(Map.of(filePath, new FileValue(filePath, StringNode.valueOf(fileText), origin)));
        return new WantedLayer("shop/prod/", values, List.of(), false, false)
                .compare(Map.of(secretPath, StringNode.valueOf(SEALED + "old")), name -> false);
    }

    @ParameterizedTest
    @CsvSource({"DB_PASSWORD, db/password", "db/password, DB_PASSWORD"})
    void onlyASecretReplacesAnotherSpellingOfASecret(String secretPath, String filePath) {
        PlanRefusal refusal = assertThrows(PlanRefusal.class, () -> compare(secretPath, filePath, "plain"));
        assertEquals(PlanRefusal.Reason.WOULD_UNSEAL, refusal.reason());

        List<String> written = compare(secretPath, filePath, SEALED + "new").items().stream()
                .map(item -> item.to().orElseThrow().value().asString(""))
                .toList();
        assertEquals(List.of(SEALED + "new", SEALED + "new"), written);
    }
}
