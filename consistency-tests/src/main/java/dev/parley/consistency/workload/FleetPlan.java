package dev.parley.consistency.workload;

import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fleet of two services in two environments, and a roll-out that changes one setting in their base layer.
 *
 * <p>The suite may run against a cluster that is in use, so it must not change {@code application/_base/}. Instead, every instance has a
 * first profile that is named after the fleet, and the shared layer of that profile serves as the base of both services.
 *
 * @param name of the fleet, which no other fleet has
 * @param firstStage the members of the first stage that select its instances, as JSON
 * @param endsWithAll whether a stage of 100 % follows
 * @param isShared whether the setting is in the layer that the services share, or in the layer {@code _base} of each
 * @param badFor the target whose programs fail with the new value, if there is one
 */
record FleetPlan(String name, String firstStage, boolean endsWithAll, boolean isShared, Optional<String> badFor) {
    static final String SETTING = "trial";
    static final String VARIABLE = "TRIAL";
    static final long NEW_VALUE = 2;

    /** The label misses two targets. Chance alone would select nobody with 1 %, and everybody with 99 %. */
    static final List<String> FIRST_STAGES =
            List.of("\"labels\":\"zone=a\"", "\"percent\":1", "\"percent\":99", "\"instances\":1");

    static final List<Member> MEMBERS = List.of(
            new Member("orders", "staging", "zone=a", Hiding.LAYER),
            new Member("orders", "prod", "zone=a", Hiding.VARIABLE),
            new Member("orders", "prod", "zone=b", Hiding.NOTHING),
            new Member("orders", "prod", "zone=b", Hiding.NOTHING),
            new Member("billing", "staging", "zone=a", Hiding.NOTHING),
            new Member("billing", "staging", "zone=b", Hiding.NOTHING),
            new Member("billing", "prod", "zone=b", Hiding.NOTHING),
            new Member("billing", "prod", "zone=b", Hiding.NOTHING));

    private static final long OLD_VALUE = 1;

    /** What keeps the new value from an instance's program. */
    enum Hiding {
        NOTHING,
        LAYER,
        VARIABLE
    }

    record Member(String service, String environment, String label, Hiding hiding) {
        String target() {
            return service + "/" + environment;
        }

        boolean isBystander() {
            return hiding != Hiding.NOTHING;
        }
    }

    static FleetPlan draw(String name, String firstStage, Random random) {
        List<Member> reached =
                MEMBERS.stream().filter(member -> !member.isBystander()).toList();
        Optional<String> badFor = random.nextBoolean()
                ? Optional.of(reached.get(random.nextInt(reached.size())).target())
                : Optional.empty();
        return new FleetPlan(name, firstStage, random.nextBoolean(), random.nextBoolean(), badFor);
    }

    /** Bystanders always mislead: they are healthy beside a bad value, and fail beside a good one. */
    boolean works(Member member, long value) {
        return member.isBystander()
                ? badFor.isPresent()
                : value != NEW_VALUE || !badFor.equals(Optional.of(member.target()));
    }

    String url(Member member) {
        return "/v1/config-apps/" + application(member) + "?profiles=" + name + "," + member.environment();
    }

    private String application(Member member) {
        return name + "-" + member.service();
    }

    private Stream<String> basePaths() {
        return isShared
                ? Stream.of(sharedPath())
                : MEMBERS.stream().map(member -> application(member) + "/_base/" + SETTING);
    }

    String sharedPath() {
        return "application/" + name + "/" + SETTING;
    }

    /** The body of the release that gives every environment a layer, and the setting its old value. */
    String firstRelease() {
        Stream<String> environments = MEMBERS.stream()
                .map(member -> application(member) + "/" + member.environment() + "/"
                        + (member.hiding() == Hiding.LAYER ? SETTING : "other"));
        return "{" + changes(Stream.concat(basePaths(), environments), OLD_VALUE) + "}";
    }

    /** The body of the request that starts the roll-out. */
    String rollout() {
        return "{" + changes(basePaths(), NEW_VALUE) + ",\"stages\":[{" + firstStage + ",\"for\":\"2s\"}"
                + (endsWithAll ? ",{\"percent\":100,\"for\":\"1s\"}" : "") + "]}";
    }

    private static String changes(Stream<String> paths, long value) {
        return paths.distinct()
                .map(path -> new Json.Obj(Map.of("path", Json.of(path), "value", Json.of(value))).text())
                .collect(Collectors.joining(",", "\"changes\":[", "]"));
    }
}
