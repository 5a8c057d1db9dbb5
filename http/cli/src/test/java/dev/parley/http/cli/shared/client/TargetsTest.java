package dev.parley.http.cli.shared.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** The wording for more targets than a test of a command can set up. */
final class TargetsTest {
    private static Targets untried(int readable, int hidden) {
        ObjectNode json = Endpoint.JSON
                .createObjectNode()
                .put("untried", readable + hidden)
                .put("omitted", hidden);
        for (int index = 0; index < readable; index++) {
            json.withArrayProperty("items")
                    .addObject()
                    .put("name", "s" + index + "/prod")
                    .put("application", "s" + index)
                    .put("protected", true)
                    .put("state", "untried");
        }
        return new Targets(json);
    }

    private static void assertEndsWith(String expected, Optional<String> text) {
        assertTrue(text.orElseThrow().endsWith(expected), text::toString);
    }

    @Test
    void aLongListIsAbbreviatedExceptForAnApprover() {
        Targets targets = untried(70, 3);

        assertEndsWith("s4/prod, 65 more and 3 that you may not read", targets.untriedSummary());
        assertEndsWith("s69/prod and 3 that you may not read", targets.untriedInFull());
        assertEndsWith(
                "run: parley config rollout show 7",
                Optional.of(targets.startWarning("7").getLast()));
        assertEquals(
                List.of("20 targets not shown; --json lists them", "3 targets that you may not read, 3 untried"),
                targets.lines(false).subList(50, 52));
    }

    @Test
    void noTargetIsPendingAfterTheEnd() {
        Targets targets = untried(1, 0);
        ((ObjectNode) targets.json().at("/items/0")).put("state", "pending");

        assertEquals(List.of("target s0/prod  pending, protected"), targets.lines(false));
        assertEquals(List.of("target s0/prod  not confirmed, protected"), targets.lines(true));
    }

    @Test
    void theAdvisedCommandFitsIntoOneRequest() {
        String advice = untried(70, 0).pauseAdvice("7").getFirst();

        assertTrue(advice.contains("the first 64 of 70"), advice);
        assertTrue(advice.endsWith(" --untried s63/prod"), advice);
    }

    @Test
    void aTargetWhoseInstancesNeverConfirmCanBeAcceptedToo() {
        Targets targets = untried(2, 0);
        ((ObjectNode) targets.json()).put("untried", 0);
        ((ObjectNode) targets.json().at("/items/0")).put("state", "tried");
        ((ObjectNode) targets.json().at("/items/1")).put("state", "pending");

        assertEndsWith(
                "continue 7 --untried s1/prod",
                targets.pauseAdvice("7").stream().findFirst());
    }

    @Test
    void hiddenTargetsAreCountedEvenIfNoneCanBeNamed() {
        assertEndsWith("the change: 2 that you may not read", untried(0, 2).untriedSummary());
        assertTrue(untried(0, 2).pauseAdvice("7").getFirst().contains("more permissions"));
    }
}
