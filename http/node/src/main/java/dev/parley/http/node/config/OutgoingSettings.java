package dev.parley.http.node.config;

import dev.parley.coordination.outgoing.AddressRule;
import dev.parley.coordination.outgoing.Egress;
import dev.parley.coordination.outgoing.OutgoingProxy;
import dev.parley.coordination.outgoing.ProxyBypass;
import dev.parley.coordination.outgoing.TrustedCas;
import dev.parley.coordination.tls.TlsFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * How this node reaches services outside of the cluster. {@code HTTPS_PROXY} and its relatives are ignored: machines often have them for
 * other programs, and a node that obeyed them would send its calls to internal services through a proxy that cannot reach those.
 */
public record OutgoingSettings(Optional<OutgoingProxy> proxy, TrustedCas cas) {
    static OutgoingSettings from(ConfigSources sources) {
        List<ProxyBypass> exceptions = sources.list(Setting.OUTGOING_NO_PROXY).stream()
                .flatMap(items -> Stream.of(items.split("[,;|\"'\\s]+")))
                .filter(item -> !item.isEmpty())
                .map(item -> ProxyBypass.parse(item)
                        .orElseThrow(() -> invalid(sources, Setting.OUTGOING_NO_PROXY, ", was " + item)))
                .toList();
        return new OutgoingSettings(
                sources.text(Setting.OUTGOING_PROXY)
                        .map(String::strip)
                        .filter(url -> !url.isEmpty())
                        .map(url -> OutgoingProxy.parse(url, exceptions)
                                .orElseThrow(() -> invalid(sources, Setting.OUTGOING_PROXY, proxyHint(url)))),
                TrustedCas.besideJavas(
                        certificates(sources, Setting.OUTGOING_CA_FILE).orElse(List.of())));
    }

    /** Does not quote the URL, which may hold a password. */
    private static String proxyHint(String url) {
        if (url.matches("(?is)https://.*")) {
            return "; nodes speak plain HTTP with the proxy, and https destinations stay encrypted through it";
        }
        return url.matches("(?is)socks.*://.*") ? "; SOCKS is not supported" : "";
    }

    static ConfigException invalid(ConfigSources sources, Setting setting, String detail) {
        return new ConfigException(
                setting.key() + " must be " + setting.kind().rule + detail + " (" + sources.source(setting) + ")");
    }

    /** The certificates in the file that a setting names; empty if it is not set. */
    static Optional<List<X509Certificate>> certificates(ConfigSources sources, Setting setting) {
        return sources.text(setting).map(file -> {
            String problem;
            try {
                return TlsFile.read(Path.of(file), Optional.empty()).certificates();
            } catch (NoSuchFileException missing) {
                problem = file + " does not exist";
            } catch (AccessDeniedException denied) {
                problem = "the node's user may not read " + file;
            } catch (IOException | GeneralSecurityException unusable) {
                problem = String.valueOf(unusable.getMessage());
            }
            throw new ConfigException(setting.key() + " must be a file with the certificates of CAs, but " + problem
                    + " (" + sources.source(setting) + ")");
        });
    }

    /** @param rule where users may make this node connect to */
    public Egress egress(Supplier<AddressRule> rule) {
        return new Egress(Optional.of(rule), proxy, cas);
    }
}
