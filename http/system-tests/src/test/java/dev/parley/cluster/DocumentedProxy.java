package dev.parley.cluster;

import dev.parley.fixture.ParleyProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Runs a proxy with the configuration from the manual, in which only addresses and the paths of certificates are replaced. */
enum DocumentedProxy {
    NGINX,
    HAPROXY;

    private static final Path PAGE = Path.of("../../docs/operating/proxies.md");

    /** Stands in for the distribution's nginx.conf, which includes the documented file. */
    private static final String NGINX_MAIN = """
            daemon off; master_process off; pid nginx.pid; events {}
            http {
              access_log off;
              client_body_temp_path temp; proxy_temp_path temp; fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
              %s
            }
            """;

    ParleyProcess start(Path directory, int port, int firstNodePort, Path pki) throws IOException {
        String program = name().toLowerCase(Locale.ROOT);
        String configuration = Files.readString(PAGE)
                .split("```" + program + "\n")[1]
                .split("```")[0]
                .replaceFirst(":?443 ", "127.0.0.1:" + port + " ")
                .replace("/etc/parley/ca.pem", pki.resolve("ca.pem").toString())
                .replace("/etc/parley/proxy.pem", pki.resolve("tls/node.pem").toString());
        for (int node = 0; node < 3; node++) {
            configuration =
                    configuration.replace("10.0.0." + (node + 1) + ":7070", "127.0.0.1:" + (firstNodePort + node));
        }
        String file = Files.writeString(
                        directory.resolve(program + ".conf"),
                        this == NGINX ? NGINX_MAIN.formatted(configuration) : configuration)
                .toString();
        return switch (this) {
            case NGINX ->
                ParleyProcess.startOther(
                        directory, "/usr/sbin/nginx", "-p", directory.toString(), "-e", "stderr", "-c", file);
            case HAPROXY -> ParleyProcess.startOther(directory, "/usr/sbin/haproxy", "-db", "-n", "200", "-f", file);
        };
    }
}
