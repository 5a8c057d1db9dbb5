package dev.parley.coordination.config.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.config.service.ServiceFixture;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code EnclosedWatchTest} has the watches. */
final class EnclosingEntryTest {
    @ParameterizedTest
    @ValueSource(strings = {"{\"0\":1}", "[1]"})
    void anObjectOrAListIsNamedOnlyToACallerWhoMayReadIt(String json) {
        try (var node = new ServiceFixture()) {
            node.set("hosts", json);
            Bytes watched = Bytes.utf8("hosts/0");

            try (StateSnapshot read = node.read()) {
                assertEquals(
                        Optional.of(new EnclosingEntry(Key.of("hosts"))),
                        EnclosingEntry.of(read.view(), watched, need -> true));
                assertEquals(Optional.empty(), EnclosingEntry.of(read.view(), watched, need -> false));
            }
        }
    }
}
