package dev.parley.consistency.run;

import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongBiFunction;

/** The singletons of a {@link StubStore}: an instance beats whenever somebody asks about it, and is placed elsewhere when it is steered. One thread at a time. */
final class StubSingletons {
    private record Place(String node, long token) {}

    record Answered(int status, String body) {}

    private final ToLongBiFunction<String, String> write;
    private final Map<String, Place> places = new HashMap<>();
    private final Map<String, Place> former = new HashMap<>();

    /** @param write writes a value to a key and tells the revision */
    StubSingletons(ToLongBiFunction<String, String> write) {
        this.write = write;
    }

    /** @param path behind {@code /v1/} @param stale whether the asked node shows what was */
    Answered answer(String method, String path, String body, boolean stale) {
        if (path.equals("singletons")) {
            String name = ((Json.Text) ((Json.Obj) JsonParser.parse(body)).get("name")).value();
            boolean created = !places.containsKey(name);
            if (created) {
                place(name);
            }
            return new Answered(created ? 201 : 200, "{}");
        }
        String name = path.substring(path.indexOf('/') + 1).replaceAll(":.*", "");
        if (method.equals("DELETE")) {
            places.remove(name);
            return new Answered(204, "");
        }
        beat(name);
        if (method.equals("POST")) {
            place(name);
            return new Answered(202, "{}");
        }
        Place place = stale ? former.getOrDefault(name, places.get(name)) : places.get(name);
        return new Answered(
                200, "{\"state\":\"running\",\"node\":\"" + place.node() + "\",\"token\":" + place.token() + "}");
    }

    private void place(String name) {
        long token = write.applyAsLong("placements/" + name, "{}");
        Place before = places.put(name, new Place("n" + token % 3, token));
        if (before != null) {
            former.put(name, before);
        }
        beat(name);
    }

    private void beat(String name) {
        Place place = places.get(name);
        long unused = write.applyAsLong(
                name + "/beats", "{\"count\":1,\"token\":" + place.token() + ",\"node\":\"" + place.node() + "\"}");
    }

    boolean isEmpty() {
        return places.isEmpty();
    }

    /** @param fence of an instance */
    boolean isHeld(String fence) {
        return places.entrySet().stream()
                .anyMatch(each -> fence.equals(
                        "process/" + each.getKey() + ":" + each.getValue().token()));
    }
}
