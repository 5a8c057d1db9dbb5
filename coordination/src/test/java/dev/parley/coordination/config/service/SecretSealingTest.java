package dev.parley.coordination.config.service;

import static dev.parley.coordination.config.service.ServiceFixture.done;
import static dev.parley.coordination.config.service.ServiceFixture.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.change.ChangeResult;
import dev.parley.coordination.config.change.SecretSealing.Secret;
import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.secret.SealedText;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SecretSealingTest {
    private static final String PROD = "orders/prod/";
    private static final String STAGING = "orders/staging/";

    @AutoClose
    private final ServiceFixture node = new ServiceFixture();

    private final ServiceFixture.Call call = node.call();

    private ChangeResult<String> seal(Secret secret) {
        return node.service.seal(call.context(), secret);
    }

    @Test
    void onlyACopyForAnotherLayerNeedsThePermissionToOpenAndIsAlwaysRecorded() {
        call.permits = need -> !need.equals(HistoryRedactor.toOpen(PROD));
        String sealed = done(seal(new Secret(PROD, PROD, "hunter2", false)));
        assertTrue(SealedText.isSealed(done(seal(new Secret(PROD, PROD, sealed, true)))));
        assertEquals(List.of(), call.audit);

        refused(ChangeRefusal.Denied.class, seal(new Secret(PROD, STAGING, sealed, true)));

        call.permits = need -> true;
        assertTrue(SealedText.isSealed(done(seal(new Secret(PROD, STAGING, sealed, true)))));
        assertEquals("recorded", call.audit.getLast());
    }
}
