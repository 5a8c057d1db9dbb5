package dev.parley.http.node.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Every setting of a node: the one definition from which the parser, the flags, the environment variables and
 * {@code node.example.yaml} are made. An empty default means that there is none, or that the text says what happens.
 */
public enum Setting {
    NODE_ID(
            "node.id",
            SettingType.NAME,
            "",
            "The node's name in answers and in the member list; no two nodes of a cluster may have the"
                    + " same. Without it a name is made up at the first start and kept in <data>/identity."),
    NODE_LABELS(
            "node.labels",
            SettingType.LABELS,
            "",
            "Labels such as zone=a, shown in the member list. Processes can ask for nodes by label."),
    CLUSTER_ID(
            "cluster.id",
            SettingType.NAME,
            "",
            "The cluster's name. A node refuses the data directory of another cluster. Without it: the"
                    + " cluster that the data directory belongs to, or parley for a new one."),
    CLUSTER_SECRET(
            "cluster.secret",
            SettingType.SECRET,
            "",
            "A text of at least 16 characters, the same on all nodes of a cluster; nodes prove with it"
                    + " that they belong together. Without it and without secret-file, a node makes one and keeps"
                    + " it in <data>/identity/secret. Prefer the environment or a file."),
    CLUSTER_SECRET_FILE(
            "cluster.secret-file",
            SettingType.PATH,
            "",
            "A file whose first line is the secret. Secrets in further lines are admitted too, so that a running cluster"
                    + " can exchange its secret."),
    CLUSTER_MAY_BEGIN(
            "cluster.may-begin",
            SettingType.BOOLEAN,
            "true",
            "Whether this node may begin the cluster when an external ZooKeeper has no log of it yet."
                    + " Set it to false for nodes that are added later."),
    CLUSTER_VOTERS(
            "cluster.voters",
            SettingType.COUNT,
            "",
            "3 or 5: the cluster promotes nodes that have joined until it has this many voters in its embedded ZooKeeper,"
                    + " and replaces voters that stay down. Without it, voters change only by command."),
    CLUSTER_REPLACE_AFTER(
            "cluster.replace-after",
            SettingType.DURATION,
            "10m",
            "With cluster.voters, how long a voter may be down before a live node gets its vote; 1s to 168h."),
    DATA_DIRECTORY(
            "data.directory",
            SettingType.PATH,
            "./data/node",
            "Holds all data of the node. One process at a time can use it."),
    HTTP_ADDRESS(
            "http.address",
            SettingType.HOST,
            "127.0.0.1",
            "The address on which the node listens. Until access rights are enforced, anyone who reaches it can read"
                    + " and write everything."),
    HTTP_PORT("http.port", SettingType.PORT, "7070", "The port on which the node listens."),
    HTTP_ADVERTISE_URL(
            "http.advertise-url",
            SettingType.URL,
            "",
            "The URL at which other nodes reach this one. Without it: http://<http.address>:<http.port>,"
                    + " with https:// when tls.mode is prefer or require."),
    HTTP_HOSTS(
            "http.hosts",
            SettingType.HOSTS,
            "",
            "More names by which clients address this node, such as that of a proxy in front of it. IP addresses,"
                    + " localhost, and the names of members and in /etc/hosts are always known. A node on 127.0.0.1"
                    + " refuses other names with 421, so that web pages cannot reach it by a name of theirs; one on"
                    + " another address logs them."),
    HTTP_ALLOW_PLAINTEXT(
            "http.allow-plaintext",
            SettingType.BOOLEAN,
            "false",
            "Whether it is meant that other machines reach this node while it takes plain text or access rights are not"
                    + " enforced, for example in a network of its own. With false the node serves them too, but then logs"
                    + " a warning every hour and shows parley_exposed 1."),
    HTTP_STOP_DELAY(
            "http.stop-delay",
            SettingType.DURATION,
            "0s",
            "After SIGTERM the node is not ready, but goes on serving for this long before it closes its port,"
                    + " so that proxies and load balancers notice in time; 0s to 6s."),
    TLS_DIRECTORY(
            "tls.directory",
            SettingType.PATH,
            "",
            "The directory with node.pem, nodes-ca.pem and clients-ca.pem, as parley cert create writes it."
                    + " New certificates in it are used within 10 seconds. Without it or tls.cert-file, the node"
                    + " speaks plain text."),
    TLS_CERT_FILE(
            "tls.cert-file",
            SettingType.PATH,
            "",
            "The node's certificate and its intermediate CAs, in place of node.pem. It needs the key usages serverAuth"
                    + " and clientAuth."),
    TLS_KEY_FILE(
            "tls.key-file",
            SettingType.PATH,
            "",
            "The node's private key, if it is not in the same file as the certificate."),
    TLS_KEY_PASSWORD_FILE(
            "tls.key-password-file",
            SettingType.PATH,
            "",
            "A file whose first line is the password of encrypted keys and PKCS #12 files."),
    TLS_CA_FILE(
            "tls.ca-file",
            SettingType.PATH,
            "",
            "The CAs that sign the certificates of nodes, in place of nodes-ca.pem."),
    TLS_CLIENT_CA_FILE(
            "tls.client-ca-file",
            SettingType.PATH,
            "",
            "The CAs that sign the certificates of clients, in place of clients-ca.pem. Without it and"
                    + " tls.directory: tls.ca-file."),
    TLS_PUBLIC_CERT_FILE(
            "tls.public-cert-file",
            SettingType.PATH,
            "",
            "A certificate that the node presents to clients only, for example from a public CA."),
    TLS_PUBLIC_KEY_FILE(
            "tls.public-key-file",
            SettingType.PATH,
            "",
            "The private key of tls.public-cert-file, if it is not in the same file."),
    TLS_MODE(
            "tls.mode",
            SettingType.TLS_MODE,
            "accept",
            "accept takes TLS and plain text on every port, prefer also speaks TLS to the other nodes, and"
                    + " require takes nothing else. A running cluster goes through all three, with a rolling restart for"
                    + " each."),
    TLS_CLIENT_CERTIFICATES(
            "tls.client-certificates",
            SettingType.DEMAND,
            "optional",
            "With required, the node serves only clients that show a certificate of an authority in clients-ca.pem or"
                    + " nodes-ca.pem; /livez, /readyz and /health need none. It needs tls.mode require."),
    TLS_COMMON_NAME_AS_USER(
            "tls.common-name-as-user",
            SettingType.BOOLEAN,
            "false",
            "Whether a request without a token acts as the user whose name is the common name (CN) of its client"
                    + " certificate. The user must exist, and a CA for clients must have signed the certificate."),
    ACCESS_OPEN(
            "access.open",
            SettingType.OPEN_ROUTES,
            "",
            "What this node serves without a token while rights are enforced, beside the probes. With metrics that is"
                    + " /metrics, which names no key, and then also answers while the node starts or is cut off."),
    CONFIG_KEY_FILE(
            "config.key-file",
            SettingType.PATH,
            "",
            "A file with the keys for the secrets of the configuration, one on each line, as openssl rand -base64 32"
                    + " prints them. All nodes need the same file. The first key seals, and every key opens. Without"
                    + " it the node can neither seal nor open secrets."),
    SPRING_STALE_READS(
            "spring.stale-reads",
            SettingType.BOOLEAN,
            "false",
            "Whether /spring answers from this node's own replica while the node cannot reach a majority, so that"
                    + " services can start during an outage. Such a response may lack the latest changes."),
    AUDIT_LEVEL(
            "audit.level",
            SettingType.AUDIT_LEVEL,
            "",
            "Which requests are written to <data>/audit/audit.log: changes of rights, configuration, processes, hooks and"
                    + " members; all writes; or all. Refused ones always are. Without it: changes, and nothing while the"
                    + " cluster has no rights."),
    AUDIT_WHEN_FULL(
            "audit.when-full",
            SettingType.WHEN_FULL,
            "drop",
            "What happens to requests that cannot be written there: drop serves them and counts them in"
                    + " parley_audit_dropped_total, refuse answers 503 and does nothing."),
    CORS_ORIGINS(
            "cors.origins",
            SettingType.ORIGINS,
            "",
            "Origins of web pages that may call this node from a browser; * allows all. Pages of the"
                    + " cluster's own nodes are always allowed."),
    HOOKS_HOSTS(
            "hooks.hosts",
            SettingType.HOSTS,
            "",
            "Hosts to which hooks may send events: host for each of its ports, or host:port. Without it:"
                    + " none, or localhost and 127.0.0.1 when http.address can only be reached from this machine."),
    HOOKS_NETWORKS(
            "hooks.networks",
            SettingType.NETWORKS,
            "",
            "Loopback and private networks, such as 10.0.0.0/8, in which hooks and processes may call services once rights"
                    + " are enforced. Until then they may call in all of them, but never a node of the cluster or a"
                    + " link-local address."),
    HOOKS_SECRET_FILE(
            "hooks.secret-file",
            SettingType.PATH,
            "",
            "A file whose first line is the key with which the bodies of hooks and callbacks are signed. Without it"
                    + " they are not signed."),
    PROMETHEUS_URL(
            "prometheus.url",
            SettingType.TEXT,
            "",
            "The Prometheus server that evaluates the health queries of roll-outs, such as http://prometheus:9090."
                    + " Set it on every node."),
    PROMETHEUS_USER("prometheus.user", SettingType.TEXT, "", "The user for basic authentication with Prometheus."),
    PROMETHEUS_SECRET_FILE(
            "prometheus.secret-file",
            SettingType.PATH,
            "",
            "A file whose first line is the password of prometheus.user, or a bearer token if no user is set."),
    PROMETHEUS_CA_FILE(
            "prometheus.ca-file",
            SettingType.PATH,
            "",
            "The certificate authorities to trust for Prometheus. Without it: those that Java trusts."),
    ETCD_PORT(
            "etcd.port",
            SettingType.PORT,
            "",
            "A second port on which the node listens, for clients of etcd that insist on one, such as 2379. They"
                    + " can also use http.port."),
    ETCD_VERSION(
            "etcd.version",
            SettingType.TEXT,
            "3.5.30",
            "The etcd release that the node reports to etcd's clients. Change it if a tool insists on another one."),
    ETCD_PROGRESS_INTERVAL(
            "etcd.progress-interval",
            SettingType.DURATION,
            "10m",
            "How often an idle etcd watch that asked for progress notifications gets one; 100ms to 1h."),
    ZOOKEEPER_CONNECT(
            "zookeeper.connect",
            SettingType.TEXT,
            "",
            "An external ZooKeeper ensemble: host:port,host:port/path. Without it the node runs a"
                    + " ZooKeeper server of its own, see zookeeper.embedded. Only one of the two can be set."),
    ZOOKEEPER_SESSION_TIMEOUT(
            "zookeeper.session-timeout",
            SettingType.DURATION,
            "6s",
            "A node that is silent for this long counts as gone; 2s to 60s."),
    SASL_USER(
            "zookeeper.sasl.user",
            SettingType.TEXT,
            "",
            "The user or Kerberos principal that logs in to an external ZooKeeper. Needs password-file or keytab."),
    SASL_PASSWORD_FILE(
            "zookeeper.sasl.password-file", SettingType.PATH, "", "A file whose first line is that user's password."),
    SASL_KEYTAB("zookeeper.sasl.keytab", SettingType.PATH, "", "The Kerberos keytab of that principal."),
    SASL_SERVICE(
            "zookeeper.sasl.service",
            SettingType.NAME,
            "zookeeper",
            "With Kerberos, the servers' principals are <service>/<host>."),
    EMBEDDED_SERVER_ID(
            "zookeeper.embedded.server-id",
            SettingType.SERVER_ID,
            "",
            "The number of this node in the list of peers. Without peers: 1."),
    EMBEDDED_PEERS(
            "zookeeper.embedded.peers",
            SettingType.PEERS,
            "",
            "All 3 or 5 members of the embedded ensemble, this node included, the same list on each of"
                    + " them. An item is"
                    + " <server-id>=<host>:<quorum-port>:<election-port>:<client-port>/<http-port>. Without it the"
                    + " ensemble is this one server. The list only founds a cluster: a node with data keeps its stored servers, and takes only their new addresses from this list."),
    EMBEDDED_ADDRESS(
            "zookeeper.embedded.address",
            SettingType.HOST,
            "",
            "The address on which the embedded server listens. Without it: http.address."),
    EMBEDDED_ELECTION_TIMEOUT(
            "zookeeper.embedded.election-timeout",
            SettingType.DURATION,
            "700ms",
            "How long this voter waits for a silent leader before it starts an election; 500ms to 10s. Keep it below a"
                    + " quarter of zookeeper.session-timeout, so that processes keep running during an election."),
    EMBEDDED_CLIENT_PORT(
            "zookeeper.embedded.client-port",
            SettingType.PORT,
            "",
            "The port on which the embedded server serves clients when there are no peers. Without it:"
                    + " http.port + 10000."),
    LOG_BYTES_MAX(
            "log.bytes-max",
            SettingType.BYTES,
            "64MiB",
            "When this much of the replicated log is not trimmed, writes are refused with 503. From half"
                    + " of it on, the log no longer waits for nodes that are behind; they copy the tables of"
                    + " another node."),
    STORAGE_MEMTABLE_BYTES(
            "storage.memtable-bytes",
            SettingType.BYTES,
            "16MiB",
            "Changes are written to a table file when they take this much memory."),
    STORAGE_FLUSH_INTERVAL(
            "storage.flush-interval",
            SettingType.DURATION,
            "5s",
            "Changes are written to a table file at least this often."),
    STORAGE_RESERVE(
            "storage.reserve",
            SettingType.BYTES,
            "256MiB",
            "While less than this is free on the disk, writes that need space are refused with 507."),
    COMPACTION_AGE(
            "compaction.age",
            SettingType.DURATION,
            "168h",
            "Old versions of keys are deleted after this time; 0s keeps them. Set the same on all nodes,"
                    + " because the leader decides."),
    COMPACTION_REVISIONS(
            "compaction.revisions",
            SettingType.COUNT,
            "",
            "History reaches back at most this many revisions. Without it: no limit."),
    BACKUP_DIRECTORY(
            "backup.directory",
            SettingType.PATH,
            "",
            "The directory in which you keep backups. Parley writes nothing there. A node whose"
                    + " ZooKeeper data is damaged, and that has no other copy, names the newest file in it."),
    LIMITS_KEY_BYTES("limits.key-bytes", SettingType.BYTES, "1KiB", "The largest key that can be written; 1B to 1KiB."),
    LIMITS_VALUE_BYTES(
            "limits.value-bytes",
            SettingType.BYTES,
            "1000000B",
            "The largest value that can be written; 1B to 1000000B."),
    LIMITS_OPERATIONS(
            "limits.operations",
            SettingType.COUNT,
            "128",
            "The most operations in each branch of a transaction; 1 to 128."),
    LIMITS_REQUEST_BYTES(
            "limits.request-bytes",
            SettingType.BYTES,
            "8MiB",
            "The largest body of a request, and the largest line of a bulk load; 1KiB to 8MiB."),
    REQUESTS_QUEUE_MAX(
            "requests.queue-max",
            SettingType.COUNT,
            "16384",
            "The most writes that can wait for the log. Further ones are refused with 503."),
    PROCESSES_COMMANDS(
            "processes.commands",
            SettingType.COMMANDS,
            "",
            "Programs that processes of kind command can run: a name, and a list of the program and its"
                    + " arguments, such as resize: [/usr/bin/resize, --width, '{width}']. {width} is filled in by"
                    + " the specification. In the environment variable each line is one"
                    + " name=[\"program\",\"argument\"]."),
    PROCESSES_USER(
            "processes.user",
            SettingType.USER,
            "",
            "The user of the operating system as whom these programs run: user or user:group, each a name or a number. The"
                    + " node must be allowed to change users, as root is. Without it: the node's own user."),
    PROCESSES_GUARD_TIMEOUT(
            "processes.guard-timeout",
            SettingType.DURATION,
            "",
            "The guards of programs kill them when this node was paused for so long; 100ms to less than"
                    + " half of zookeeper.session-timeout. Without it: a third of that."),
    PROCESSES_CALLBACK_HOSTS(
            "processes.callback-hosts",
            SettingType.HOSTS,
            "",
            "Hosts that processes of kind callback and cron may call from this node: host for each of"
                    + " its ports, or host:port. Without it: none."),
    PROCESSES_OUTPUT_FILE_BYTES_MAX(
            "processes.output-file-bytes-max",
            SettingType.BYTES,
            "1MiB",
            "A new file for the output of a process begins at this size; 1KiB to 1GiB."),
    PROCESSES_OUTPUT_FILES(
            "processes.output-files",
            SettingType.COUNT,
            "4",
            "The number of output files that are kept for each process; 1 to 1000."),
    LOGGING_FILE(
            "logging.file",
            SettingType.PATH,
            "",
            "The log file; - writes to standard error. Without it: <data>/parley.log."),
    LOGGING_FORMAT(
            "logging.format",
            SettingType.FORMAT,
            "text",
            "text writes lines of key=value, json one object in each line."),
    LOGGING_FILE_BYTES_MAX(
            "logging.file-bytes-max",
            SettingType.BYTES,
            "16MiB",
            "A new log file begins at this size; three old ones are kept.");

    private final String key;
    private final SettingType kind;
    private final String fallback;
    private final String doc;

    Setting(String key, SettingType kind, String fallback, String doc) {
        this.key = key;
        this.kind = kind;
        this.fallback = fallback;
        this.doc = doc;
    }

    /** Dotted, as in YAML and, behind two dashes, on the command line. */
    public String key() {
        return key;
    }

    /** {@code PARLEY_HTTP_PORT} for {@code http.port}. */
    public String environmentVariable() {
        return "PARLEY_" + key.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }

    /** In words, for help texts: {@code a duration}. */
    public String unit() {
        return kind.unit;
    }

    /** As it would be written; empty when there is none. */
    public String fallback() {
        return fallback;
    }

    /** What it does, in sentences. */
    public String doc() {
        return doc;
    }

    /** Whether nobody but the nodes should see its value. */
    public boolean isSecret() {
        return kind == SettingType.SECRET;
    }

    SettingType kind() {
        return kind;
    }

    static Optional<Setting> named(String key) {
        return Arrays.stream(values())
                .filter(setting -> setting.key.equals(key))
                .findFirst();
    }

    static List<String> keys() {
        return Arrays.stream(values()).map(Setting::key).toList();
    }
}
