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
            "The node's name, shown in responses and in the member list. It must be unique in the"
                    + " cluster. Default: a name that is generated at the first start and stored in"
                    + " <data>/identity."),
    NODE_LABELS(
            "node.labels",
            SettingType.LABELS,
            "",
            "Labels such as zone=a, shown in the member list. Processes can select nodes by label."),
    CLUSTER_ID(
            "cluster.id",
            SettingType.NAME,
            "",
            "The cluster's name. A node refuses to start with another cluster's data directory."
                    + " Default: the name stored in the data directory, or parley for a new cluster."),
    CLUSTER_SECRET(
            "cluster.secret",
            SettingType.SECRET,
            "",
            "The shared secret that the nodes of a cluster use to authenticate each other, at least 16"
                    + " characters long. Prefer the environment variable or cluster.secret-file. Default: a"
                    + " secret that is generated and stored in <data>/identity/secret."),
    CLUSTER_SECRET_FILE(
            "cluster.secret-file",
            SettingType.PATH,
            "",
            "A file whose first line is the cluster secret. Secrets on further lines are also accepted,"
                    + " so that you can rotate the secret in a running cluster."),
    CLUSTER_MAY_BEGIN(
            "cluster.may-begin",
            SettingType.BOOLEAN,
            "true",
            "Whether this node may create the cluster if the external ZooKeeper has no log for it yet."
                    + " Set this to false on nodes that you add later."),
    CLUSTER_VOTERS(
            "cluster.voters",
            SettingType.COUNT,
            "",
            "The target number of voters in the embedded ZooKeeper, 3 or 5. The cluster promotes nodes"
                    + " until it has this many voters, and replaces voters that stay down. By default, voters are"
                    + " only changed manually."),
    CLUSTER_REPLACE_AFTER(
            "cluster.replace-after",
            SettingType.DURATION,
            "10m",
            "How long a voter may be down before a running node replaces it, from 1s to 168h. Applies"
                    + " only if cluster.voters is set."),
    CLUSTER_FORMAT_LEVEL_MAX(
            "cluster.format-level-max",
            SettingType.COUNT,
            "",
            "Holds the cluster at this format level, so that you can revert an upgrade. Set it to the level"
                    + " of the former version, and remove it to make the upgrade final. It cannot lower a level"
                    + " that is in use. By default, the level rises when the last node is upgraded."),
    DATA_DIRECTORY(
            "data.directory",
            SettingType.PATH,
            "./data/node",
            "The directory for all of the node's data. Only one process can use it at a time."),
    HTTP_ADDRESS(
            "http.address",
            SettingType.HOST,
            "127.0.0.1",
            "The address on which the node listens. Clients on other machines need TLS and enforced access"
                    + " control, unless http.allow-plaintext is true."),
    HTTP_PORT("http.port", SettingType.PORT, "7070", "The port on which the node listens."),
    HTTP_ADVERTISE_URL(
            "http.advertise-url",
            SettingType.URL,
            "",
            "The URL that other nodes use to reach this node. Default:"
                    + " http://<http.address>:<http.port>, or https:// if tls.mode is prefer or require."),
    HTTP_HOSTS(
            "http.hosts",
            SettingType.HOSTS,
            "",
            "Additional host names that clients use for this node, such as the name of a proxy. IP"
                    + " addresses, localhost, the members' host names and the names in /etc/hosts are always"
                    + " accepted. To prevent DNS rebinding, a node refuses other names with 421 if it listens on"
                    + " 127.0.0.1, enforces access control or has this setting. Otherwise it only logs them."),
    HTTP_ALLOW_PLAINTEXT(
            "http.allow-plaintext",
            SettingType.BOOLEAN,
            "false",
            "Serves clients on other machines even without TLS or enforced access control, for example on"
                    + " a private network. Without enforcement, anyone who can reach the node can then read and"
                    + " write everything. If false, such clients get 503 not-secured."),
    HTTP_STOP_DELAY(
            "http.stop-delay",
            SettingType.DURATION,
            "0s",
            "How long the node keeps serving after SIGTERM, from 0s to 6s. During this time it reports"
                    + " that it is not ready, so that proxies and load balancers can stop sending it requests."),
    TLS_DIRECTORY(
            "tls.directory",
            SettingType.PATH,
            "",
            "The directory that contains node.pem, nodes-ca.pem and clients-ca.pem, as written by"
                    + " parley cert create. Changed certificates are reloaded within 10 seconds. TLS is disabled"
                    + " unless this setting or tls.cert-file is set."),
    TLS_CERT_FILE(
            "tls.cert-file",
            SettingType.PATH,
            "",
            "The node's certificate and its intermediate CAs. Overrides node.pem. The certificate needs"
                    + " the extended key usages serverAuth and clientAuth."),
    TLS_KEY_FILE(
            "tls.key-file",
            SettingType.PATH,
            "",
            "The node's private key, if it is not in the same file as the certificate."),
    TLS_KEY_PASSWORD_FILE(
            "tls.key-password-file",
            SettingType.PATH,
            "",
            "A file whose first line is the password for encrypted keys and PKCS #12 files."),
    TLS_CA_FILE("tls.ca-file", SettingType.PATH, "", "The CAs that sign node certificates. Overrides nodes-ca.pem."),
    TLS_CLIENT_CA_FILE(
            "tls.client-ca-file",
            SettingType.PATH,
            "",
            "The CAs that sign client certificates. Default: clients-ca.pem in tls.directory, or"
                    + " tls.ca-file if no directory is set."),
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
            "How strictly the node uses TLS. With accept, every port allows both TLS and unencrypted"
                    + " connections. With prefer, the node also connects to other nodes over TLS. With require,"
                    + " only TLS is allowed. To enable TLS in a running cluster, do a rolling restart for each"
                    + " mode in this order."),
    TLS_CLIENT_CERTIFICATES(
            "tls.client-certificates",
            SettingType.DEMAND,
            "optional",
            "Whether clients must present a certificate signed by a CA in clients-ca.pem or"
                    + " nodes-ca.pem. /livez, /readyz and /health are exempt. The value required is only allowed"
                    + " if tls.mode is require."),
    TLS_COMMON_NAME_AS_USER(
            "tls.common-name-as-user",
            SettingType.BOOLEAN,
            "false",
            "Whether a request without a token is authenticated as the user named in the common name"
                    + " (CN) of its client certificate. The user must exist, and the certificate must be signed"
                    + " by a client CA."),
    ACCESS_OPEN(
            "access.open",
            SettingType.OPEN_ROUTES,
            "",
            "The endpoints, besides the health probes, that need no token while access control is"
                    + " enforced. The only valid value is metrics. It opens /metrics, which reveals no keys, and"
                    + " keeps it available while the node is starting or cut off from the cluster."),
    ACCESS_INITIAL_ADMIN_FILE(
            "access.initial-admin-file",
            SettingType.PATH,
            "",
            "An access file with a token that you have generated. A new cluster begins with access control"
                    + " enforced, and with the user admin, who has this token. The setting has no effect on a"
                    + " cluster that has ever had a user or a role."),
    CONFIG_KEY_FILE(
            "config.key-file",
            SettingType.PATH,
            "",
            "A file with the encryption keys for configuration secrets, one per line, as generated by"
                    + " openssl rand -base64 32. All nodes need the same file. The first key seals new secrets,"
                    + " and all keys are used to decrypt. Without this file, the node cannot seal or decrypt"
                    + " secrets."),
    SPRING_STALE_READS(
            "spring.stale-reads",
            SettingType.BOOLEAN,
            "false",
            "Whether /spring responds from this node's own replica while the node cannot reach a"
                    + " majority, so that services can start during an outage. Such a response may lack the"
                    + " latest changes."),
    AUDIT_LEVEL(
            "audit.level",
            SettingType.AUDIT_LEVEL,
            "",
            "Which requests are recorded in <data>/audit/audit.log. The level changes covers changes to"
                    + " permissions, configuration, processes, hooks and members; writes covers all writes; all"
                    + " covers every request. Requests that lack credentials or a permission are recorded at every"
                    + " level. Default: changes, or nothing while access control is off."),
    AUDIT_WHEN_FULL(
            "audit.when-full",
            SettingType.WHEN_FULL,
            "drop",
            "What happens to a request that cannot be recorded in the audit log. With drop, the node"
                    + " serves the request and counts it in parley_audit_dropped_total. With refuse, the node"
                    + " refuses the request with 503."),
    CORS_ORIGINS(
            "cors.origins",
            SettingType.ORIGINS,
            "",
            "The origins of web pages that may call this node from a browser, or * for any origin."
                    + " Pages served by the cluster's own nodes are always allowed."),
    HOOKS_HOSTS(
            "hooks.hosts",
            SettingType.HOSTS,
            "",
            "The hosts that hooks may send events to, as host (any port) or host:port. Default:"
                    + " localhost and 127.0.0.1 if http.address is a loopback address, otherwise none."),
    HOOKS_NETWORKS(
            "hooks.networks",
            SettingType.NETWORKS,
            "",
            "The loopback and private networks, such as 10.0.0.0/8, that hooks and processes may call"
                    + " once access control is enforced. Until then, all such networks are allowed. The cluster's"
                    + " own nodes and link-local addresses are never allowed."),
    HOOKS_SECRET_FILE(
            "hooks.secret-file",
            SettingType.PATH,
            "",
            "A file whose first line is the key for signing the request bodies of hooks and callbacks."
                    + " By default, requests are not signed."),
    OUTGOING_PROXY(
            "outgoing.proxy",
            SettingType.PROXY,
            "",
            "The HTTP proxy for calls to hooks, processes, issuers and Prometheus, as"
                    + " http://[user:password@]host:port. Do not pass a password as a flag. Calls between nodes"
                    + " never use the proxy. The node ignores HTTPS_PROXY."),
    OUTGOING_NO_PROXY(
            "outgoing.no-proxy",
            SettingType.PROXY_EXCEPTIONS,
            "",
            "The destinations that are called without the proxy, as in NO_PROXY: domains, which include their"
                    + " subdomains, addresses and networks, each with an optional :port."),
    OUTGOING_CA_FILE(
            "outgoing.ca-file",
            SettingType.PATH,
            "",
            "The CAs to trust in addition to the JVM's when calling hooks, processes, issuers and Prometheus."),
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
    PROMETHEUS_HEADERS(
            "prometheus.headers",
            SettingType.HEADERS,
            "",
            "Headers to send with each query, such as X-Scope-OrgID=shop for a tenant of Grafana Mimir."),
    PROMETHEUS_CA_FILE(
            "prometheus.ca-file",
            SettingType.PATH,
            "",
            "The only CAs to trust for Prometheus. Default: the JVM's CAs and those in outgoing.ca-file."),
    ETCD_PORT(
            "etcd.port",
            SettingType.PORT,
            "",
            "An additional port for etcd clients that expect a specific port, such as 2379. The etcd"
                    + " API is also available on http.port."),
    ETCD_VERSION(
            "etcd.version",
            SettingType.TEXT,
            "3.7.5",
            "The etcd version that the node reports to etcd clients. Change it if a tool requires a"
                    + " different version."),
    ETCD_PROGRESS_INTERVAL(
            "etcd.progress-interval",
            SettingType.DURATION,
            "10m",
            "The interval between progress notifications on idle etcd watches that request them, from"
                    + " 100ms to 1h."),
    ZOOKEEPER_CONNECT(
            "zookeeper.connect",
            SettingType.TEXT,
            "",
            "The connect string of an external ZooKeeper ensemble: host:port,host:port/path. Cannot be"
                    + " combined with the zookeeper.embedded settings, except for the election timeout. By"
                    + " default, the node runs an embedded ZooKeeper server."),
    ZOOKEEPER_SESSION_TIMEOUT(
            "zookeeper.session-timeout",
            SettingType.DURATION,
            "6s",
            "How long a node may be unresponsive before the cluster considers it down, from 2s to 60s."),
    SASL_USER(
            "zookeeper.sasl.user",
            SettingType.TEXT,
            "",
            "The user or Kerberos principal for logging in to an external ZooKeeper. Requires"
                    + " zookeeper.sasl.password-file or zookeeper.sasl.keytab."),
    SASL_PASSWORD_FILE(
            "zookeeper.sasl.password-file",
            SettingType.PATH,
            "",
            "A file whose first line is the password of zookeeper.sasl.user."),
    SASL_KEYTAB("zookeeper.sasl.keytab", SettingType.PATH, "", "The Kerberos keytab for zookeeper.sasl.user."),
    SASL_SERVICE(
            "zookeeper.sasl.service",
            SettingType.NAME,
            "zookeeper",
            "The Kerberos service name of the ZooKeeper servers, whose principals are <service>/<host>."),
    EMBEDDED_SERVER_ID(
            "zookeeper.embedded.server-id",
            SettingType.SERVER_ID,
            "",
            "This node's server id in zookeeper.embedded.peers. Default: 1 if no peers are set."),
    EMBEDDED_PEERS(
            "zookeeper.embedded.peers",
            SettingType.PEERS,
            "",
            "The 3 or 5 servers of the embedded ensemble, including this node. Use the same list on"
                    + " each of them. Each item has the form"
                    + " <server-id>=<host>:<quorum-port>:<election-port>:<client-port>/<http-port>. The list only"
                    + " defines the servers of a new cluster: a node that has data keeps its stored servers, and"
                    + " only updates their addresses from this list. Default: this node alone."),
    EMBEDDED_ADDRESS(
            "zookeeper.embedded.address",
            SettingType.HOST,
            "",
            "The address on which the embedded ZooKeeper server listens. Default: http.address."),
    EMBEDDED_ELECTION_TIMEOUT(
            "zookeeper.embedded.election-timeout",
            SettingType.DURATION,
            "700ms",
            "How long this voter waits for an unresponsive ZooKeeper leader before starting an"
                    + " election, from 500ms to 10s. Keep it below a quarter of zookeeper.session-timeout, so"
                    + " that processes keep running during an election."),
    EMBEDDED_CLIENT_PORT(
            "zookeeper.embedded.client-port",
            SettingType.PORT,
            "",
            "The client port of the embedded ZooKeeper server if no peers are set. Default: http.port +" + " 10000."),
    LOG_BYTES_MAX(
            "log.bytes-max",
            SettingType.BYTES,
            "64MiB",
            "The maximum size of the replicated log. If the log is four fifths full and cannot be trimmed,"
                    + " writes are refused with 503. Above half of this size, the log is trimmed without waiting for"
                    + " lagging nodes, which then copy the tables of another node."),
    STORAGE_MEMTABLE_BYTES(
            "storage.memtable-bytes",
            SettingType.BYTES,
            "16MiB",
            "How much memory recent changes may use before they are flushed to a table file."),
    STORAGE_FLUSH_INTERVAL(
            "storage.flush-interval",
            SettingType.DURATION,
            "5s",
            "The maximum time before changes are flushed to a table file."),
    STORAGE_RESERVE(
            "storage.reserve",
            SettingType.BYTES,
            "256MiB",
            "The minimum free disk space. Below this amount, writes that need more space are refused" + " with 507."),
    STORAGE_STALL_TIMEOUT(
            "storage.stall-timeout",
            SettingType.DURATION,
            "2s",
            "How long a read, write or fsync may take before the disk counts as stalled, from 1s to 10m. A node with a"
                    + " stalled disk steps aside if other nodes can take over, and returns when the disk responds."),
    STORAGE_SCRUB_INTERVAL(
            "storage.scrub-interval",
            SettingType.DURATION,
            "24h",
            "The pause between two background scrubs, from 1s to 8760h. A scrub reads all of the node's tables at up"
                    + " to 8 MiB a second, and verifies their checksums."),
    COMPACTION_AGE(
            "compaction.age",
            SettingType.DURATION,
            "168h",
            "How long old versions of keys are kept; 0s means no age limit. Use the same value on all"
                    + " nodes, because the current leader's value applies."),
    COMPACTION_REVISIONS(
            "compaction.revisions",
            SettingType.COUNT,
            "",
            "The maximum number of revisions to keep in the history. Default: no limit."),
    BACKUP_DIRECTORY(
            "backup.directory",
            SettingType.PATH,
            "",
            "The directory where you keep backups. If the node's only copy of its ZooKeeper data is"
                    + " damaged, the error message points to the newest file in this directory. The node never"
                    + " writes to it."),
    LIMITS_KEY_BYTES("limits.key-bytes", SettingType.BYTES, "1KiB", "The maximum size of a key, from 1B to 1KiB."),
    LIMITS_VALUE_BYTES(
            "limits.value-bytes", SettingType.BYTES, "1000000B", "The maximum size of a value, from 1B to 1000000B."),
    LIMITS_OPERATIONS(
            "limits.operations",
            SettingType.COUNT,
            "128",
            "The maximum number of operations in each branch of a transaction, from 1 to 128."),
    LIMITS_REQUEST_BYTES(
            "limits.request-bytes",
            SettingType.BYTES,
            "8MiB",
            "The maximum size of a request body, or of one line in a bulk load, from 1KiB to 8MiB."),
    REQUESTS_QUEUE_MAX(
            "requests.queue-max",
            SettingType.COUNT,
            "16384",
            "The maximum number of writes waiting to be appended to the log. Further writes are refused"
                    + " with 503."),
    PLUGINS_DIRECTORY(
            "plugins.directory",
            SettingType.PATH,
            "",
            "The directory whose JARs the node loads as plug-ins when it starts. Default: plugins in the"
                    + " unpacked archive, /usr/lib/parley/plugins in the Debian package, and"
                    + " /opt/parley/plugins in the image."),
    PROCESSES_COMMANDS(
            "processes.commands",
            SettingType.COMMANDS,
            "",
            "The programs that processes of kind command may run. Each entry maps a name to a program"
                    + " and its arguments, such as resize: [/usr/bin/resize, --width, '{width}']. The process"
                    + " specification fills in placeholders such as {width}. In the environment variable, write"
                    + " one name=[\"program\",\"argument\"] per line."),
    PROCESSES_USER(
            "processes.user",
            SettingType.USER,
            "",
            "The operating system user that runs the programs in processes.commands, as user or"
                    + " user:group (names or numeric ids). The node needs the privilege to switch users, for"
                    + " example by running as root. Default: the node's own user."),
    PROCESSES_GUARD_TIMEOUT(
            "processes.guard-timeout",
            SettingType.DURATION,
            "",
            "How long this node may be unresponsive before its programs are killed by their guard"
                    + " processes. Must be at least 100ms and less than half of zookeeper.session-timeout."
                    + " Default: a third of the session timeout."),
    PROCESSES_SHUTDOWN_TIMEOUT(
            "processes.shutdown-timeout",
            SettingType.DURATION,
            "10s",
            "How long processes may take to stop after the node receives SIGTERM, from 1s to 1h. Each process gets"
                    + " its stop_timeout, up to this limit. Allow the node 5s more than this before it is killed."),
    PROCESSES_CALLBACK_HOSTS(
            "processes.callback-hosts",
            SettingType.HOSTS,
            "",
            "The hosts that callback and cron processes may call from this node, as host (any port) or"
                    + " host:port. Default: none."),
    PROCESSES_OUTPUT_FILE_BYTES_MAX(
            "processes.output-file-bytes-max",
            SettingType.BYTES,
            "1MiB",
            "The size at which a process's output file is rotated, from 1KiB to 1GiB."),
    PROCESSES_OUTPUT_FILES(
            "processes.output-files",
            SettingType.COUNT,
            "4",
            "The number of output files to keep for each process, from 1 to 1000."),
    LOGGING_FILE(
            "logging.file", SettingType.PATH, "", "The log file, or - for standard error. Default: <data>/parley.log."),
    LOGGING_LEVEL(
            "logging.level",
            SettingType.LOG_LEVELS,
            "",
            "The lowest level that is logged: error, warn, info, debug or trace. Further items such as"
                    + " Learner=debug or org.apache.zookeeper=debug apply to one logger or package. No level logs"
                    + " values, tokens or secrets. Default: info."),
    LOGGING_FORMAT(
            "logging.format",
            SettingType.FORMAT,
            "text",
            "The log format: text for lines of key=value pairs, or json for one JSON object per line."),
    LOGGING_FILE_BYTES_MAX(
            "logging.file-bytes-max",
            SettingType.BYTES,
            "16MiB",
            "The size at which the log file is rotated. Three old files are kept.");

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
