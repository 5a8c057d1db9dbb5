package dev.parley.http.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.CountedLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fails for a limit that has neither a trial in {@link SharedLimits} nor a reason to have none. */
final class SharedLimitsCoverageTest {
    private static final Path ROOT = Path.of("../..");
    private static final Path DOCUMENTED =
            Path.of("src/test/resources/dev/parley/http/cli/doctor/documented-limits.txt");
    private static final String STORE = "store/src/test/java/dev/parley/store/";
    private static final String COORDINATION = "coordination/src/test/java/dev/parley/coordination/";
    private static final String SERVER = "http/server/src/test/java/dev/parley/http/";

    private static final Map<CountedLimit, String> UNSHARED = Map.of(
            CountedLimit.ISSUERS, "only the role root adds issuers",
            CountedLimit.MEMBERS, "only nodes and administrators add members");

    /** A limit that a trial cannot fill, with the test that fills it without the API or on a smaller scale. */
    private record TestedElsewhere(CountedLimit limit, String reason, String file, String method) {}

    private static final List<TestedElsewhere> TESTED_ELSEWHERE = Stream.of(
                    elsewhere(
                            "the test's own heap would have to hold the node's maximum",
                            STORE + "replica/LeaseAdmissionTest",
                            "theLastTenthIsForUsersWithFewLeasesEvenIfAllGrantsAreInFlightTogether",
                            CountedLimit.LEASES),
                    elsewhere(
                            "the test's own heap sets the maximum",
                            SERVER + "api/access/TicketsTest",
                            "oneUserCannotUseUpTheTicketsOfOthers",
                            CountedLimit.USED_TICKETS),
                    elsewhere(
                            "proposals stay open only while a member does not vote",
                            STORE + "state/SharedLimitsTest",
                            "pendingProposalsCountForTheirAuthorUntilTheyEnd",
                            CountedLimit.PENDING_PROPOSALS),
                    elsewhere(
                            "deletions pile up only while a member is down",
                            COORDINATION + "gossip/DeletionsTest",
                            "aUserWhoFillsTheDeletionsWhileAMemberIsDownLeavesTheReserveToOthers",
                            CountedLimit.CHANNEL_DELETIONS,
                            CountedLimit.ROOM_DELETIONS),
                    elsewhere(
                            "the queue fills only while its first change is held up",
                            COORDINATION + "config/queue/ChangeQueueTest",
                            "aUserWhoFillsTheQueueLeavesRoomForOthers",
                            CountedLimit.WAITING_CHANGES),
                    elsewhere(
                            "the requests would have to stay in flight together",
                            SERVER + "message/HeapReserveTest",
                            "manyLargeRequestsOfOneUserLeaveRoomForOthers",
                            CountedLimit.BODY_BYTES),
                    elsewhere(
                            "needs thousands of open sockets",
                            SERVER + "server/ConnectionReserveTest",
                            "aNodeIsFullOnlyForTheUserWhoFilledIt",
                            CountedLimit.CONNECTION_BYTES),
                    elsewhere(
                            "needs thousands of open sockets",
                            SERVER + "api/instance/InstanceRegistryTest",
                            "aRosterThatIsTooLargeOmitsOnlyTheInstancesOfTheLargestUser",
                            CountedLimit.CONNECTED_INSTANCE_BYTES),
                    elsewhere(
                            "needs thousands of open sockets, so only the rule is tested",
                            STORE + "data/HolderAccountTest",
                            "aReserveAboveTheMaximumGivesEachUserAShareAndTheRestToRoot",
                            CountedLimit.CHAT_CLIENTS),
                    elsewhere(
                            "needs thousands of open sockets, so only the rule is tested",
                            STORE + "data/HolderAccountTest",
                            "withinASmallCapacityEachFurtherLeakLeavesHalfOfWhatItFinds",
                            CountedLimit.CONNECTIONS,
                            CountedLimit.DESCRIPTORS))
            .flatMap(List::stream)
            .toList();

    private static List<TestedElsewhere> elsewhere(String reason, String file, String method, CountedLimit... limits) {
        return Stream.of(limits)
                .map(limit -> new TestedElsewhere(limit, reason, file, method))
                .toList();
    }

    @Test
    void eachCountedLimitHasATrialOrOneException() throws IOException {
        List<CountedLimit> covered = new ArrayList<>(SharedLimits.TRIALS.keySet());
        covered.addAll(UNSHARED.keySet());
        for (TestedElsewhere exception : TESTED_ELSEWHERE) {
            covered.add(exception.limit());
            String source = Files.readString(ROOT.resolve(exception.file() + ".java"));
            assertTrue(source.contains("void " + exception.method() + "("), exception::toString);
        }
        assertEquals(List.of(CountedLimit.values()), covered.stream().sorted().toList());
    }

    @Test
    void eachDocumentedLimitIsCountedOrHasAnException() throws IOException {
        List<String> counted =
                Stream.of(CountedLimit.values()).map(CountedLimit::text).toList();
        List<String> covered = new ArrayList<>();
        for (String line : Files.readAllLines(DOCUMENTED)) {
            if (line.startsWith("= ")) {
                assertTrue(counted.containsAll(List.of(line.substring(2).split(" ", -1))), line);
            } else if (line.startsWith(" ")) {
                covered.add(line.strip());
            }
        }
        assertEquals(
                String.join("\n", rowsOfManual().stream().sorted().toList()),
                String.join("\n", covered.stream().sorted().toList()),
                "list each row of limits.md in " + DOCUMENTED);
    }

    /** The subject and the second cell of each row in the page's first table, without links. */
    private static List<String> rowsOfManual() throws IOException {
        List<String> table = Files.readAllLines(ROOT.resolve("docs/reference/limits.md")).stream()
                .dropWhile(line -> !line.startsWith("| ---"))
                .skip(1)
                .takeWhile(line -> line.startsWith("|"))
                .toList();
        List<String> rows = new ArrayList<>();
        String subject = "";
        for (String line : table) {
            String[] cells = line.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1").split("\\|", -1);
            subject = cells[1].isBlank() ? subject : cells[1].strip();
            rows.add(subject + ": " + cells[2].strip());
        }
        return rows;
    }
}
