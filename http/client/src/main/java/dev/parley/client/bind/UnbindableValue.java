package dev.parley.client.bind;

/** A value that does not fit its type. The message names the member and the rule but never the value, which may be a secret. */
public final class UnbindableValue extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    /** @param path of the member, or empty for the bound value as a whole */
    public UnbindableValue(String path, String problem) {
        super(path.isEmpty() ? problem : path + ": " + problem);
    }
}
