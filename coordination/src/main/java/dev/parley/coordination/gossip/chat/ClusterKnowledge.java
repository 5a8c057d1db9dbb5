package dev.parley.coordination.gossip.chat;

/** What the chat needs to know from the log. The chat also runs without the log, so all answers may be false at first. */
public interface ClusterKnowledge {

    /** For a mesh that is given its members directly. */
    ClusterKnowledge STATIC = new ClusterKnowledge() {
        @Override
        public boolean knowsMembers() {
            return true;
        }

        @Override
        public boolean hasJoined() {
            return true;
        }
    };

    /** Until this is true, a mesh without peers does not mean that the node is alone. */
    boolean knowsMembers();

    /** Whether the log shows that this node is a member now. */
    boolean hasJoined();
}
