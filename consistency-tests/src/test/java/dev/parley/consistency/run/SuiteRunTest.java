package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.client.Api;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.fault.Faults;
import dev.parley.consistency.workload.Workloads;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SuiteRunTest {
    private static final List<String> WORKLOADS = List.copyOf(Workloads.all().keySet());

    @Test
    void everyRunNamesAWorkloadAndFaultsThatExist() {
        Stream.concat(SuiteRun.quick(WORKLOADS).stream(), SuiteRun.full(WORKLOADS).stream())
                .forEach(run -> {
                    assertTrue(WORKLOADS.contains(run.workload()), run.workload());
                    run.faults().forEach(fault -> assertTrue(Faults.named(fault).isPresent(), fault));
                });
    }

    @Test
    void theQuickSuiteHasEveryWorkloadAndTheFullOneEveryWorkloadSevenTimes() {
        assertEquals(
                WORKLOADS.size(),
                SuiteRun.quick(WORKLOADS).stream()
                        .map(SuiteRun::workload)
                        .distinct()
                        .count());
        assertEquals(
                7 * WORKLOADS.size() + Workloads.WITH_WORKERS.size() + Load.DENSE_WORKLOADS.size() + 1,
                SuiteRun.full(WORKLOADS).stream()
                        .filter(run ->
                                run.apis().equals(List.of(Api.PARLEY)) && !run.changesVoters() && !run.isDisaster())
                        .count());
    }

    @Test
    void votersChangeInBothSuitesButNeverOnAClusterThatOtherFaultsShare() {
        for (List<SuiteRun> suite : List.of(SuiteRun.quick(WORKLOADS), SuiteRun.full(WORKLOADS))) {
            Set<List<String>> faults = suite.stream()
                    .filter(SuiteRun::changesVoters)
                    .map(SuiteRun::faults)
                    .collect(Collectors.toSet());
            assertEquals(Set.of(List.of("membership")), faults);
            assertTrue(suite.stream()
                    .allMatch(run -> run.changesVoters() || !run.faults().contains("membership")));
        }
    }

    @Test
    void aRunIsByApisThatItsWorkloadCanBeDoneBy() {
        Stream.concat(SuiteRun.quick(WORKLOADS).stream(), SuiteRun.full(WORKLOADS).stream())
                .forEach(run -> assertTrue(Workloads.isDoneBy(run.apis(), run.workload()), run.toString()));
        List<SuiteRun> byEtcd = SuiteRun.by(List.of(Api.ETCD), SuiteRun.quick(WORKLOADS));
        assertTrue(byEtcd.stream().anyMatch(run -> run.workload().equals("lock")), byEtcd.toString());
        assertTrue(byEtcd.stream().noneMatch(run -> run.workload().equals("chat")), byEtcd.toString());
    }

    @Test
    void everyFaultOfTheFullSuiteHappensToSomeWorkload() {
        Set<String> happening = SuiteRun.full(WORKLOADS).stream()
                .flatMap(run -> run.faults().stream())
                .collect(Collectors.toSet());
        assertEquals(Set.copyOf(SuiteRun.faultsOfFull()), happening);
    }

    @Test
    void aRunHasNoFaultTwiceAndNotMoreThanFindTime() {
        SuiteRun.full(WORKLOADS).forEach(run -> {
            assertEquals(run.faults().size(), Set.copyOf(run.faults()).size(), run.toString());
            assertTrue(run.faults().size() <= (Faults.needWorkers(run.faults()) ? 4 : 3), run.toString());
        });
    }

    @Test
    void theQuickSuiteRunsRealClientsOnASecureCluster() {
        assertEquals(
                List.of("real-clients"),
                SuiteRun.quick(WORKLOADS).stream()
                        .filter(SuiteRun::isSecure)
                        .map(SuiteRun::workload)
                        .toList());
        assertTrue(SuiteRun.quickWithoutNetwork(WORKLOADS).stream().noneMatch(SuiteRun::isSecure));
    }

    @Test
    void theQuickSuiteRunsEachDisasterOnce() {
        assertEquals(
                Faults.all().keySet().stream()
                        .filter(Faults::isDisaster)
                        .map(List::of)
                        .toList(),
                SuiteRun.quick(WORKLOADS).stream()
                        .filter(run -> run.workload().equals(Workloads.DISASTER))
                        .map(SuiteRun::faults)
                        .toList());
    }

    @Test
    void theLoadIsDenseOnlyWhereShortPausesAreTheOnlyFault() {
        var light = new Load(1, 1);
        assertEquals(
                List.of("versioned-register", "list-append"),
                SuiteRun.full(WORKLOADS).stream()
                        .filter(run ->
                                light.adaptedTo(run.workload(), run.faults()).equals(Load.DENSE))
                        .map(SuiteRun::workload)
                        .toList());
        assertEquals(light, light.adaptedTo("real-clients", List.of("short-pauses")));
    }

    @Test
    void aNewWorkloadIsInTheQuickSuite() {
        assertEquals(
                List.of("register", "brand-new"),
                SuiteRun.quick(List.of("register", "brand-new")).stream()
                        .map(SuiteRun::workload)
                        .toList());
    }

    @Test
    void localProcessesGetOnlyFaultsThatTheyCanBear() {
        SuiteRun.quickWithoutNetwork(WORKLOADS).forEach(run -> run.faults()
                .forEach(fault -> assertEquals(
                        Ability.PROCESS, Faults.named(fault).orElseThrow().needs(), fault)));
    }
}
