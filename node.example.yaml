# Configuration of a Parley node: parley node --config node.yaml
# This file lists every setting with its default. A flag (--http.port 7071) overrides an environment
# variable (PARLEY_HTTP_PORT=7071), which overrides this file. Unknown keys are refused.

#node:
  # The node's name, shown in responses and in the member list. It must be unique in the cluster. Default: a
  # name that is generated at the first start and stored in <data>/identity.
  # A name, PARLEY_NODE_ID
  #id:

  # Labels such as zone=a, shown in the member list. Processes can select nodes by label.
  # A list, PARLEY_NODE_LABELS
  #labels:

#cluster:
  # The cluster's name. A node refuses to start with another cluster's data directory. Default: the name stored
  # in the data directory, or parley for a new cluster.
  # A name, PARLEY_CLUSTER_ID
  #id:

  # The shared secret that the nodes of a cluster use to authenticate each other, at least 16 characters long.
  # Prefer the environment variable or cluster.secret-file. Default: a secret that is generated and stored in
  # <data>/identity/secret.
  # Text, PARLEY_CLUSTER_SECRET
  #secret:

  # A file whose first line is the cluster secret. Secrets on further lines are also accepted, so that you can
  # rotate the secret in a running cluster.
  # A path, PARLEY_CLUSTER_SECRET_FILE
  #secret-file:

  # Whether this node may create the cluster if the external ZooKeeper has no log for it yet. Set this to false
  # on nodes that you add later.
  # True or false, PARLEY_CLUSTER_MAY_BEGIN
  #may-begin: true

  # The target number of voters in the embedded ZooKeeper, 3 or 5. The cluster promotes nodes until it has this
  # many voters, and replaces voters that stay down. By default, voters are only changed manually.
  # A number, PARLEY_CLUSTER_VOTERS
  #voters:

  # How long a voter may be down before a running node replaces it, from 1s to 168h. Applies only if
  # cluster.voters is set.
  # A duration, PARLEY_CLUSTER_REPLACE_AFTER
  #replace-after: 10m

  # Holds the cluster at this format level, so that you can revert an upgrade. Set it to the level of the former
  # version, and remove it to make the upgrade final. It cannot lower a level that is in use. By default, the
  # level rises when the last node is upgraded.
  # A number, PARLEY_CLUSTER_FORMAT_LEVEL_MAX
  #format-level-max:

#data:
  # The directory for all of the node's data. Only one process can use it at a time.
  # A path, PARLEY_DATA_DIRECTORY
  #directory: ./data/node

#http:
  # The address on which the node listens. Clients on other machines need TLS and enforced access control,
  # unless http.allow-plaintext is true.
  # An address, PARLEY_HTTP_ADDRESS
  #address: 127.0.0.1

  # The port on which the node listens.
  # A port, PARLEY_HTTP_PORT
  #port: 7070

  # The URL that other nodes use to reach this node. Default: http://<http.address>:<http.port>, or https:// if
  # tls.mode is prefer or require.
  # A URL, PARLEY_HTTP_ADVERTISE_URL
  #advertise-url:

  # Additional host names that clients use for this node, such as the name of a proxy. IP addresses, localhost,
  # the members' host names and the names in /etc/hosts are always accepted. To prevent DNS rebinding, a node
  # refuses other names with 421 if it listens on 127.0.0.1, enforces access control or has this setting.
  # Otherwise it only logs them.
  # A list, PARLEY_HTTP_HOSTS
  #hosts:

  # Serves clients on other machines even without TLS or enforced access control, for example on a private
  # network. Without enforcement, anyone who can reach the node can then read and write everything. If false,
  # such clients get 503 not-secured.
  # True or false, PARLEY_HTTP_ALLOW_PLAINTEXT
  #allow-plaintext: false

  # How long the node keeps serving after SIGTERM, from 0s to 6s. During this time it reports that it is not
  # ready, so that proxies and load balancers can stop sending it requests.
  # A duration, PARLEY_HTTP_STOP_DELAY
  #stop-delay: 0s

#tls:
  # The directory that contains node.pem, nodes-ca.pem and clients-ca.pem, as written by parley cert create.
  # Changed certificates are reloaded within 10 seconds. TLS is disabled unless this setting or tls.cert-file is
  # set.
  # A path, PARLEY_TLS_DIRECTORY
  #directory:

  # The node's certificate and its intermediate CAs. Overrides node.pem. The certificate needs the extended key
  # usages serverAuth and clientAuth.
  # A path, PARLEY_TLS_CERT_FILE
  #cert-file:

  # The node's private key, if it is not in the same file as the certificate.
  # A path, PARLEY_TLS_KEY_FILE
  #key-file:

  # A file whose first line is the password for encrypted keys and PKCS #12 files.
  # A path, PARLEY_TLS_KEY_PASSWORD_FILE
  #key-password-file:

  # The CAs that sign node certificates. Overrides nodes-ca.pem.
  # A path, PARLEY_TLS_CA_FILE
  #ca-file:

  # The CAs that sign client certificates. Default: clients-ca.pem in tls.directory, or tls.ca-file if no
  # directory is set.
  # A path, PARLEY_TLS_CLIENT_CA_FILE
  #client-ca-file:

  # A certificate that the node presents to clients only, for example from a public CA.
  # A path, PARLEY_TLS_PUBLIC_CERT_FILE
  #public-cert-file:

  # The private key of tls.public-cert-file, if it is not in the same file.
  # A path, PARLEY_TLS_PUBLIC_KEY_FILE
  #public-key-file:

  # How strictly the node uses TLS. With accept, every port allows both TLS and unencrypted connections. With
  # prefer, the node also connects to other nodes over TLS. With require, only TLS is allowed. To enable TLS in
  # a running cluster, do a rolling restart for each mode in this order.
  # Accept, prefer or require, PARLEY_TLS_MODE
  #mode: accept

  # Whether clients must present a certificate signed by a CA in clients-ca.pem or nodes-ca.pem. /livez, /readyz
  # and /health are exempt. The value required is only allowed if tls.mode is require.
  # Optional or required, PARLEY_TLS_CLIENT_CERTIFICATES
  #client-certificates: optional

  # Whether a request without a token is authenticated as the user named in the common name (CN) of its client
  # certificate. The user must exist, and the certificate must be signed by a client CA.
  # True or false, PARLEY_TLS_COMMON_NAME_AS_USER
  #common-name-as-user: false

#access:
  # The endpoints, besides the health probes, that need no token while access control is enforced. The only
  # valid value is metrics. It opens /metrics, which reveals no keys, and keeps it available while the node is
  # starting or cut off from the cluster.
  # A list, PARLEY_ACCESS_OPEN
  #open:

  # An access file with a token that you have generated. A new cluster begins with access control enforced, and
  # with the user admin, who has this token. The setting has no effect on a cluster that has ever had a user or
  # a role.
  # A path, PARLEY_ACCESS_INITIAL_ADMIN_FILE
  #initial-admin-file:

#config:
  # A file with the encryption keys for configuration secrets, one per line, as generated by openssl rand
  # -base64 32. All nodes need the same file. The first key seals new secrets, and all keys are used to decrypt.
  # Without this file, the node cannot seal or decrypt secrets.
  # A path, PARLEY_CONFIG_KEY_FILE
  #key-file:

#spring:
  # Whether /spring responds from this node's own replica while the node cannot reach a majority, so that
  # services can start during an outage. Such a response may lack the latest changes.
  # True or false, PARLEY_SPRING_STALE_READS
  #stale-reads: false

#audit:
  # Which requests are recorded in <data>/audit/audit.log. The level changes covers changes to permissions,
  # configuration, processes, hooks and members; writes covers all writes; all covers every request. Requests
  # that lack credentials or a permission are recorded at every level. Default: changes, or nothing while access
  # control is off.
  # Changes, writes or all, PARLEY_AUDIT_LEVEL
  #level:

  # What happens to a request that cannot be recorded in the audit log. With drop, the node serves the request
  # and counts it in parley_audit_dropped_total. With refuse, the node refuses the request with 503.
  # Drop or refuse, PARLEY_AUDIT_WHEN_FULL
  #when-full: drop

#cors:
  # The origins of web pages that may call this node from a browser, or * for any origin. Pages served by the
  # cluster's own nodes are always allowed.
  # A list, PARLEY_CORS_ORIGINS
  #origins:

#hooks:
  # The hosts that hooks may send events to, as host (any port) or host:port. Default: localhost and 127.0.0.1
  # if http.address is a loopback address, otherwise none.
  # A list, PARLEY_HOOKS_HOSTS
  #hosts:

  # The loopback and private networks, such as 10.0.0.0/8, that hooks and processes may call once access control
  # is enforced. Until then, all such networks are allowed. The cluster's own nodes and link-local addresses are
  # never allowed.
  # A list, PARLEY_HOOKS_NETWORKS
  #networks:

  # A file whose first line is the key for signing the request bodies of hooks and callbacks. By default,
  # requests are not signed.
  # A path, PARLEY_HOOKS_SECRET_FILE
  #secret-file:

#outgoing:
  # The HTTP proxy for calls to hooks, processes, issuers and Prometheus, as http://[user:password@]host:port.
  # Do not pass a password as a flag. Calls between nodes never use the proxy. The node ignores HTTPS_PROXY.
  # A URL, PARLEY_OUTGOING_PROXY
  #proxy:

  # The destinations that are called without the proxy, as in NO_PROXY: domains, which include their subdomains,
  # addresses and networks, each with an optional :port.
  # A list, PARLEY_OUTGOING_NO_PROXY
  #no-proxy:

  # The CAs to trust in addition to the JVM's when calling hooks, processes, issuers and Prometheus.
  # A path, PARLEY_OUTGOING_CA_FILE
  #ca-file:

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

  # Headers to send with each query, such as X-Scope-OrgID=shop for a tenant of Grafana Mimir.
  # A list, PARLEY_PROMETHEUS_HEADERS
  #headers:

  # The only CAs to trust for Prometheus. Default: the JVM's CAs and those in outgoing.ca-file.
  # A path, PARLEY_PROMETHEUS_CA_FILE
  #ca-file:

#etcd:
  # An additional port for etcd clients that expect a specific port, such as 2379. The etcd API is also
  # available on http.port.
  # A port, PARLEY_ETCD_PORT
  #port:

  # The etcd version that the node reports to etcd clients. Change it if a tool requires a different version.
  # Text, PARLEY_ETCD_VERSION
  #version: 3.7.5

  # The interval between progress notifications on idle etcd watches that request them, from 100ms to 1h.
  # A duration, PARLEY_ETCD_PROGRESS_INTERVAL
  #progress-interval: 10m

#zookeeper:
  # The connect string of an external ZooKeeper ensemble: host:port,host:port/path. Cannot be combined with the
  # zookeeper.embedded settings, except for the election timeout. By default, the node runs an embedded
  # ZooKeeper server.
  # Text, PARLEY_ZOOKEEPER_CONNECT
  #connect:

  # How long a node may be unresponsive before the cluster considers it down, from 2s to 60s.
  # A duration, PARLEY_ZOOKEEPER_SESSION_TIMEOUT
  #session-timeout: 6s

  #sasl:
    # The user or Kerberos principal for logging in to an external ZooKeeper. Requires
    # zookeeper.sasl.password-file or zookeeper.sasl.keytab.
    # Text, PARLEY_ZOOKEEPER_SASL_USER
    #user:

    # A file whose first line is the password of zookeeper.sasl.user.
    # A path, PARLEY_ZOOKEEPER_SASL_PASSWORD_FILE
    #password-file:

    # The Kerberos keytab for zookeeper.sasl.user.
    # A path, PARLEY_ZOOKEEPER_SASL_KEYTAB
    #keytab:

    # The Kerberos service name of the ZooKeeper servers, whose principals are <service>/<host>.
    # A name, PARLEY_ZOOKEEPER_SASL_SERVICE
    #service: zookeeper

  #embedded:
    # This node's server id in zookeeper.embedded.peers. Default: 1 if no peers are set.
    # A number, PARLEY_ZOOKEEPER_EMBEDDED_SERVER_ID
    #server-id:

    # The 3 or 5 servers of the embedded ensemble, including this node. Use the same list on each of them. Each
    # item has the form <server-id>=<host>:<quorum-port>:<election-port>:<client-port>/<http-port>. The list
    # only defines the servers of a new cluster: a node that has data keeps its stored servers, and only updates
    # their addresses from this list. Default: this node alone.
    # A list, PARLEY_ZOOKEEPER_EMBEDDED_PEERS
    #peers:

    # The address on which the embedded ZooKeeper server listens. Default: http.address.
    # An address, PARLEY_ZOOKEEPER_EMBEDDED_ADDRESS
    #address:

    # How long this voter waits for an unresponsive ZooKeeper leader before starting an election, from 500ms to
    # 10s. Keep it below a quarter of zookeeper.session-timeout, so that processes keep running during an
    # election.
    # A duration, PARLEY_ZOOKEEPER_EMBEDDED_ELECTION_TIMEOUT
    #election-timeout: 700ms

    # The client port of the embedded ZooKeeper server if no peers are set. Default: http.port + 10000.
    # A port, PARLEY_ZOOKEEPER_EMBEDDED_CLIENT_PORT
    #client-port:

#log:
  # The maximum size of the replicated log. If the log is four fifths full and cannot be trimmed, writes are
  # refused with 503. Above half of this size, the log is trimmed without waiting for lagging nodes, which then
  # copy the tables of another node.
  # Bytes, PARLEY_LOG_BYTES_MAX
  #bytes-max: 64MiB

#storage:
  # How much memory recent changes may use before they are flushed to a table file.
  # Bytes, PARLEY_STORAGE_MEMTABLE_BYTES
  #memtable-bytes: 16MiB

  # The maximum time before changes are flushed to a table file.
  # A duration, PARLEY_STORAGE_FLUSH_INTERVAL
  #flush-interval: 5s

  # The minimum free disk space. Below this amount, writes that need more space are refused with 507.
  # Bytes, PARLEY_STORAGE_RESERVE
  #reserve: 256MiB

  # How long a read, write or fsync may take before the disk counts as stalled, from 1s to 10m. A node with a
  # stalled disk steps aside if other nodes can take over, and returns when the disk responds.
  # A duration, PARLEY_STORAGE_STALL_TIMEOUT
  #stall-timeout: 2s

  # The pause between two background scrubs, from 1s to 8760h. A scrub reads all of the node's tables at up to 8
  # MiB a second, and verifies their checksums.
  # A duration, PARLEY_STORAGE_SCRUB_INTERVAL
  #scrub-interval: 24h

#compaction:
  # How long old versions of keys are kept; 0s means no age limit. Use the same value on all nodes, because the
  # current leader's value applies.
  # A duration, PARLEY_COMPACTION_AGE
  #age: 168h

  # The maximum number of revisions to keep in the history. Default: no limit.
  # A number, PARLEY_COMPACTION_REVISIONS
  #revisions:

#backup:
  # The directory where you keep backups. If the node's only copy of its ZooKeeper data is damaged, the error
  # message points to the newest file in this directory. The node never writes to it.
  # A path, PARLEY_BACKUP_DIRECTORY
  #directory:

#limits:
  # The maximum size of a key, from 1B to 1KiB.
  # Bytes, PARLEY_LIMITS_KEY_BYTES
  #key-bytes: 1KiB

  # The maximum size of a value, from 1B to 1000000B.
  # Bytes, PARLEY_LIMITS_VALUE_BYTES
  #value-bytes: 1000000B

  # The maximum number of operations in each branch of a transaction, from 1 to 128.
  # A number, PARLEY_LIMITS_OPERATIONS
  #operations: 128

  # The maximum size of a request body, or of one line in a bulk load, from 1KiB to 8MiB.
  # Bytes, PARLEY_LIMITS_REQUEST_BYTES
  #request-bytes: 8MiB

#requests:
  # The maximum number of writes waiting to be appended to the log. Further writes are refused with 503.
  # A number, PARLEY_REQUESTS_QUEUE_MAX
  #queue-max: 16384

#plugins:
  # The directory whose JARs the node loads as plug-ins when it starts. Default: plugins in the unpacked
  # archive, /usr/lib/parley/plugins in the Debian package, and /opt/parley/plugins in the image.
  # A path, PARLEY_PLUGINS_DIRECTORY
  #directory:

#processes:
  # The programs that processes of kind command may run. Each entry maps a name to a program and its arguments,
  # such as resize: [/usr/bin/resize, --width, '{width}']. The process specification fills in placeholders such
  # as {width}. In the environment variable, write one name=["program","argument"] per line.
  # Commands, PARLEY_PROCESSES_COMMANDS
  #commands:

  # The operating system user that runs the programs in processes.commands, as user or user:group (names or
  # numeric ids). The node needs the privilege to switch users, for example by running as root. Default: the
  # node's own user.
  # A user, PARLEY_PROCESSES_USER
  #user:

  # How long this node may be unresponsive before its programs are killed by their guard processes. Must be at
  # least 100ms and less than half of zookeeper.session-timeout. Default: a third of the session timeout.
  # A duration, PARLEY_PROCESSES_GUARD_TIMEOUT
  #guard-timeout:

  # How long processes may take to stop after the node receives SIGTERM, from 1s to 1h. Each process gets its
  # stop_timeout, up to this limit. Allow the node 5s more than this before it is killed.
  # A duration, PARLEY_PROCESSES_SHUTDOWN_TIMEOUT
  #shutdown-timeout: 10s

  # The hosts that callback and cron processes may call from this node, as host (any port) or host:port.
  # Default: none.
  # A list, PARLEY_PROCESSES_CALLBACK_HOSTS
  #callback-hosts:

  # The size at which a process's output file is rotated, from 1KiB to 1GiB.
  # Bytes, PARLEY_PROCESSES_OUTPUT_FILE_BYTES_MAX
  #output-file-bytes-max: 1MiB

  # The number of output files to keep for each process, from 1 to 1000.
  # A number, PARLEY_PROCESSES_OUTPUT_FILES
  #output-files: 4

#logging:
  # The log file, or - for standard error. Default: <data>/parley.log.
  # A path, PARLEY_LOGGING_FILE
  #file:

  # The lowest level that is logged: error, warn, info, debug or trace. Further items such as Learner=debug or
  # org.apache.zookeeper=debug apply to one logger or package. No level logs values, tokens or secrets. Default:
  # info.
  # A list, PARLEY_LOGGING_LEVEL
  #level:

  # The log format: text for lines of key=value pairs, or json for one JSON object per line.
  # Text or json, PARLEY_LOGGING_FORMAT
  #format: text

  # The size at which the log file is rotated. Three old files are kept.
  # Bytes, PARLEY_LOGGING_FILE_BYTES_MAX
  #file-bytes-max: 16MiB
