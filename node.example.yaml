# Configuration of a Parley node: parley node --config node.yaml
# Every key with its default. A flag (--http.port 7071) wins over an environment variable
# (PARLEY_HTTP_PORT=7071), which wins over this file. An unknown key is refused.

#node:
  # The node's name in answers and in the member list; no two nodes of a cluster may have the same. Without it a
  # name is made up at the first start and kept in <data>/identity.
  # A name, PARLEY_NODE_ID
  #id:

  # Labels such as zone=a, shown in the member list. Processes can ask for nodes by label.
  # A list, PARLEY_NODE_LABELS
  #labels:

#cluster:
  # The cluster's name. A node refuses the data directory of another cluster. Without it: the cluster that the
  # data directory belongs to, or parley for a new one.
  # A name, PARLEY_CLUSTER_ID
  #id:

  # A text of at least 16 characters, the same on all nodes of a cluster; nodes prove with it that they belong
  # together. Without it and without secret-file, a node makes one and keeps it in <data>/identity/secret.
  # Prefer the environment or a file.
  # Text, PARLEY_CLUSTER_SECRET
  #secret:

  # A file whose first line is the secret. Secrets in further lines are admitted too, so that a running cluster
  # can exchange its secret.
  # A path, PARLEY_CLUSTER_SECRET_FILE
  #secret-file:

  # Whether this node may begin the cluster when an external ZooKeeper has no log of it yet. Set it to false for
  # nodes that are added later.
  # True or false, PARLEY_CLUSTER_MAY_BEGIN
  #may-begin: true

  # 3 or 5: the cluster promotes nodes that have joined until it has this many voters in its embedded ZooKeeper,
  # and replaces voters that stay down. Without it, voters change only by command.
  # A number, PARLEY_CLUSTER_VOTERS
  #voters:

  # With cluster.voters, how long a voter may be down before a live node gets its vote; 1s to 168h.
  # A duration, PARLEY_CLUSTER_REPLACE_AFTER
  #replace-after: 10m

#data:
  # Holds all data of the node. One process at a time can use it.
  # A path, PARLEY_DATA_DIRECTORY
  #directory: ./data/node

#http:
  # The address on which the node listens. Until access rights are enforced, anyone who reaches it can read and
  # write everything.
  # An address, PARLEY_HTTP_ADDRESS
  #address: 127.0.0.1

  # The port on which the node listens.
  # A port, PARLEY_HTTP_PORT
  #port: 7070

  # The URL at which other nodes reach this one. Without it: http://<http.address>:<http.port>, with https://
  # when tls.mode is prefer or require.
  # A URL, PARLEY_HTTP_ADVERTISE_URL
  #advertise-url:

  # More names by which clients address this node, such as that of a proxy in front of it. IP addresses,
  # localhost, and the names of members and in /etc/hosts are always known. A node on 127.0.0.1 refuses other
  # names with 421, so that web pages cannot reach it by a name of theirs; one on another address logs them.
  # A list, PARLEY_HTTP_HOSTS
  #hosts:

  # Whether it is meant that other machines reach this node while it takes plain text or access rights are not
  # enforced, for example in a network of its own. With false the node serves them too, but then logs a warning
  # every hour and shows parley_exposed 1.
  # True or false, PARLEY_HTTP_ALLOW_PLAINTEXT
  #allow-plaintext: false

  # After SIGTERM the node is not ready, but goes on serving for this long before it closes its port, so that
  # proxies and load balancers notice in time; 0s to 6s.
  # A duration, PARLEY_HTTP_STOP_DELAY
  #stop-delay: 0s

#tls:
  # The directory with node.pem, nodes-ca.pem and clients-ca.pem, as parley cert create writes it. New
  # certificates in it are used within 10 seconds. Without it or tls.cert-file, the node speaks plain text.
  # A path, PARLEY_TLS_DIRECTORY
  #directory:

  # The node's certificate and its intermediate CAs, in place of node.pem. It needs the key usages serverAuth
  # and clientAuth.
  # A path, PARLEY_TLS_CERT_FILE
  #cert-file:

  # The node's private key, if it is not in the same file as the certificate.
  # A path, PARLEY_TLS_KEY_FILE
  #key-file:

  # A file whose first line is the password of encrypted keys and PKCS #12 files.
  # A path, PARLEY_TLS_KEY_PASSWORD_FILE
  #key-password-file:

  # The CAs that sign the certificates of nodes, in place of nodes-ca.pem.
  # A path, PARLEY_TLS_CA_FILE
  #ca-file:

  # The CAs that sign the certificates of clients, in place of clients-ca.pem. Without it and tls.directory:
  # tls.ca-file.
  # A path, PARLEY_TLS_CLIENT_CA_FILE
  #client-ca-file:

  # A certificate that the node presents to clients only, for example from a public CA.
  # A path, PARLEY_TLS_PUBLIC_CERT_FILE
  #public-cert-file:

  # The private key of tls.public-cert-file, if it is not in the same file.
  # A path, PARLEY_TLS_PUBLIC_KEY_FILE
  #public-key-file:

  # accept takes TLS and plain text on every port, prefer also speaks TLS to the other nodes, and require takes
  # nothing else. A running cluster goes through all three, with a rolling restart for each.
  # Accept, prefer or require, PARLEY_TLS_MODE
  #mode: accept

  # With required, the node serves only clients that show a certificate of an authority in clients-ca.pem or
  # nodes-ca.pem; /livez, /readyz and /health need none. It needs tls.mode require.
  # Optional or required, PARLEY_TLS_CLIENT_CERTIFICATES
  #client-certificates: optional

  # Whether a request without a token acts as the user whose name is the common name (CN) of its client
  # certificate. The user must exist, and a CA for clients must have signed the certificate.
  # True or false, PARLEY_TLS_COMMON_NAME_AS_USER
  #common-name-as-user: false

#access:
  # What this node serves without a token while rights are enforced, beside the probes. With metrics that is
  # /metrics, which names no key, and then also answers while the node starts or is cut off.
  # A list, PARLEY_ACCESS_OPEN
  #open:

#config:
  # A file with the keys for the secrets of the configuration, one on each line, as openssl rand -base64 32
  # prints them. All nodes need the same file. The first key seals, and every key opens. Without it the node can
  # neither seal nor open secrets.
  # A path, PARLEY_CONFIG_KEY_FILE
  #key-file:

#spring:
  # Whether /spring answers from this node's own replica while the node cannot reach a majority, so that
  # services can start during an outage. Such a response may lack the latest changes.
  # True or false, PARLEY_SPRING_STALE_READS
  #stale-reads: false

#audit:
  # Which requests are written to <data>/audit/audit.log: changes of rights, configuration, processes, hooks and
  # members; all writes; or all. Refused ones always are. Without it: changes, and nothing while the cluster has
  # no rights.
  # Changes, writes or all, PARLEY_AUDIT_LEVEL
  #level:

  # What happens to requests that cannot be written there: drop serves them and counts them in
  # parley_audit_dropped_total, refuse answers 503 and does nothing.
  # Drop or refuse, PARLEY_AUDIT_WHEN_FULL
  #when-full: drop

#cors:
  # Origins of web pages that may call this node from a browser; * allows all. Pages of the cluster's own nodes
  # are always allowed.
  # A list, PARLEY_CORS_ORIGINS
  #origins:

#hooks:
  # Hosts to which hooks may send events: host for each of its ports, or host:port. Without it: none, or
  # localhost and 127.0.0.1 when http.address can only be reached from this machine.
  # A list, PARLEY_HOOKS_HOSTS
  #hosts:

  # Loopback and private networks, such as 10.0.0.0/8, in which hooks and processes may call services once
  # rights are enforced. Until then they may call in all of them, but never a node of the cluster or a
  # link-local address.
  # A list, PARLEY_HOOKS_NETWORKS
  #networks:

  # A file whose first line is the key with which the bodies of hooks and callbacks are signed. Without it they
  # are not signed.
  # A path, PARLEY_HOOKS_SECRET_FILE
  #secret-file:

#prometheus:
  # The Prometheus server that evaluates the health queries of roll-outs, such as http://prometheus:9090. Set it
  # on every node.
  # Text, PARLEY_PROMETHEUS_URL
  #url:

  # The user for basic authentication with Prometheus.
  # Text, PARLEY_PROMETHEUS_USER
  #user:

  # A file whose first line is the password of prometheus.user, or a bearer token if no user is set.
  # A path, PARLEY_PROMETHEUS_SECRET_FILE
  #secret-file:

  # The certificate authorities to trust for Prometheus. Without it: those that Java trusts.
  # A path, PARLEY_PROMETHEUS_CA_FILE
  #ca-file:

#etcd:
  # A second port on which the node listens, for clients of etcd that insist on one, such as 2379. They can also
  # use http.port.
  # A port, PARLEY_ETCD_PORT
  #port:

  # The etcd release that the node reports to etcd's clients. Change it if a tool insists on another one.
  # Text, PARLEY_ETCD_VERSION
  #version: 3.5.30

  # How often an idle etcd watch that asked for progress notifications gets one; 100ms to 1h.
  # A duration, PARLEY_ETCD_PROGRESS_INTERVAL
  #progress-interval: 10m

#zookeeper:
  # An external ZooKeeper ensemble: host:port,host:port/path. Without it the node runs a ZooKeeper server of its
  # own, see zookeeper.embedded. Only one of the two can be set.
  # Text, PARLEY_ZOOKEEPER_CONNECT
  #connect:

  # A node that is silent for this long counts as gone; 2s to 60s.
  # A duration, PARLEY_ZOOKEEPER_SESSION_TIMEOUT
  #session-timeout: 6s

  #sasl:
    # The user or Kerberos principal that logs in to an external ZooKeeper. Needs password-file or keytab.
    # Text, PARLEY_ZOOKEEPER_SASL_USER
    #user:

    # A file whose first line is that user's password.
    # A path, PARLEY_ZOOKEEPER_SASL_PASSWORD_FILE
    #password-file:

    # The Kerberos keytab of that principal.
    # A path, PARLEY_ZOOKEEPER_SASL_KEYTAB
    #keytab:

    # With Kerberos, the servers' principals are <service>/<host>.
    # A name, PARLEY_ZOOKEEPER_SASL_SERVICE
    #service: zookeeper

  #embedded:
    # The number of this node in the list of peers. Without peers: 1.
    # A number, PARLEY_ZOOKEEPER_EMBEDDED_SERVER_ID
    #server-id:

    # All 3 or 5 members of the embedded ensemble, this node included, the same list on each of them. An item is
    # <server-id>=<host>:<quorum-port>:<election-port>:<client-port>/<http-port>. Without it the ensemble is
    # this one server. The list only founds a cluster: a node with data keeps its stored servers, and takes only
    # their new addresses from this list.
    # A list, PARLEY_ZOOKEEPER_EMBEDDED_PEERS
    #peers:

    # The address on which the embedded server listens. Without it: http.address.
    # An address, PARLEY_ZOOKEEPER_EMBEDDED_ADDRESS
    #address:

    # How long this voter waits for a silent leader before it starts an election; 500ms to 10s. Keep it below a
    # quarter of zookeeper.session-timeout, so that processes keep running during an election.
    # A duration, PARLEY_ZOOKEEPER_EMBEDDED_ELECTION_TIMEOUT
    #election-timeout: 700ms

    # The port on which the embedded server serves clients when there are no peers. Without it: http.port +
    # 10000.
    # A port, PARLEY_ZOOKEEPER_EMBEDDED_CLIENT_PORT
    #client-port:

#log:
  # When this much of the replicated log is not trimmed, writes are refused with 503. From half of it on, the
  # log no longer waits for nodes that are behind; they copy the tables of another node.
  # Bytes, PARLEY_LOG_BYTES_MAX
  #bytes-max: 64MiB

#storage:
  # Changes are written to a table file when they take this much memory.
  # Bytes, PARLEY_STORAGE_MEMTABLE_BYTES
  #memtable-bytes: 16MiB

  # Changes are written to a table file at least this often.
  # A duration, PARLEY_STORAGE_FLUSH_INTERVAL
  #flush-interval: 5s

  # While less than this is free on the disk, writes that need space are refused with 507.
  # Bytes, PARLEY_STORAGE_RESERVE
  #reserve: 256MiB

#compaction:
  # Old versions of keys are deleted after this time; 0s keeps them. Set the same on all nodes, because the
  # leader decides.
  # A duration, PARLEY_COMPACTION_AGE
  #age: 168h

  # History reaches back at most this many revisions. Without it: no limit.
  # A number, PARLEY_COMPACTION_REVISIONS
  #revisions:

#backup:
  # The directory in which you keep backups. Parley writes nothing there. A node whose ZooKeeper data is
  # damaged, and that has no other copy, names the newest file in it.
  # A path, PARLEY_BACKUP_DIRECTORY
  #directory:

#limits:
  # The largest key that can be written; 1B to 1KiB.
  # Bytes, PARLEY_LIMITS_KEY_BYTES
  #key-bytes: 1KiB

  # The largest value that can be written; 1B to 1000000B.
  # Bytes, PARLEY_LIMITS_VALUE_BYTES
  #value-bytes: 1000000B

  # The most operations in each branch of a transaction; 1 to 128.
  # A number, PARLEY_LIMITS_OPERATIONS
  #operations: 128

  # The largest body of a request, and the largest line of a bulk load; 1KiB to 8MiB.
  # Bytes, PARLEY_LIMITS_REQUEST_BYTES
  #request-bytes: 8MiB

#requests:
  # The most writes that can wait for the log. Further ones are refused with 503.
  # A number, PARLEY_REQUESTS_QUEUE_MAX
  #queue-max: 16384

#processes:
  # Programs that processes of kind command can run: a name, and a list of the program and its arguments, such
  # as resize: [/usr/bin/resize, --width, '{width}']. {width} is filled in by the specification. In the
  # environment variable each line is one name=["program","argument"].
  # Commands, PARLEY_PROCESSES_COMMANDS
  #commands:

  # The user of the operating system as whom these programs run: user or user:group, each a name or a number.
  # The node must be allowed to change users, as root is. Without it: the node's own user.
  # A user, PARLEY_PROCESSES_USER
  #user:

  # The guards of programs kill them when this node was paused for so long; 100ms to less than half of
  # zookeeper.session-timeout. Without it: a third of that.
  # A duration, PARLEY_PROCESSES_GUARD_TIMEOUT
  #guard-timeout:

  # Hosts that processes of kind callback and cron may call from this node: host for each of its ports, or
  # host:port. Without it: none.
  # A list, PARLEY_PROCESSES_CALLBACK_HOSTS
  #callback-hosts:

  # A new file for the output of a process begins at this size; 1KiB to 1GiB.
  # Bytes, PARLEY_PROCESSES_OUTPUT_FILE_BYTES_MAX
  #output-file-bytes-max: 1MiB

  # The number of output files that are kept for each process; 1 to 1000.
  # A number, PARLEY_PROCESSES_OUTPUT_FILES
  #output-files: 4

#logging:
  # The log file; - writes to standard error. Without it: <data>/parley.log.
  # A path, PARLEY_LOGGING_FILE
  #file:

  # text writes lines of key=value, json one object in each line.
  # Text or json, PARLEY_LOGGING_FORMAT
  #format: text

  # A new log file begins at this size; three old ones are kept.
  # Bytes, PARLEY_LOGGING_FILE_BYTES_MAX
  #file-bytes-max: 16MiB
