package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether each backup holds the store at one revision. Clients {@code add}, {@code change} and {@code delete}
 * keys, with values that are written once, and know the {@code revision} of most writes. A {@code backup} returns
 * {@code {archive, revision}}, and {@code restored} returns the {@link BackupContent} of an archive.
 */
final class BackupChecker implements Checker {
    /**
     * A restored store is ahead of its backup by at least this many revisions, so that clients of the old cluster never
     * meet a revision twice.
     */
    private static final long RESTORE_GAP = 1L << 32;

    @Override
    public Verdict check(History history, SearchLimits limits) {
        Map<String, BackupKey> keys = new LinkedHashMap<>();
        Map<Json, Operation> backups = new HashMap<>();
        List<Operation> restored = new ArrayList<>();
        for (Operation operation : Operations.pair(history)) {
            switch (operation.f()) {
                case "add", "change", "delete" ->
                    keys.computeIfAbsent(operation.key(), BackupKey::new).add(operation);
                case "backup" -> {
                    if (operation.ok()) {
                        backups.put(operation.output().get("archive"), operation);
                    }
                }
                case "restored" -> restored.add(operation);
                default -> throw operation.unknownTo("backup");
            }
        }
        List<Finding> findings = new ArrayList<>();
        List<Json> archives = new ArrayList<>();
        for (Operation operation : restored) {
            if (operation.ok()) {
                BackupContent content = new BackupContent(operation);
                Operation backup = backups.get(content.archive());
                if (backup == null) {
                    throw operation.malformed("no backup operation created the archive "
                            + content.archive().text());
                }
                archives.add(content.archive());
                findings.addAll(new Archive(backup, content).check(keys));
            }
        }
        Map<String, Json> facts =
                Map.of("backups", Json.of(backups.size()), "backups_restored", Json.of(archives.size()));
        return Verdict.of(findings, facts).and(evidence(restored, archives));
    }

    /** An archive that could not be restored is not known to be right. */
    private static Verdict evidence(List<Operation> restored, List<Json> archives) {
        for (Operation operation : restored) {
            if (!operation.ok() && !archives.contains(operation.input())) {
                String error = operation.result().get("err").asText();
                return Verdict.unknown(new Finding(
                        "not-restored",
                        "",
                        "Archive " + operation.input().text() + " could not be restored"
                                + (error.isEmpty() ? "" : ": " + error) + ".",
                        operation.line()));
            }
        }
        return archives.isEmpty()
                ? Verdict.unknown(new Finding("no-evidence", "", "No backup was restored."))
                : Verdict.valid();
    }

    /** One archive, which is compared with everything that was written. */
    private static final class Archive {
        private final Operation backup;
        private final BackupContent content;
        /** The first violation of each kind. A backup that lacks one write often lacks many. */
        private final Map<String, Finding> first = new LinkedHashMap<>();

        private final Map<String, Integer> more = new HashMap<>();

        Archive(Operation backup, BackupContent content) {
            this.backup = backup;
            this.content = content;
        }

        List<Finding> check(Map<String, BackupKey> keys) {
            if (content.damage().isEmpty()) {
                compare(keys);
            } else {
                report("damaged", "", "is damaged, although its download ended normally: " + content.damage());
            }
            return first.values().stream()
                    .map(finding -> {
                        int others = more.getOrDefault(finding.kind(), 0);
                        String sentence = finding.sentence() + (others == 0 ? "." : "; and " + others + " more keys.");
                        return new Finding(finding.kind(), finding.key(), sentence, finding.lines());
                    })
                    .toList();
        }

        private void compare(Map<String, BackupKey> keys) {
            long revision = backup.output().get("revision").asLong(-1);
            keys.values().forEach(key -> key.check(backup, revision, content.item(key.name()))
                    .ifPresent(fault -> report(fault.kind(), key.name(), fault.sentence(), fault.line())));
            content.keys().stream()
                    .filter(key -> !keys.containsKey(key))
                    .findFirst()
                    .ifPresent(key -> report("unexpected", key, "holds key " + key + ", which nobody wrote"));
            content.difference()
                    .ifPresent(key -> report(
                            "differs",
                            key,
                            "holds " + content.items().get(key).text() + " for key " + key
                                    + ", but the cluster shows "
                                    + content.cluster().get(key).text() + " at revision " + revision));
            if (content.revision() < revision + RESTORE_GAP) {
                report(
                        "revision-again",
                        "",
                        "has revision " + revision + " and was restored to revision " + content.revision()
                                + ", so the restored store may use a revision of the old cluster again");
            }
        }

        /** @param rest what is wrong with the archive, from the verb on and without a full stop */
        private void report(String kind, String key, String rest, int... lines) {
            if (first.containsKey(kind)) {
                more.merge(kind, 1, Integer::sum);
                return;
            }
            List<Integer> all = new ArrayList<>(List.of(content.restored().line(), backup.line()));
            for (int line : lines) {
                all.add(line);
            }
            first.put(
                    kind, new Finding(kind, key, "Archive " + content.archive().text() + " " + rest, all));
        }
    }
}
