package dev.parley.http.cli.doctor;

import static dev.parley.http.cli.doctor.SharedNode.GREEDY;

import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** For each limit that users share, a trial in which one user takes all that it can get. */
final class SharedLimits {
    static final String ROLLOUT = "POST /v1/config-rollouts {'changes':[{'path':'$name/prod/pool','value':1}],"
            + "'stages':[{'percent':50,'for':'1h'}]}";
    static final String REVIEW = "POST /v1/config-reviews {'changes':[{'path':'$name/prod/pool','value':1}]}";

    private static final String PROCESS = "'kind':'heartbeat','arguments':{'key':'beats/shared'}";
    private static final int PROCESSES_IN_BATCH = 500;

    static final Map<CountedLimit, Consumer<SharedNode>> TRIALS = trials();

    private SharedLimits() {}

    private static Map<CountedLimit, Consumer<SharedNode>> trials() {
        Map<CountedLimit, Consumer<SharedNode>> trials = new EnumMap<>(CountedLimit.class);
        refusing().forEach(trial -> trials.put(trial.limit(), trial));
        trials.put(CountedLimit.REMEMBERED_RESPONSES, EvictingLimits::responses);
        trials.put(CountedLimit.REMEMBERED_RESPONSE_BYTES, EvictingLimits::responseBytes);
        trials.put(CountedLimit.REPORTS, EvictingLimits::reports);
        trials.put(CountedLimit.HOOK_BACKLOG, EvictingLimits::hookBacklog);
        trials.put(CountedLimit.LISTED_ROLLOUTS, EvictingLimits::listedRollouts);
        trials.put(CountedLimit.KEPT_REVIEWS, EvictingLimits::keptReviews);
        trials.put(CountedLimit.ABSENT_INSTANCE_BYTES, EvictingLimits::absentInstances);
        return Collections.unmodifiableMap(trials);
    }

    private static List<RefusingLimit> refusing() {
        return List.of(
                new RefusingLimit(CountedLimit.ROLLOUTS, ROLLOUT, "POST /v1/config-rollouts/$id:abort"),
                new RefusingLimit(
                        CountedLimit.OPEN_REVIEWS,
                        REVIEW,
                        "POST /v1/config-reviews/$id:reject",
                        SharedLimits::openReviewsOfColleagues),
                put(CountedLimit.SCHEMAS, "/v1/config-schemas/$name/port", "{'type':'integer'}"),
                put(CountedLimit.PROTECTIONS, "/v1/config-protections?prefix=$name/", "{}"),
                put(CountedLimit.FREEZES, "/v1/config-freezes?prefix=$name/", ""),
                put(CountedLimit.GUARDS, "/v1/locks/$name/guards/g", "{'prefix':'$name/'}"),
                put(CountedLimit.QUOTAS, "/v1/quotas/$name/*", "{'keys':1}"),
                put(CountedLimit.ROLES, "/v1/access/roles/$name", "{'permissions':[]}"),
                new RefusingLimit(
                        CountedLimit.USERS,
                        "PUT /v1/access/users/$name {'roles':[]}",
                        "DELETE /v1/access/users/$name",
                        node -> node.submit(
                                GREEDY,
                                CountedLimit.USERS.max() - 10,
                                number -> Submission.of(new AccessCommand.PutUser("u" + number, List.of(), ""))),
                        node -> node.submit(
                                SharedNode.ROOT,
                                CountedLimit.USERS.max() / 5,
                                number -> Submission.of(new AccessCommand.DeleteUser("u" + number)))),
                new RefusingLimit(
                        CountedLimit.TOKENS,
                        "POST /v1/access/tokens {'user':'$user'}",
                        "",
                        node -> node.submit(
                                GREEDY,
                                CountedLimit.TOKENS.max() - 10,
                                number -> Submission.of(
                                        new AccessCommand.PutToken("t" + number, GREEDY, Bytes.EMPTY, 0)))),
                new RefusingLimit(CountedLimit.HOOKS, "PUT /v1/hooks/$name {'event':'node_left','url':'$url'}", ""),
                new RefusingLimit(
                        CountedLimit.PROCESSES,
                        "PUT /v1/processes/$name {" + PROCESS + "}",
                        "",
                        node -> registerProcesses(node, CountedLimit.PROCESSES.max() - PROCESSES_IN_BATCH)),
                new RefusingLimit(
                        CountedLimit.CHANNELS,
                        "POST /v1/channels/$name/messages {'data':1}",
                        "DELETE /v1/channels/$name"),
                new RefusingLimit(
                        CountedLimit.ROOMS,
                        "POST /v1/chat/rooms/$name/messages {'text':'a'}",
                        "DELETE /v1/chat/rooms/$name"),
                new RefusingLimit(CountedLimit.GROUP_MEMBERS, "PUT /v1/groups/g/members/$name?ttl=1h", ""),
                new RefusingLimit(
                        CountedLimit.GROUP_MEMBER_BYTES,
                        "PUT /v1/groups/g/members/$name?ttl=1h '" + "x".repeat(4_000) + "'",
                        ""));
    }

    private static RefusingLimit put(CountedLimit limit, String target, String body) {
        return new RefusingLimit(limit, "PUT " + target + " " + body, "DELETE " + target);
    }

    /** One author gets only a fifth of the open reviews, so the limit comes near only with the reviews of others. */
    private static void openReviewsOfColleagues(SharedNode node) {
        for (int colleague = 0; colleague < 5; colleague++) {
            String user = "colleague" + colleague;
            node.addUser(user);
            IntStream.range(0, 15).forEach(number -> node.done(user, REVIEW.replace("$name", user + "-" + number)));
        }
    }

    static void registerProcesses(SharedNode node, int count) {
        for (int first = 0; first < count; first += PROCESSES_IN_BATCH) {
            String items = IntStream.range(first, first + PROCESSES_IN_BATCH)
                    .mapToObj(number -> "{'name':'p" + number + "'," + PROCESS + "}")
                    .collect(Collectors.joining(","));
            node.done(GREEDY, "POST /v1/processes:batch?timeout=60s {'items':[" + items + "]}");
        }
    }
}
