package dev.parley.coordination.zookeeper.connection;

import java.nio.file.Path;

/** The account with which a node logs in to an external ensemble. */
public sealed interface SaslAccount {
    /** By DIGEST-MD5. */
    record Password(String user, String password) implements SaslAccount {
        @Override
        public String toString() {
            return "Password[user=" + user + "]";
        }
    }

    /** @param service the first part of the servers' principals, {@code <service>/<host>} */
    record Kerberos(String principal, Path keytab, String service) implements SaslAccount {}
}
