package dev.parley.http.cli.shared.client;

import com.google.common.base.Suppliers;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.message.Percent;
import java.util.function.Supplier;

/** Asks what the user may do before an optional request, whose refusal would be a false alarm in the audit log. */
public final class OwnPermissions {
    private final AskingCommand command;
    private final Supplier<Boolean> areEnforced;

    public OwnPermissions(AskingCommand command) {
        this.command = command;
        this.areEnforced = Suppliers.memoize(() -> isEnforced(command));
    }

    private static boolean isEnforced(AskingCommand command) {
        try {
            return command.get("/v1/access").json().path("mode").asString("").equals("enforce");
        } catch (CommandFailure failure) {
            if (failure.status() != 404) {
                throw failure;
            }
            return false; // The first release has no access control.
        }
    }

    /** @param permission such as {@code read config orders/*} */
    public boolean include(String permission) {
        return !areEnforced.get()
                || command.get("/v1/access/check?permission=" + Percent.encode(permission))
                        .json()
                        .path("allowed")
                        .asBoolean(false);
    }
}
