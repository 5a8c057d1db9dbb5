package dev.parley.coordination.zookeeper.connection;

import java.util.HashMap;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.server.auth.DigestLoginModule;
import org.jspecify.annotations.Nullable;

/** Adds a section to the JVM's JAAS configuration, which is the only place where ZooKeeper's client looks for an account. */
final class JaasSections extends Configuration {
    private static final Map<SaslAccount, String> INSTALLED = new HashMap<>();

    private final String name;
    private final AppConfigurationEntry module;
    private final Configuration others;

    private JaasSections(String name, AppConfigurationEntry module, Configuration others) {
        this.name = name;
        this.module = module;
        this.others = others;
    }

    /** Returns the name of the account's section. Other sections stay, because extensions may use them. */
    static synchronized String install(SaslAccount account) {
        String name = INSTALLED.get(account);
        if (name == null) {
            name = "ParleyZooKeeper" + INSTALLED.size();
            setConfiguration(new JaasSections(name, moduleOf(account), getConfiguration()));
            INSTALLED.put(account, name);
        }
        return name;
    }

    private static AppConfigurationEntry moduleOf(SaslAccount account) {
        return switch (account) {
            case SaslAccount.Password login ->
                new AppConfigurationEntry(
                        DigestLoginModule.class.getName(),
                        LoginModuleControlFlag.REQUIRED,
                        Map.of("username", login.user(), "password", login.password()));
            case SaslAccount.Kerberos login ->
                new AppConfigurationEntry(
                        "com.sun.security.auth.module.Krb5LoginModule",
                        LoginModuleControlFlag.REQUIRED,
                        Map.of(
                                "principal", login.principal(),
                                "keyTab", login.keytab().toAbsolutePath().toString(),
                                "useKeyTab", "true",
                                "storeKey", "true",
                                "doNotPrompt", "true"));
        };
    }

    @Override
    public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String section) {
        return section.equals(name) ? new AppConfigurationEntry[] {module} : others.getAppConfigurationEntry(section);
    }
}
