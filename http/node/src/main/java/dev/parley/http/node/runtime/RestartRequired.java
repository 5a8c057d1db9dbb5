package dev.parley.http.node.runtime;

/** A starting node has stored something that it must know from its first step on. It can join once it is closed and opened again. */
public final class RestartRequired extends StartFailure {

    private static final long serialVersionUID = 1;

    public RestartRequired(String reason) {
        super(reason + "; start the node again");
    }
}
