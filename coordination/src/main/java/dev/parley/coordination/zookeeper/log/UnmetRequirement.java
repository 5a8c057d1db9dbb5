package dev.parley.coordination.zookeeper.log;

import org.apache.zookeeper.KeeperException;

/** An external ensemble cannot be used until a person acts. The message tells the operator what to do or to ask for. */
final class UnmetRequirement extends KeeperException {
    private static final long serialVersionUID = 1;

    private final String message;

    private UnmetRequirement(Code code, String message) {
        super(code);
        this.message = message;
    }

    static UnmetRequirement permissionToCreate(String path) {
        return new UnmetRequirement(
                Code.NOAUTH,
                "this node has no permission to create " + path + "; add a path that was prepared for this cluster to"
                        + " zookeeper.connect, or check the secret if the servers belong to another cluster");
    }

    static UnmetRequirement finishedDrop(String path) {
        return new UnmetRequirement(
                Code.NOTEMPTY,
                "parley drop-log is deleting " + path + "; if that command was interrupted, run it again");
    }

    static UnmetRequirement version() {
        return new UnmetRequirement(Code.UNIMPLEMENTED, "the server is too old; ZooKeeper 3.6 or newer is needed");
    }

    static UnmetRequirement digestAlgorithm() {
        return new UnmetRequirement(
                Code.INVALIDACL,
                "the servers hash passwords with a digestAlg that this node's Java runtime does not support");
    }

    static UnmetRequirement login() {
        return new UnmetRequirement(
                Code.AUTHFAILED,
                "the servers require a SASL login, or rejected this node's credentials; set"
                        + " zookeeper.sasl.user with its password-file or keytab");
    }

    @Override
    public String getMessage() {
        return message;
    }
}
