package dev.parley.http.cli.shared.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.coordination.config.change.Doubt;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.databind.node.ObjectNode;

class AllowOptionTest {
    private final List<String> sent = new ArrayList<>();

    private static AllowOption option(String... arguments) {
        return CommandLine.populateCommand(new AllowOption(), arguments);
    }

    private CommandFailure refusedWith(
            AllowOption option, String method, String url, String message, ObjectNode problem) {
        return assertThrows(
                CommandFailure.class,
                () -> option.send(method, url, attempt -> {
                    sent.add(attempt);
                    throw new CommandFailure(ExitCode.FAILED, message, problem);
                }));
    }

    @Test
    void onlyChangesCarryTheKindsAndOnlyIfGiven() {
        ObjectNode problem = Endpoint.JSON.createObjectNode();
        AllowOption given = option("--allow", "would-unseal", "--allow", "would-unseal");
        refusedWith(option(), "POST", "/v1/config-releases", "", problem);
        refusedWith(given, "GET", "/v1/config/a", "", problem);
        refusedWith(given, "PUT", "/v1/config/a?quorum=all", "", problem);
        assertEquals(
                List.of("/v1/config-releases", "/v1/config/a", "/v1/config/a?quorum=all&allow=would-unseal"), sent);
    }

    @Test
    void aNodeThatDoesNotKnowTheParameterIsAskedWithoutIt() {
        ObjectNode problem = Endpoint.JSON
                .createObjectNode()
                .put("type", "unknown-parameter")
                .put("field", "allow");
        refusedWith(option("--allow", "would-unseal"), "POST", "/v1/config-plans", "", problem);
        assertEquals(List.of("/v1/config-plans?allow=would-unseal", "/v1/config-plans"), sent);
    }

    @Test
    void aRefusalNamesTheOptionWhoeverHasTheDoubt() {
        ObjectNode problem = Endpoint.JSON.createObjectNode().put("allow", "would-unseal");
        String detail = "Cause." + Doubt.howToInsist("would-unseal");
        assertEquals(
                "Cause. To make the change anyway, add --allow would-unseal.",
                refusedWith(option(), "PUT", "/v1/config/a", detail, problem).getMessage());
        assertEquals(
                "Cause. Nothing was changed. To make the change anyway, add --allow would-unseal.",
                assertThrows(CommandFailure.class, () -> option().require(Doubt.WOULD_UNSEAL, "Cause."))
                        .getMessage());
        option("--allow", "would-unseal").require(Doubt.WOULD_UNSEAL, "Cause.");
    }
}
