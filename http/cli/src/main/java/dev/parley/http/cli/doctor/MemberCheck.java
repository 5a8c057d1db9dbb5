package dev.parley.http.cli.doctor;

import dev.parley.store.view.Members;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Checks the members and the voters, each of which must keep a majority. Removing, promoting and replacing a node are writes, so they are
 * advised only while the node that was asked has a quorum.
 */
final class MemberCheck {
    private static final String RECONNECT = "fix the connections of the nodes that are cut off, as advised above";

    private final JsonNode status;
    private final CollectedDiagnoses diagnoses;
    private final JsonNode voters;
    private final boolean hasQuorum;
    private final List<JsonNode> members;
    private final List<String> running;
    private final List<String> missingVoters;

    /** The ready nodes that could take a vote. */
    private final List<String> standbys;

    /** @param listing the response to {@code GET /v1/members?all=true}, or a problem */
    MemberCheck(JsonNode status, JsonNode listing, CollectedDiagnoses diagnoses) {
        this.diagnoses = diagnoses;
        this.status = status;
        this.voters = status.path("voters");
        this.hasQuorum = status.path("ready").asBoolean(false);
        this.members = listing.path("members").valueStream().toList();
        this.running = members.stream()
                .filter(MemberCheck::isRunning)
                .map(MemberCheck::id)
                .toList();
        this.missingVoters =
                voters.path("missing").valueStream().map(JsonNode::asString).toList();
        this.standbys = members.stream()
                .filter(member ->
                        state(member).equals("ready") && !member.path("voter").asBoolean(false))
                .map(MemberCheck::id)
                .toList();
    }

    /** Whether so many nodes answer that a missing quorum must have another cause than lost machines. */
    boolean majorityIsRunning() {
        return voters.path("live").asInt(0) > voters.path("total").asInt(0) / 2
                || members.size() > 1
                        && members.stream().allMatch(member -> isRunning(member) || isStalled(id(member)));
    }

    List<Diagnosis> findings() {
        if (diagnoses.isAskedNodeUnreachable()) {
            // Advice from this node's view would remove healthy members.
            return List.of();
        }
        List<Diagnosis> findings = new ArrayList<>();
        members.stream()
                .filter(member -> !isRunning(member) && !missingVoters.contains(id(member)) && !isStalled(id(member)))
                // The node that was asked is running, whatever its outdated list says.
                .filter(member -> !id(member).equals(status.path("node").asString("")))
                .forEach(member -> findings.add(absentMember(member)));
        missingVoters.stream()
                .filter(voter -> !isStalled(voter)
                        && (hasQuorum || !voter.equals(status.path("node").asString(""))))
                .forEach(voter -> findings.add(missingVoter(voter)));
        List<String> versions = members.stream()
                .filter(member -> isRunning(member) && member.has("version"))
                .map(member -> member.path("version").asString(""))
                .distinct()
                .sorted()
                .toList();
        if (versions.size() > 1) {
            findings.add(Diagnosis.warning(
                    "the nodes have different versions: " + String.join(", ", versions), "finish the upgrade"));
        }
        if (hasQuorum && !members.isEmpty()) {
            findings.add(memberMajority());
            // An external ensemble has no count, and a single node already has a warning.
            if (voters.isObject() && (members.size() > 1 || !missingVoters.isEmpty())) {
                findings.add(voterMajority());
            }
        }
        return findings;
    }

    /** {@link DiskCheck} reports such a member, which must not be described as down. */
    private boolean isStalled(String id) {
        return members.stream()
                .anyMatch(member -> id(member).equals(id) && state(member).equals("stalled"));
    }

    /** Whether a member that seems to be down has just responded, or has rejected this node's connections. */
    private boolean isLockedOut(String id) {
        List<JsonNode> rejecting = status.path("failures")
                .valueStream()
                .filter(PeerEvidence::isRejection)
                .map(failure -> failure.path("address"))
                .toList();
        return diagnoses.hasResponded(id)
                || members.stream().anyMatch(member -> id(member).equals(id) && rejecting.contains(member.path("url")));
    }

    private Diagnosis lockedOut(String subject, String id) {
        // A member that has responded through the asked node is not cut off from that node.
        String state = diagnoses.hasResponded(id)
                ? "is cut off from ZooKeeper's quorum"
                : "refuses the connections of " + status.path("node").asString("");
        return Diagnosis.warning(
                subject + " is running, but " + state + effectOnLog(id),
                "fix the connections that are reported above; if there are none, see the log of " + id);
    }

    /** The members that run, and count neither as running members nor as live voters. */
    private List<String> cutOff(Stream<String> absent) {
        return absent.filter(id -> !isStalled(id) && isLockedOut(id)).toList();
    }

    private static String besides(List<String> cutOff) {
        return cutOff.isEmpty()
                ? ""
                : " (" + String.join(", ", cutOff) + (cutOff.size() == 1 ? " is" : " are") + " cut off)";
    }

    private Diagnosis absentMember(JsonNode member) {
        String id = id(member);
        if (isLockedOut(id)) {
            return lockedOut(id, id);
        }
        if (state(member).equals("suspected")) {
            // The node still has its session, so its removal would be refused.
            return Diagnosis.warning(
                    id + " is not responding to the other nodes" + effectOnLog(id),
                    "check that the node is running, and that the other nodes can reach "
                            + member.path("url").asString(""));
        }
        return Diagnosis.warning(
                id + " is down or disconnected" + effectOnLog(id),
                hasQuorum ? "start it, or remove it from the cluster: parley members remove " + id : "start it");
    }

    private String effectOnLog(String id) {
        boolean holdsLog = status.path("trim_held_by")
                .valueStream()
                .map(JsonNode::asString)
                .anyMatch(id::equals);
        return holdsLog ? ", and the log grows because it keeps entries for that node" : "";
    }

    private Diagnosis missingVoter(String id) {
        if (running.contains(id)) {
            return Diagnosis.warning(
                    "the voter " + id + " is running, but its ZooKeeper server is not serving",
                    "wait for the voter to catch up; if it does not, its log file shows why the server"
                            + " cannot join");
        }
        if (isLockedOut(id)) {
            return lockedOut("the voter " + id, id);
        }
        if (!hasQuorum) {
            // The node that was asked may be the one that is cut off.
            return Diagnosis.warning(
                    "the voter " + id + " is down, or " + status.path("node").asString("") + " cannot reach it",
                    "start it; if it is running, check the network between the two nodes");
        }
        String what = "the voter " + id + " is down" + effectOnLog(id);
        Optional<JsonNode> withSession = members.stream()
                .filter(member -> id(member).equals(id) && state(member).equals("suspected"))
                .findAny();
        if (withSession.isPresent()) {
            return Diagnosis.warning(
                    what + ", or only unreachable: it still has a session",
                    "start it if it has just stopped; otherwise check that the nodes can reach each other at their"
                            + " http.advertise-url, which for " + id + " is "
                            + withSession.get().path("url").asString(""));
        }
        // No two missing voters are offered the same successor.
        int turn = missingVoters.indexOf(id);
        String replacement = turn < standbys.size()
                ? "run: parley members replace " + id + " " + standbys.get(turn)
                : "add a node with --join and run: parley members replace " + id + " <new>";
        boolean isMember = members.stream().map(MemberCheck::id).anyMatch(id::equals);
        return Diagnosis.warning(
                what, isMember ? "start it, or " + replacement + " && parley members remove " + id : replacement);
    }

    /** After a restore or a recovery, the listed nodes are no members until they start, and the status does not name them. */
    private String unlessListed(String addition) {
        return voters.isObject()
                ? "if zookeeper.embedded.peers lists further nodes, start those without --join; otherwise " + addition
                : addition;
    }

    private int spareMembers() {
        return running.size() - Members.storesToTrim(members.size());
    }

    private Diagnosis memberMajority() {
        if (members.size() == 1) {
            return Diagnosis.warning(
                    "the cluster has only one node, so the data is not replicated",
                    unlessListed("add two nodes with --join" + (voters.isObject() ? " and promote them" : "")
                            + ", or take regular backups: parley backup"));
        }
        if (spareMembers() > 0) {
            return Diagnosis.ok(running.size() + " nodes are running");
        }
        List<String> cutOff =
                cutOff(members.stream().filter(member -> !isRunning(member)).map(MemberCheck::id));
        String count = running.size() + " of " + members.size() + " members are "
                + (cutOff.isEmpty() ? "running" : "connected" + besides(cutOff));
        String effect = "the configuration cannot be changed, and all writes stop when the log is full";
        String remedy;
        if (running.size() == members.size()) {
            remedy = unlessListed("add a node with --join");
        } else if (running.size() + cutOff.size() == members.size()) {
            remedy = RECONNECT;
        } else {
            remedy = "start or remove the missing members, as advised above";
        }
        return spareMembers() < 0
                ? Diagnosis.error("only " + count + ", so " + effect, remedy)
                : Diagnosis.warning(count + "; after one more failure, " + effect, remedy);
    }

    private Diagnosis voterMajority() {
        int total = voters.path("total").asInt(0);
        int live = voters.path("live").asInt(0);
        int spareVoters = live - (total / 2 + 1);
        List<String> cutOff = cutOff(missingVoters.stream());
        String count =
                live + " of " + total + " voters are " + (cutOff.isEmpty() ? "up" : "in the quorum" + besides(cutOff));
        if (spareVoters <= 0) {
            return Diagnosis.warning(count + ", and one more failure stops all writes", remedyForTooFewVoters(cutOff));
        }
        int tolerated = Math.min(spareVoters, spareMembers());
        return Diagnosis.ok(tolerated > 0 ? count + ", and " + tolerated + " may fail" : count);
    }

    private String remedyForTooFewVoters(List<String> cutOff) {
        if (!missingVoters.isEmpty()) {
            return cutOff.equals(missingVoters) ? RECONNECT : "start or replace the missing voters, as advised above";
        }
        return standbys.isEmpty()
                ? "keep three or five voters; "
                        + unlessListed("add a node with --join and run: parley members promote <new>")
                : "keep three or five voters; to add one, run: parley members promote " + standbys.getFirst();
    }

    private static boolean isRunning(JsonNode member) {
        return !List.of("away", "suspected", "stalled").contains(state(member));
    }

    private static String state(JsonNode member) {
        return member.path("state").asString("away");
    }

    private static String id(JsonNode member) {
        return member.path("id").asString("");
    }
}
