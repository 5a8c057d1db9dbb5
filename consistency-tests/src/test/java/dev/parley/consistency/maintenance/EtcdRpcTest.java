package dev.parley.consistency.maintenance;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.grpc.Status;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdRpcTest {
    /** A bystander that retried more than etcd's Go client would hide the failures that the soak looks for. */
    @ParameterizedTest
    @CsvSource({
        "UNAVAILABLE, 'etcdserver: server stopped', true, false",
        "UNAVAILABLE, End of stream, true, true",
        "RESOURCE_EXHAUSTED, 'etcdserver: too many requests', false, false",
        "DEADLINE_EXCEEDED, late, false, false"
    })
    void retriesOnlyWhatTheGoClientRetries(Status.Code code, String description, boolean reads, boolean renewals) {
        FailedCall failure = FailedCall.of(code.toStatus().withDescription(description));
        assertFalse(EtcdRpc.put("k", "v").isRetriedAfter(failure));
        assertEquals(reads, EtcdRpc.get("k").isRetriedAfter(failure));
        assertEquals(reads, EtcdRpc.watch("k/", 1).isRetriedAfter(failure));
        assertEquals(renewals, EtcdRpc.keepAlive(1).isRetriedAfter(failure));
    }

    @Test
    void aWatchHasEtcdsEncoding() throws IOException {
        assertArrayEquals(
                new byte[] {0x0a, 11, 0x0a, 2, 'k', '/', 0x12, 2, 'k', '0', 0x18, (byte) 0x96, 1},
                EtcdRpc.watch("k/", 150).request().stream().readAllBytes());
    }

    @Test
    void fieldsAreReadAsTheyWereWritten() {
        var random = new Random(1);
        for (int shift = 0; shift < Long.SIZE; shift++) {
            long number = random.nextLong() >> shift;
            String text = "ä".repeat(random.nextInt(200));
            ProtobufMessage message = ProtobufMessage.EMPTY.with(1, text).with(20, number);
            assertEquals(List.of(text, number, 0L), List.of(message.text(1), message.number(20), message.number(2)));
        }
    }
}
