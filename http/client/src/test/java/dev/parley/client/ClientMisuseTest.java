package dev.parley.client;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A mistake that would drop a condition or a setting does not compile, or fails before anything is sent. */
class ClientMisuseTest {
    @TempDir
    Path directory;

    private int compile(String expression) throws IOException {
        Path source = Files.writeString(
                directory.resolve("Slip.java"),
                "import dev.parley.client.*; class Slip { Object it = " + expression + "; }");
        String classPath = System.getProperty("java.class.path");
        return ToolProvider.getSystemJavaCompiler()
                .run(null, null, new ByteArrayOutputStream(), "-proc:none", "-cp", classPath, source.toString());
    }

    @Test
    void aFactoryCannotBeCalledOnWhatItHasMade() throws IOException {
        for (List<String> call : List.of(
                List.of("KeyTransaction", ".when(Check.absent(\"a\"))", ".when(Check.absent(\"b\"))"),
                List.of("KeyTransaction", ".when(Check.absent(\"a\"))", ".of(KeyOperation.delete(\"b\"))"),
                List.of("ClientSettings", ".of(\"n1:7070\")", ".fromEnvironment()"),
                List.of("RunSchedule", ".every(null)", ".at(null, null)"))) {
            assertEquals(0, compile(call.get(0) + call.get(2)), call::toString);
            assertNotEquals(0, compile(String.join("", call)), call::toString);
        }
    }

    @Test
    @SuppressWarnings("NullAway") // Programs are not checked.
    void nullIsNoConditionFenceOrJob() {
        try (var node = FakeNode.start(FakeNode.of(200, "{}"));
                var parley = ParleyClient.of(node.url())) {
            KeyClient keys = parley.keys();
            ClusterConfig config = parley.config();
            Value value = Value.of("v");
            assertAll(Stream.<Executable>of(
                            () -> keys.fencedBy(null).put("k", value),
                            () -> config.fencedBy(null).delete("k"),
                            () -> config.ifUnchanged(Arrays.asList("a/", null), 1)
                                    .delete("k"),
                            () -> keys.put("k", value, (HeldLease) null),
                            () -> keys.put("k", value, (Duration) null),
                            () -> keys.commit(KeyTransaction.when((Check) null)),
                            () -> keys.commit(KeyTransaction.when().and((Check) null)),
                            () -> keys.commit(KeyTransaction.when(Check.absent(null))),
                            () -> keys.commit(KeyTransaction.when(Check.present(null))),
                            () -> keys.commit(KeyTransaction.when(Check.value("k", null))),
                            () -> parley.lock("n", null),
                            () -> parley.singleton("n", null),
                            () -> parley.oncePer("n", Duration.ofHours(1), (Runnable) null),
                            () -> parley.onSchedule("n", null, ZoneOffset.UTC, () -> {}),
                            () -> parley.onSchedule("n", "@daily", (ZoneId) null, () -> {}))
                    .map(call -> () -> assertThrows(NullPointerException.class, call)));
            assertThrows(IllegalArgumentException.class, () -> config.ifUnchanged(List.of(), 1)
                    .delete("k"));
            assertThrows(IllegalArgumentException.class, () -> parley.keys().put("k\ud800", "v"));
            assertEquals(List.of(), node.requests());
        }
    }
}
