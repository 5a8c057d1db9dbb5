package dev.parley.http.cli.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.parley.http.etcd.message.Event;
import dev.parley.http.etcd.message.KeyValue;
import dev.parley.http.etcd.message.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class KubernetesWatchesTest {
    private static final int FIRST_NAMESPACE = 1;
    private static final int ALL_PODS = KubernetesObjects.NAMESPACES + 1;
    private static final String UNBALANCED = "watch with missing or extra events";

    private final List<String> failures = new ArrayList<>();
    private final KubernetesWatches watches = new KubernetesWatches(failures::add, sentAt -> {});

    private void deliver(int watchId, long revision, boolean hasPrevious) {
        KeyValue.Builder pair = KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[8]));
        Event.Builder event = Event.newBuilder().setKv(pair.setVersion(2).setModRevision(revision));
        if (hasPrevious) {
            event.setPrevKv(pair.setVersion(1).setModRevision(1));
        }
        watches.receive(
                WatchResponse.newBuilder().setWatchId(watchId).addEvents(event).build());
    }

    @Test
    void anEventMayOvertakeTheResponseOfItsWrite() {
        deliver(ALL_PODS, 7, true);
        watches.podWritten(0, 7);
        deliver(FIRST_NAMESPACE, 7, true);
        watches.verify();

        assertEquals(0, watches.pendingEvents());
        assertEquals(List.of(), failures);
    }

    @Test
    void aMissingEventIsAFailure() {
        watches.podWritten(0, 7);
        deliver(ALL_PODS, 7, true);
        watches.verify();

        assertEquals(List.of(UNBALANCED), failures);
    }

    @Test
    void aRepeatedEventAndAMissingPreviousValueAreFailures() {
        watches.podWritten(0, 7);
        deliver(FIRST_NAMESPACE, 7, false);
        deliver(ALL_PODS, 7, true);
        deliver(ALL_PODS, 7, true);
        watches.verify();

        assertEquals(List.of("event without the previous value", "event out of order", UNBALANCED), failures);
    }
}
