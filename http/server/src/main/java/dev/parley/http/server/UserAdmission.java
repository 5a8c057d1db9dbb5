package dev.parley.http.server;

import dev.parley.store.data.Claimant;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/** The step of a request's admission that has to wait until its user is known. See {@link ConnectionAdmission#claim}. */
@FunctionalInterface
interface UserAdmission {
    void claim(Request request, Response response, Claimant claimant);
}
