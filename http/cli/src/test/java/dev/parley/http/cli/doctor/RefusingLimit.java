package dev.parley.http.cli.doctor;

import static dev.parley.http.cli.doctor.SharedNode.GREEDY;
import static dev.parley.http.cli.doctor.SharedNode.MODEST;
import static dev.parley.http.cli.doctor.SharedNode.ROOT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.store.data.CountedLimit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Lets one user take all that a limit gives, and checks the refusals, the other users, the warning and its remedy. In the requests,
 * {@code $name} is a new name, {@code $user} the caller, {@code $url} an address for a hook, and {@code $id} the id in the response.
 *
 * @param remove follows the remedy for one item; empty if the warning must name a command that releases the items
 * @param prepare runs after the modest user has created an item
 * @param removePrepared follows the remedy for the items that the preparation has created
 */
record RefusingLimit(
        CountedLimit limit,
        String create,
        String remove,
        Consumer<SharedNode> prepare,
        Consumer<SharedNode> removePrepared)
        implements Consumer<SharedNode> {
    private static final Pattern RELEASE = Pattern.compile("run: parley (user release .*)");

    /** Root fills the reserves of the smaller limits only, to save time. */
    private static final int FILLED_BY_ROOT_MAX = 1_000;

    RefusingLimit(CountedLimit limit, String create, String remove) {
        this(limit, create, remove, node -> {});
    }

    RefusingLimit(CountedLimit limit, String create, String remove, Consumer<SharedNode> prepare) {
        this(limit, create, remove, prepare, node -> {});
    }

    @Override
    public void accept(SharedNode node) {
        node.done(MODEST, request(create, node, MODEST, 0));
        long ofModest = node.heldBy(limit, MODEST);
        assertTrue(ofModest > 0);
        prepare.accept(node);

        Deque<String> removals = takeAll(node, GREEDY, "share");
        if (limit != CountedLimit.OPEN_REVIEWS) { // whose several authors push the modest user out of the load
            assertEquals(ofModest, node.heldBy(limit, MODEST));
        }
        long full = node.used(limit);
        node.done(MODEST, request(create, node, MODEST, 1));
        node.done(ROOT, request(create, node, ROOT, 0));
        assertTrue(node.used(limit) >= full + 2);

        String warning = node.warning(limit);
        assertTrue(warning.contains(limit.text() + "; " + GREEDY + " holds "), warning);
        if (limit.max() <= FILLED_BY_ROOT_MAX && limit != CountedLimit.OPEN_REVIEWS) {
            takeAll(node, ROOT, limit.scope().name().toLowerCase(Locale.ROOT));
        }
        followRemedy(node, warning, removals);
        assertEquals("", node.warning(limit));
        node.done(MODEST, request(create, node, MODEST, 2));
    }

    /** Creates items until the user is refused, checks that refusal, and returns the requests that remove the items. */
    private Deque<String> takeAll(SharedNode node, String user, String exhausted) {
        Deque<String> removals = new ArrayDeque<>();
        int number = 10;
        for (HttpReply reply = node.send(user, request(create, node, user, number));
                reply.status() < 300;
                reply = node.send(user, request(create, node, user, number))) {
            String id = remove.contains("$id") ? reply.json().required("id").asString() : "";
            removals.add(request(remove, node, user, number++).replace("$id", id));
            assertTrue(removals.size() <= limit.ceiling(), "the limit refuses nothing");
        }
        List<Long> before = List.of(node.revision(), node.used(limit));
        HttpReply refusal = node.send(user, request(create, node, user, number));
        assertEquals(409, refusal.status(), refusal::toString);
        JsonNode problem = refusal.json();
        String name = limit == CountedLimit.OPEN_REVIEWS ? "open-reviews-per-author" : limit.text();
        assertEquals(name, problem.path("limit").asString(), refusal::body);
        assertEquals(exhausted, problem.path("exhausted").asString(), refusal::body);
        assertTrue(problem.path("detail").asString().contains(exhausted), refusal::body);
        for (String other : List.of(GREEDY, MODEST, ROOT)) {
            assertFalse(!other.equals(user) && refusal.body().contains(other), refusal::body);
        }
        assertEquals(before, List.of(node.revision(), node.used(limit)));
        return removals;
    }

    private void followRemedy(SharedNode node, String warning, Deque<String> removals) {
        Matcher release = RELEASE.matcher(warning);
        assertEquals(remove.isEmpty(), release.find(), warning);
        if (remove.isEmpty()) {
            node.run(release.group(1)).output();
        } else {
            removePrepared.accept(node);
            long excess = node.used(limit) - limit.max() * 4L / 5;
            removals.stream().limit(excess + 1).forEach(removal -> node.done(ROOT, removal));
        }
    }

    private static String request(String pattern, SharedNode node, String user, int number) {
        return pattern.replace("$name", user + "-" + number)
                .replace("$user", user)
                .replace("$url", node.ownUrl());
    }
}
