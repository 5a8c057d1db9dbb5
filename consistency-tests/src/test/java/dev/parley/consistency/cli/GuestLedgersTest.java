package dev.parley.consistency.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

final class GuestLedgersTest {
    private static final String OWN_CLUSTER = " --endpoints 127.0.0.1:7070";

    /** Only checks the options, and sends no request. */
    private static String planned(String line) {
        var command = new RunCommand();
        new CommandLine(command)
                .registerConverter(Duration.class, text -> Duration.ofMinutes(1))
                .parseArgs(line.split(" "));
        return command.plan().name();
    }

    @Test
    void ledgersAreLeftInAUsersClusterOnlyIfAsked() {
        String refusal = assertThrows(ParameterException.class, () -> planned("--workload ledger" + OWN_CLUSTER))
                .getMessage();
        assertTrue(refusal.contains("--leave-ledgers"), refusal);

        assertEquals("ledger", planned("--workload ledger --leave-ledgers" + OWN_CLUSTER));
        assertEquals("ledger", planned("--workload ledger"));
        assertEquals("set", planned("--workload set" + OWN_CLUSTER));
    }
}
