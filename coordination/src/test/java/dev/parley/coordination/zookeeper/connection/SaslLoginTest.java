package dev.parley.coordination.zookeeper.connection;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.zookeeper.server.JvmSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.URIParameter;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.X509Util;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SaslLoginTest {
    private static final String PASSWORD = "org.apache.zookeeper.server.auth.DigestLoginModule";
    private static final String KERBEROS = "com.sun.security.auth.module.Krb5LoginModule";

    @TempDir
    private Path directory;

    @BeforeAll
    static void applySettings() {
        JvmSettings.apply();
    }

    private boolean staysInFipsMode(ZKClientConfig client, String section, String module) throws Exception {
        Path file = Files.writeString(directory.resolve("jaas"), section + " { " + module + " required; };");
        SaslLogin.allowPassword(client, Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri())));
        return X509Util.getFipsMode(client);
    }

    @Test
    void onlyALoginWithAPasswordLeavesFipsMode() throws Exception {
        assertFalse(staysInFipsMode(new ZKClientConfig(), "Client", PASSWORD));
        assertTrue(staysInFipsMode(new ZKClientConfig(), "Client", KERBEROS));
        assertTrue(staysInFipsMode(new ZKClientConfig(), "Server", PASSWORD));
    }

    @Test
    void theOperatorsChoiceOfFipsModeIsKept() throws Exception {
        var client = new ZKClientConfig();
        client.setProperty(X509Util.FIPS_MODE_PROPERTY, "true");
        assertTrue(staysInFipsMode(client, "Client", PASSWORD));
    }
}
