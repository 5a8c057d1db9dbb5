package dev.parley.http.cli.kubernetes;

import dev.parley.http.cli.kubernetes.ChartRelease.Source;
import dev.parley.http.cli.kubernetes.ReleaseNamespace.StoredSecret;
import dev.parley.http.cli.kubernetes.ReleaseNamespace.VolumeClaim;
import dev.parley.http.node.config.ConfigException;
import dev.parley.http.node.config.ConfigSources;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Creates the Secrets and claims that a release lacks. It changes nothing unless all checks pass, and can be repeated. */
final class ReleasePreparation {
    /** {@code kubectl apply} ignores the order of hooks, so the claims of a new release can appear just before its Job. */
    private static final Duration SAME_APPLY = Duration.ofSeconds(10);

    private final SecureRandom random = new SecureRandom();
    private final ChartRelease release;
    private final ReleaseNamespace namespace;
    private final Consumer<String> log;

    ReleasePreparation(ChartRelease release, ReleaseNamespace namespace, Consumer<String> log) {
        this.release = release;
        this.namespace = namespace;
        this.log = log;
    }

    void run(Instant jobCreated, Instant now) {
        checkSettings();
        List<VolumeClaim> claims = namespace.claims();
        List<VolumeClaim> data = claims.stream()
                .filter(claim -> release.isDataClaim(claim.name()))
                .toList();
        boolean restores = !release.restore().backup().isEmpty();
        if (restores) {
            checkRestore(claims, data);
        }

        // The nodes' data depends on every Secret. Backups only depend on the key and on the administrator's token.
        Instant earlier = jobCreated.minus(SAME_APPLY);
        Optional<String> nodes = data.stream()
                .filter(claim -> claim.created().isBefore(earlier))
                .map(VolumeClaim::name)
                .findFirst();
        Optional<String> backups = restores
                ? Optional.of(release.restore().claim())
                : claims.stream()
                        .filter(claim -> claim.created().isBefore(earlier))
                        .map(VolumeClaim::name)
                        .filter(release.backupsClaim()::equals)
                        .findFirst();
        List<String> problems = new ArrayList<>();
        check(release.key(), nodes.or(() -> backups), problems);
        check(release.admin(), nodes.or(() -> backups), problems);
        check(release.cluster(), nodes, problems);
        Source authority = new Source(release.authoritySecret(), "", List.of(ReleaseCertificate.AUTHORITY));
        check(release.tls().isGenerated() ? authority : release.tls(), nodes, problems);
        if (!problems.isEmpty()) {
            throw new JobFailure(String.join("\n", problems));
        }

        generate(release.key(), () -> Base64.getEncoder().encodeToString(randomBytes(32)) + "\n");
        generate(release.admin(), () -> "Authorization: Bearer parley_" + hex(6) + "_" + hex(32) + "\n");
        generate(release.cluster(), () -> hex(24) + "\n");
        if (release.tls().isGenerated()) {
            var certificate = new ReleaseCertificate(release, namespace, log, now);
            generate(authority, certificate::newAuthority);
            certificate.renewIfDue();
        }
        if (!release.backupClaim().isEmpty()) {
            // Its label differs from that of the data, so that nobody deletes both with one selector.
            namespace.createClaim(release.backupsClaim(), release.name() + "-backup", release.backupClaim(), Map.of());
        }
        if (restores) {
            namespace.createClaim(
                    release.firstDataClaim(),
                    release.name(),
                    release.dataClaim(),
                    Map.of(VolumeClaim.RESTORED_FROM, release.restore().backup()));
        }
    }

    private void checkSettings() {
        try {
            release.settings().forEach(new ConfigSources()::flag);
        } catch (ConfigException wrong) {
            throw new JobFailure(
                    "settings: " + String.valueOf(wrong.getMessage()).replace("command line", "the chart's values"));
        }
    }

    private void checkRestore(List<VolumeClaim> claims, List<VolumeClaim> data) {
        String restoredFrom = data.stream()
                .filter(claim -> claim.name().equals(release.firstDataClaim()))
                .map(VolumeClaim::restoredFrom)
                .findFirst()
                .orElse("");
        if (namespace.replicas().isPresent()) {
            if (!restoredFrom.equals(release.restore().backup())) {
                throw new JobFailure("restore.backup is set, but " + release.name() + " is installed, and a restore"
                        + " never overwrites a cluster. Unset the value, or restore into a new release.");
            }
            return;
        }
        boolean repeatsFailedRestore = data.size() == 1 && !restoredFrom.isEmpty();
        if (!data.isEmpty() && !repeatsFailedRestore) {
            throw new JobFailure("restore.backup is set, but a restore never overwrites data, and these claims exist: "
                    + String.join(", ", data.stream().map(VolumeClaim::name).toList())
                    + ". Delete them to go back to the backup, or unset the value to continue with their data.");
        }
        if (claims.stream().map(VolumeClaim::name).noneMatch(release.restore().claim()::equals)) {
            throw new JobFailure("restore.claim: the PersistentVolumeClaim "
                    + release.restore().claim() + " does not exist");
        }
    }

    /** @param dependent a claim whose content is useless with a newly generated Secret */
    private void check(Source source, Optional<String> dependent, List<String> problems) {
        String subject = (source.isGenerated() ? "" : source.value() + ": ") + "the Secret " + source.secret();
        Optional<StoredSecret> found = namespace.secret(source.secret());
        if (found.isPresent()) {
            source.keys().stream()
                    .filter(key -> found.get().text(key).isBlank())
                    .forEach(key -> problems.add(subject + " lacks the key " + key));
        } else if (source.isGenerated()) {
            dependent.ifPresent(claim -> problems.add(subject + " is missing, and a new one would not fit the data in"
                    + " the claim " + claim + ". Create the Secret from your copy, with the key "
                    + source.keys().getFirst() + ", or delete the claim if you do not need its data."));
        } else if (!source.keys().isEmpty()) {
            // The chart lists no keys for a Secret that appears only after this Job, such as cert-manager's.
            problems.add(subject + " does not exist; if this release creates it, set skipExistenceChecks");
        }
    }

    private void generate(Source source, Supplier<String> content) {
        if (source.isGenerated() && namespace.secret(source.secret()).isEmpty()) {
            namespace.createSecret(source.secret(), Map.of(source.keys().getFirst(), content.get()));
            log.accept("created the Secret " + source.secret());
        }
    }

    private String hex(int bytes) {
        return HexFormat.of().formatHex(randomBytes(bytes));
    }

    private byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }
}
