package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class StoreRevisionTest {
    private final HistoryBuilder builder = new HistoryBuilder();

    private void beginWrite() {
        builder.add(0, Type.INVOKE, "write", "a", Json.of(1));
    }

    private void endWrite(long revision) {
        builder.add(0, Type.OK, "write", "a", Json.of(1), Map.of("revision", Json.of(revision)));
    }

    private void readAnotherKey(Json storeRevision) {
        builder.add(1, Type.INVOKE, "read", "b", Json.NULL);
        builder.add(
                1, Type.OK, "read", "b", Json.NULL, Map.of("revision", Json.of(0), "store_revision", storeRevision));
    }

    private List<String> findings() {
        return new RevisionOrderChecker()
                .check(builder.history(), SearchLimits.standard()).findings().stream()
                        .map(Finding::kind)
                        .toList();
    }

    @Test
    void aReadThatMissesAnAcknowledgedWriteOfAnotherKeyIsStale() {
        beginWrite();
        endWrite(7);
        readAnotherKey(Json.of(7));
        assertEquals(List.of(), findings());

        readAnotherKey(Json.of(6));
        assertEquals(List.of("out-of-order"), findings());
    }

    @Test
    void aReadMayMissAWriteThatIsUnderWay() {
        beginWrite();
        readAnotherKey(Json.of(6));
        endWrite(7);

        assertEquals(List.of(), findings());
    }

    @Test
    void aReadThatNamesNoRevisionOfTheStoreIsNotComparedWithOtherKeys() {
        beginWrite();
        endWrite(7);
        readAnotherKey(Json.NULL);

        assertEquals(List.of(), findings());
    }
}
