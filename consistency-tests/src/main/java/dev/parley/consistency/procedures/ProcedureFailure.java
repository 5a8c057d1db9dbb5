package dev.parley.consistency.procedures;

/** A step of the manual has failed, or the cluster has not kept what the manual promises. */
final class ProcedureFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String kind;

    /** @param kind the kind of the finding, such as {@code lost-write} */
    ProcedureFailure(String kind, String message) {
        super(message.strip().replaceAll("\\s+", " "));
        this.kind = kind;
    }

    String kind() {
        return kind;
    }
}
