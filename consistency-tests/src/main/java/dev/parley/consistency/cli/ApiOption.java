package dev.parley.consistency.cli;

import dev.parley.consistency.client.Api;
import dev.parley.consistency.workload.Workloads;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** By which of their APIs nodes are asked. */
final class ApiOption {

    @Option(
            names = "--api",
            split = ",",
            paramLabel = "API",
            description = "The API that clients use: parley (the routes under /v1/) or etcd. With"
                    + " parley,etcd, clients alternate between both on the same keys. Default: parley.")
    private List<Api> given = List.of();

    static Api named(String name) {
        return Stream.of(Api.values())
                .filter(api -> api.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException("the API must be parley or etcd, but was " + name));
    }

    boolean isGiven() {
        return !given.isEmpty();
    }

    List<Api> chosen() {
        return isGiven() ? given : List.of(Api.PARLEY);
    }

    /** Refuses a workload that cannot be done by these APIs. */
    void check(CommandSpec spec, String workload) {
        if (!Workloads.isDoneBy(chosen(), workload)) {
            String possible = Workloads.all().keySet().stream()
                    .filter(name -> Workloads.isDoneBy(chosen(), name))
                    .collect(Collectors.joining(", "));
            throw Usage.error(
                    spec,
                    "the workload " + workload + " does not support --api " + names(chosen()) + "; use one of: "
                            + possible);
        }
    }

    /** Returns the option that makes clients use these; empty for the default. */
    static String text(List<Api> apis) {
        return apis.equals(List.of(Api.PARLEY)) ? "" : " --api " + names(apis);
    }

    private static String names(List<Api> apis) {
        return apis.stream().map(Api::toString).collect(Collectors.joining(","));
    }
}
