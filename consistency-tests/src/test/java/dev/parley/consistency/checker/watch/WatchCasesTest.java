package dev.parley.consistency.checker.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.history.MalformedHistoryException;
import dev.parley.consistency.json.JsonParser;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchCasesTest {
    private static final String PUT = "{\"type\":\"put-operation\",\"key\":\"a\",\"value\":\"1\"}";

    /** A watch that shows the second revision, behind a transaction that was the first. */
    private static List<WatchCases.Judged> judge(String transaction) {
        return WatchCases.judge(
                "w",
                JsonParser.parse(
                        "[{\"persistedRequests\":[" + transaction + ",{\"op\":\"put\",\"key\":\"b\",\"value\":\"2\"}],"
                                + "\"reports\":[{\"watch\":[{\"request\":{\"key\":\"b\"},\"responses\":[{\"events\":["
                                + "{\"type\":\"put\",\"key\":\"b\",\"value\":\"2\",\"revision\":3,\"isCreate\":true}]}]}]}]}]"));
    }

    @Test
    void aTransactionIsOneRevision() {
        assertEquals(
                List.of(),
                judge("{\"op\":\"txn\",\"operations\":[" + PUT + "," + PUT + "]}")
                        .getFirst()
                        .breaches());
    }

    /** Passed over, it would move all revisions behind it. */
    @Test
    void aTransactionWhoseStepsCannotBeReadIsRefused() {
        MalformedHistoryException refused =
                assertThrows(MalformedHistoryException.class, () -> judge("{\"op\":\"txn\",\"txn\":{\"puts\":[]}}"));
        assertTrue(
                refused.getMessage().startsWith("w: case 1: a persisted txn must have its puts"), refused.getMessage());
    }
}
