package dev.parley.stories;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * An answer, or some more messages of one.
 *
 * @param status 0 when these are more messages of an answer that began before
 */
record StoryAnswer(int status, Map<String, String> headers, BodyFormat format, JsonNode body) {
    private static final int BROKEN = -1;

    /** Every answer has these, so the files name them only where one is missing. */
    private static final List<String> EVERYWHERE = List.of("Date", "Parley-Node", "Parley-Request-Id");

    /** How a body is cut into pieces is no part of the contract. */
    private static final Set<String> FRAMING = Set.of("Content-Length", "Transfer-Encoding", "Connection");

    private static final String PROBLEM_TYPE = "application/problem+json";
    private static final String PROBLEM = "urn:parley:problem:";

    /** Of every problem. The files have the type behind the status, and the detail behind that. */
    private static final List<String> PROBLEM_MEMBERS =
            List.of("type", "title", "status", "detail", "request_id", "node");

    private static final Pattern STATUS = Pattern.compile("(\\d+)(?: ([a-z-]+))?(?: \\((.*)\\))?");

    static StoryAnswer of(StoryConnection.Head head, boolean isHead, byte[] body) {
        String type = head.headers().getOrDefault("Content-Type", "");
        var format = BodyFormat.of(head.status(), type);
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        head.headers().forEach((name, value) -> {
            // A refusal names the revision that the node last reported, which may be one behind. JSON may become
            // longer.
            boolean varies = name.equals("Date")
                    || name.equals("Parley-Node")
                    || name.equals("Parley-Revision") && type.equals(PROBLEM_TYPE)
                    || name.equals("Content-Length") && format == BodyFormat.JSON;
            boolean isFraming = FRAMING.contains(name) || head.status() == 101 && name.equals("Content-Type");
            if (!isFraming || isHead) {
                headers.put(name, varies ? StoryMarks.STRING : value);
            }
        });
        return new StoryAnswer(head.status(), headers, format, tree(format, body));
    }

    static StoryAnswer more(BodyFormat format, byte[] messages) {
        return new StoryAnswer(0, Map.of(), format, tree(format, messages));
    }

    /** In place of an answer that did not come, or not whole. */
    static StoryAnswer broken(Exception failure) {
        return new StoryAnswer(BROKEN, Map.of(), BodyFormat.TEXT, StringNode.valueOf(failure.toString()));
    }

    private static JsonNode tree(BodyFormat format, byte[] body) {
        return body.length == 0 ? StringNode.valueOf("") : format.read(BodyFormat.text(body));
    }

    boolean isBroken() {
        return status == BROKEN;
    }

    /** As the files have it, without the mark in front of each line. */
    List<String> write() {
        if (isBroken()) {
            return List.of("no whole answer: " + body.asString(""));
        }
        boolean isProblem = body.path("type").asString().startsWith(PROBLEM)
                && body.path("status").asInt() == status
                && PROBLEM_MEMBERS.stream().allMatch(body::has);
        Map<String, String> shown = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        shown.putAll(headers);
        EVERYWHERE.forEach(name -> {
            if (status != 0 && !shown.remove(name, StoryMarks.STRING)) {
                shown.putIfAbsent(name, StoryMarks.NONE);
            }
        });
        JsonNode rest = body;
        List<String> lines = new ArrayList<>();
        if (isProblem) {
            ObjectNode members = (ObjectNode) body.deepCopy();
            rest = members.without(PROBLEM_MEMBERS);
            shown.remove("Content-Type");
            String type = body.get("type").asString().substring(PROBLEM.length());
            lines.add(status + " " + type + " (" + StoryMarks.unmarked(body.get("detail")) + ")");
        } else if (status != 0) {
            lines.add(Integer.toString(status));
        }
        shown.forEach((name, value) -> lines.add(name + ": " + value));
        boolean isEmpty = isProblem ? rest.isEmpty() : rest.asString("").isEmpty() && !rest.isContainer();
        if (!isEmpty) {
            if (status != 0) {
                lines.add("");
            }
            lines.addAll(format.write(rest));
        }
        return lines;
    }

    static StoryAnswer parse(List<String> lines) {
        Matcher first = STATUS.matcher(lines.getFirst());
        if (!first.matches()) {
            var format = lines.getFirst().startsWith("{") ? BodyFormat.LINES : BodyFormat.EVENTS;
            return new StoryAnswer(0, Map.of(), format, format.read(String.join("\n", lines)));
        }
        int status = Integer.parseInt(first.group(1));
        int end = lines.contains("") ? lines.indexOf("") : lines.size();
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        EVERYWHERE.forEach(name -> headers.put(name, StoryMarks.STRING));
        for (String line : lines.subList(1, end)) {
            int colon = line.indexOf(": ");
            headers.put(line.substring(0, colon), line.substring(colon + 2));
        }
        if (first.group(2) != null) {
            headers.put("Content-Type", PROBLEM_TYPE);
        }
        var format = BodyFormat.of(status, headers.getOrDefault("Content-Type", ""));
        String text = String.join("\n", lines.subList(Math.min(end + 1, lines.size()), lines.size()));
        JsonNode body = text.isEmpty() ? StringNode.valueOf("") : format.read(text);
        if (first.group(2) != null) {
            ObjectNode problem = (ObjectNode) (text.isEmpty() ? format.read("{}") : body);
            problem.put("type", PROBLEM + first.group(2));
            problem.put("status", status);
            problem.put("detail", StoryMarks.LIKE + first.group(3));
            List.of("title", "request_id", "node").forEach(name -> problem.put(name, StoryMarks.STRING));
            body = problem;
        }
        return new StoryAnswer(status, headers, format, body);
    }

    /** What the actual answer lacks of this one, or has in another way. */
    List<String> differences(StoryAnswer actual) {
        if (status != actual.status) {
            return List.of("status: expected " + write().getFirst() + ", got "
                    + actual.write().getFirst());
        }
        List<String> differences = new ArrayList<>();
        StoryMarks.compareHeaders(headers, actual.headers, differences);
        StoryMarks.compare("body", body, actual.body, differences);
        return differences;
    }
}
