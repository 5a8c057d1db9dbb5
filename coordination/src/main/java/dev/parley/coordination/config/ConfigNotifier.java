package dev.parley.coordination.config;

import dev.parley.coordination.gossip.channel.Channels;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.view.ConfigProposal;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells on the channels what becomes of proposals: {@code consensus_req} and {@code consensus_ack} on {@code control},
 * {@code config_updated} on {@code config}. It informs and decides nothing: what counts is in the log, and a message is lost
 * with the node that would have sent it. Any thread.
 */
public final class ConfigNotifier {
    private static final String CONTROL = "control";
    private static final String CONFIG = "config";

    /** Paths named in a message; the proposal has all. */
    private static final int PATHS_TOLD_MAX = 20;

    private final Channels channels;

    public ConfigNotifier(Channels channels) {
        this.channels = channels;
    }

    /** The proposal is in the log, and with it its proposer's ack. */
    public void proposed(ConfigProposal proposal) {
        ObjectNode news = news("consensus_req", proposal.id(), proposal.node());
        paths(news, proposal.changes());
        news.put("required", proposal.required());
        ArrayNode voters = news.putArray("voters");
        proposal.voters().forEach(voters::add);
        publish(CONTROL, news);
        voted(proposal.id(), proposal.node(), true, "");
    }

    /** The vote is in the log, and counted. @param reason of a nack */
    public void voted(long proposal, String node, boolean ack, String reason) {
        ObjectNode news = news("consensus_ack", proposal, node).put("vote", ack ? "ack" : "nack");
        if (!reason.isEmpty()) {
            news.put("reason", reason);
        }
        publish(CONTROL, news);
    }

    public void committed(ConfigProposal proposal, long revision) {
        ObjectNode news = news("config_updated", proposal.id(), proposal.node());
        paths(news, proposal.changes());
        publish(CONFIG, news.put("revision", revision));
    }

    private static ObjectNode news(String type, long proposal, String node) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("type", type)
                .put("proposal", Long.toString(proposal))
                .put("node", node);
    }

    private static void paths(ObjectNode news, List<ConfigChange> changes) {
        ArrayNode paths = news.putArray("paths");
        changes.stream()
                .limit(PATHS_TOLD_MAX)
                .forEach(change -> paths.add(change.path().toString()));
        news.put("more", changes.size() > PATHS_TOLD_MAX);
    }

    /** Without room for another topic nobody is told. */
    private void publish(String topic, ObjectNode news) {
        channels.publish(topic, Bytes.utf8(news.toString()));
    }
}
