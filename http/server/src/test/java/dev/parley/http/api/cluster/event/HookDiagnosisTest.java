package dev.parley.http.api.cluster.event;

import static org.awaitility.Awaitility.await;

import dev.parley.coordination.outgoing.AddressRule;
import dev.parley.coordination.outgoing.Egress;
import dev.parley.store.command.HookOptions;
import dev.parley.store.command.HookScope;
import dev.parley.store.view.Hooks;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HookDiagnosisTest {
    @ParameterizedTest
    @CsvSource({
        "node_left,127.0.0.1,false,{}",
        "node_left,127.0.0.1,true,hooks.networks",
        "node_left,localhost,true,hooks.networks",
        "node_left,127.0.0.2,false,hooks.hosts",
        "breaker_opened,127.0.0.1,false,never delivered"
    })
    void aBlockedHookIsExplainedBeforeItsFirstEvent(String event, String host, boolean isEnforced, String expected) {
        var diagnosis = new HookDiagnosis(
                List.of("127.0.0.1", "localhost"),
                Egress.direct(() -> new AddressRule(Set.of(), Set.of(), List.of(), isEnforced)));
        var hook = new Hooks.Hook(
                "chat", event, "http://" + host + "/", 0, HookScope.UNLIMITED, HookOptions.DEFAULT, 1, 1);
        // A lookup that times out on a busy machine reports nothing.
        await().until(() -> diagnosis.obstacles(List.of(hook)).toString(), found -> found.contains(expected));
    }
}
