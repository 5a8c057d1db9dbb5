package dev.parley.consistency.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReservedPortsTest {
    private static final int SAME_START = 14_000;

    @Test
    void twoProcessesThatLookAtTheSamePortsTakeDifferentOnes() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process other = new ProcessBuilder(
                        java, "-cp", System.getProperty("java.class.path"), OtherProcess.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (ReservedPorts ports = new ReservedPorts(SAME_START);
                BufferedReader said =
                        new BufferedReader(new InputStreamReader(other.getInputStream(), StandardCharsets.UTF_8))) {
            Set<Integer> taken = new HashSet<>();
            for (String port : said.readLine().split(" ")) {
                taken.add(Integer.valueOf(port));
            }
            assertEquals(20, taken.size());
            for (int port : ports.take(20)) {
                assertTrue(taken.add(port), port + " belongs to both");
            }
        } finally {
            other.destroyForcibly().waitFor();
        }
    }

    /** Takes ports, says which, and keeps them until it is ended. */
    static final class OtherProcess {
        private OtherProcess() {}

        public static void main(String[] arguments) throws IOException {
            try (ReservedPorts ports = new ReservedPorts(SAME_START)) {
                System.out.println(String.join(
                        " ",
                        Arrays.stream(ports.take(20))
                                .mapToObj(Integer::toString)
                                .toList()));
                System.in.read();
            }
        }
    }

    @Test
    void twoClustersOfOneProcessTakeDifferentOnesUntilOneIsClosed() {
        try (ReservedPorts second = new ReservedPorts(SAME_START)) {
            int given;
            try (ReservedPorts first = new ReservedPorts(SAME_START)) {
                given = first.take();
                assertTrue(second.take() != given);
            }
            try (ReservedPorts third = new ReservedPorts(given)) {
                assertEquals(given, third.take());
            }
        }
    }

    @Test
    void leavesOutWhatSomebodyElseListensAt() throws IOException {
        int port;
        try (ReservedPorts ports = new ReservedPorts(SAME_START)) {
            port = ports.take();
        }
        try (ServerSocket taken = new ServerSocket(port);
                ReservedPorts others = new ReservedPorts(port)) {
            assertTrue(others.take() != taken.getLocalPort());
        }
    }

    @Test
    void consecutivePortsAvoidThoseOfOtherClustersAndAreAllReserved() {
        try (ReservedPorts other = new ReservedPorts(SAME_START + 1);
                ReservedPorts training = new ReservedPorts(SAME_START)) {
            int before = other.take();
            int first = training.takeConsecutive(3);

            for (int port : List.of(before, other.take(), other.take())) {
                assertTrue(port < first || port > first + 2, port + " is among the three ports from " + first);
            }
        }
    }

    @Test
    void takenAreGivenInOrderAndOnce() {
        try (ReservedPorts ports = new ReservedPorts(SAME_START)) {
            List<Integer> taken = Arrays.stream(ports.take(100)).boxed().toList();
            assertEquals(taken.stream().sorted().distinct().toList(), taken);
        }
    }
}
