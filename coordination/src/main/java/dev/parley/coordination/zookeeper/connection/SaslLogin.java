package dev.parley.coordination.zookeeper.connection;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.X509Util;
import org.apache.zookeeper.server.auth.DigestLoginModule;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The SASL login of ZooKeeper's client, which the operator describes in the settings or in a JAAS file. */
final class SaslLogin {
    private static final Logger LOG = LoggerFactory.getLogger(SaslLogin.class);
    private static final String FILE_PROPERTY = "java.security.auth.login.config";

    private SaslLogin() {}

    static void configure(ZKClientConfig client, Ensemble ensemble, Optional<SaslAccount> account) {
        if (account.isPresent()) {
            use(client, account.get());
            return;
        }
        // Without a login configuration SASL cannot succeed, and trying costs time at every start.
        boolean hasFile = System.getProperty(FILE_PROPERTY) != null;
        client.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, Boolean.toString(hasFile));
        if (hasFile && ensemble instanceof Ensemble.External) {
            try {
                allowPassword(client, Configuration.getConfiguration());
            } catch (SecurityException unreadable) {
                LOG.atWarn().addKeyValue("why", unreadable.getMessage()).log("could not read the JAAS file");
            }
        }
    }

    /** Repeats the client's own part of a failed login, which with Kerberos asks for a ticket, and says what went wrong. May block. */
    static String diagnose(ZKClientConfig client) {
        if (client.isSaslClientEnabled()) {
            try {
                var login = new LoginContext(sectionOf(client));
                login.login();
                login.logout();
            } catch (LoginException | SecurityException failure) {
                return failure.getCause() instanceof IOException network
                        ? "the Kerberos server (KDC) cannot be reached: " + network
                        : "this node cannot get its credentials: " + failure.getMessage();
            }
        }
        return "ZooKeeper did not accept this node's credentials";
    }

    private static String sectionOf(ZKClientConfig client) {
        return client.getProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, ZKClientConfig.LOGIN_CONTEXT_NAME_KEY_DEFAULT);
    }

    private static void use(ZKClientConfig client, SaslAccount account) {
        client.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "true");
        client.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, JaasSections.install(account));
        if (account instanceof SaslAccount.Kerberos kerberos) {
            client.setProperty(ZKClientConfig.ZK_SASL_CLIENT_USERNAME, kerberos.service());
        }
        allowPassword(client, Configuration.getConfiguration());
    }

    /**
     * ZooKeeper's client is in FIPS mode by default, and then skips a login with a password. An operator who configures such a login
     * wants it used, unless the operator has also chosen the mode.
     */
    static void allowPassword(ZKClientConfig client, Configuration logins) {
        AppConfigurationEntry[] modules = logins.getAppConfigurationEntry(sectionOf(client));
        boolean usesPassword = modules != null
                && Arrays.stream(modules)
                        .anyMatch(module -> module.getLoginModuleName().equals(DigestLoginModule.class.getName()));
        if (usesPassword && client.getProperty(X509Util.FIPS_MODE_PROPERTY) == null) {
            client.setProperty(X509Util.FIPS_MODE_PROPERTY, "false");
        }
    }
}
