package dev.parley.http.node.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LocalAddressTest {
    @Test
    void anAddressOfAnotherMachineIsNotTakenForAPortInUse() throws IOException {
        assertEquals(Optional.empty(), LocalAddress.problem("127.0.0.1"));
        String problem = LocalAddress.problem("192.0.2.1").orElseThrow();
        assertTrue(problem.startsWith("this machine has no address 192.0.2.1 (its addresses are "), problem);
        assertTrue(problem.contains("127.0.0.1"), problem);
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertTrue(LocalAddress.isTaken("127.0.0.1", socket.getLocalPort()));
            assertEquals(Optional.empty(), LocalAddress.problem("127.0.0.1"));
        }
        assertFalse(LocalAddress.isTaken("127.0.0.1", 0));
    }
}
