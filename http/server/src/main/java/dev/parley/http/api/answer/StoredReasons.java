package dev.parley.http.api.answer;

/** Rewords the reasons of refusals for users. Outcomes are part of the replicated state, so their own wording can never change. */
final class StoredReasons {
    private StoredReasons() {}

    static String explain(String reason) {
        return reason.replace("only what runs once", "only a singleton")
                .replace("is not there, or has not the labels", "is not running or lacks the required labels")
                .replace("changed since it was judged", "changed while it was being validated; try again")
                .replace("is not pending (any more)", "is no longer pending")
                .replace("so nobody could change anything any more", "so nobody could administer the cluster");
    }
}
