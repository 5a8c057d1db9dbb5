package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class OneHolderCheckerTest {
    private static final List<String> HOLDS = List.of("lock", "shared-lock", "semaphore", "election", "process");

    private final HistoryBuilder history = new HistoryBuilder();
    private int clients;

    static Stream<Arguments> differentKinds() {
        return HOLDS.stream().flatMap(first -> HOLDS.stream()
                .filter(second -> !first.endsWith(second) && !second.endsWith(first))
                .map(second -> Arguments.of(first, second)));
    }

    @ParameterizedTest
    @MethodSource("differentKinds")
    void anotherKindMayFollowAtOnce(String first, String second) {
        hold(first, "'token':5,'revisions':[6,7],'held':{'from':10,'until':20}");
        hold(second, "'token':8,'revisions':[9],'held':{'from':20,'until':30}");

        assertEquals(Validity.VALID, verdict().answer());
        assertEquals(Json.of(2), verdict().applications().get("two-kinds"));
    }

    @ParameterizedTest
    @MethodSource("differentKinds")
    void aWriteAfterTheGrantOfAnotherKindIsAViolation(String first, String second) {
        hold(second, "'token':7,'revisions':[]");
        hold(first, "'token':5,'revisions':[6,8]");

        assertEquals(List.of("two-kinds"), violations());
        assertEquals(List.of(2, 4), verdict().findings().getFirst().lines());
    }

    @ParameterizedTest
    @MethodSource("differentKinds")
    void anOverlapInTimeIsAViolationWithoutAnyWrite(String first, String second) {
        hold(first, "'token':5,'held':{'from':10,'until':21}");
        hold(second, "'token':8,'held':{'from':20,'until':30}");

        assertEquals(List.of("two-kinds"), violations());
    }

    @Test
    void oneRevisionCannotGrantTwoKinds() {
        hold("lock", "'token':5");
        hold("election", "'token':5");

        assertEquals(List.of("two-kinds"), violations());
    }

    @Test
    void aShortHoldDoesNotHideALongerOneOfItsKind() {
        hold("semaphore", "'token':5,'revisions':[12],'limit':2");
        hold("semaphore", "'token':6,'revisions':[7],'limit':2");
        hold("process", "'token':9");

        assertEquals(
                "The process with token 9 was granted while the semaphore with token 5 held the same name, as its write at revision 12 shows.",
                verdict().findings().getFirst().sentence());
    }

    @Test
    void aGrantThatArrivedAfterItsLeaseHadRunOutOverlapsNothing() {
        hold("lock", "'token':5,'held':{'from':25,'until':15}");
        hold("election", "'token':8,'held':{'from':20,'until':30}");

        assertEquals(Validity.VALID, verdict().answer());
    }

    @Test
    void otherNamesAndUnansweredRequestsDoNotCount() {
        String overlapping = "'token':6,'held':{'from':11,'until':30}";
        hold("lock", "'token':5,'revisions':[9],'held':{'from':10,'until':20}");
        add("election", "other", Type.OK, overlapping);
        add("election", "name", Type.INFO, overlapping);
        add("election", "name", Type.FAIL, overlapping);

        assertEquals(List.of(), violations());
        assertEquals(Validity.UNKNOWN, verdict().answer());
    }

    @Test
    void sharedHoldersMayOverlapEachOtherButNoExclusiveOne() {
        hold("shared-lock", "'token':5,'revisions':[8],'limit':9,'held':{'from':10,'until':30}");
        hold("shared-lock", "'token':6,'revisions':[10],'limit':9,'held':{'from':20,'until':40}");
        assertEquals(Validity.VALID, verdict().answer());

        hold("lock", "'token':9,'permits':9,'limit':9,'held':{'from':35,'until':50}");
        assertEquals(List.of("overlapping-holds", "overtaken"), violations());
    }

    @Test
    void aSemaphoreAdmitsOnlyAsManyHoldersAsFit() {
        hold("semaphore", "'token':5,'revisions':[9],'limit':2,'held':{'from':10,'until':30}");
        hold("semaphore", "'token':6,'limit':2,'held':{'from':11,'until':30}");
        assertEquals(Validity.VALID, verdict().answer());

        hold("semaphore", "'token':7,'limit':2,'held':{'from':12,'until':30}");
        assertEquals(List.of("overlapping-holds"), violations());
    }

    @Test
    void aReplacedProcessMustNotWrite() {
        hold("process", "'token':5,'revisions':[9]");
        hold("process", "'token':7");

        assertEquals(List.of("overtaken"), violations());
    }

    private void hold(String f, String result) {
        add(f, "name", Type.OK, result);
    }

    private void add(String f, String name, Type outcome, String result) {
        int client = clients++;
        history.add(client, Type.INVOKE, f, name, Json.NULL);
        history.add(client, outcome, f, name, JsonParser.parse("{" + result.replace('\'', '"') + "}"));
    }

    private Verdict verdict() {
        Checker checker = Checkers.named("one-holder").orElseThrow();
        return Evidence.require(
                "one-holder", history.history(), checker.check(history.history(), SearchLimits.standard()));
    }

    private List<String> violations() {
        return verdict().findings().stream()
                .map(Finding::kind)
                .filter(kind -> !kind.equals("no-evidence"))
                .distinct()
                .sorted()
                .toList();
    }
}
