package dev.parley.http.cli.cert;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.api.access.TokenSecret;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.node.config.Setting;
import java.util.random.RandomGenerator;

/**
 * A file that all nodes of a cluster share, and that is created only together with the cluster. Created later, a token would lock the clients
 * of an open cluster out, and a key would seal secrets that the other nodes cannot open.
 */
enum SharedFile {
    ADMIN_TOKEN("admin.access", Setting.ACCESS_INITIAL_ADMIN_FILE),
    SEALING_KEY("config.key", Setting.CONFIG_KEY_FILE);

    private final String fileName;
    private final Setting setting;

    SharedFile(String fileName, Setting setting) {
        this.fileName = fileName;
        this.setting = setting;
    }

    String fileName() {
        return fileName;
    }

    Setting setting() {
        return setting;
    }

    String generate(RandomGenerator random) {
        return switch (this) {
            case ADMIN_TOKEN -> AccessFile.content(TokenSecret.make(random).text());
            case SEALING_KEY -> SealingKeys.newKey(random) + "\n";
        };
    }

    /** The section of a node.yaml that names this file. */
    String section() {
        return setting.key().replace(".", ":\n  ") + ": " + fileName + "\n";
    }
}
