package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.QuotaCommand;
import dev.parley.store.data.Bytes;
import org.junit.jupiter.api.Test;

final class CostEstimateTest {
    private final HandDriven node = HandDriven.start();

    private boolean isCostly(Command command) {
        return CostlyCommands.isCostly(
                CostEstimate.of(command, node.core.state(), node.core.status().revision(), new KeySampling()));
    }

    @Test
    void aQuotaIsCostlyIfItHasManyKeysToCount() {
        var quota = new QuotaCommand.PutQuota(Bytes.utf8("many/"), 1_000, 1_000);
        assertFalse(isCostly(quota));

        for (int i = 0; i < 200; i++) {
            node.submitted(HandDriven.put("many/" + i, "1"));
        }

        assertTrue(isCostly(quota));
        assertTrue(isCostly(new Command.WhenMatches(Command.Precondition.NONE, quota)));
    }
}
