import { defineMessages } from '../../shared/message.ts'

export const logRuleMessages = defineMessages('logRule', {
  failures: (nodes: string) => `${nodes} logged failures that no rule explains.`,
  unknownImpact: 'The log does not tell what clients notice.',
  failuresCause: 'Unknown. No later line shows that these failures are over.',
  moreLines: (count: number) => `Further messages that are left out: ${count}.`,
  readLines:
    'Read these lines and those before them in the log. They are shortened here, because they can hold keys or passwords.',
  askServers: 'Run the doctor on the running servers for the present state.',
  endsDown: (nodes: string) => `Where the log of ${nodes} ends, the cluster or a primary is down.`,
  writesMayFail: 'Writes may fail while that lasts.',
  endsDownCause:
    'A primary cannot be reached, or slots have no primary. The log may also end just before the recovery.',
  peersDown: (sentinels: string, peers: string) => `Where the log of ${sentinels} ends, it counts ${peers} as down.`,
  peersDownCause:
    'They have stopped, or the sentinel cannot reach them: a firewall or protected mode blocks the port, or NAT has changed the address by which it knows them.',
  reachPeers:
    'Send PING to these addresses from the sentinel’s host. Then run the doctor on the running sentinels and servers, which tells what can be repaired safely.',
  failoverImpact: 'If the primary was down, writes failed meanwhile. The next failover may fail in the same way.',
  electionCause:
    'No election was won: too few voters answered, the replica’s data was too old, or the primary came back first.',
  manualTimeoutCause:
    'The replica did not catch up and win the vote in time, which is 5 s by default. A replica whose primary has no slots never starts the election.',
  checkManualFailover:
    'Before you try again, check that the primary has slots, that the replica is linked and does not lag, and that most primaries list it as a replica. FORCE and TAKEOVER can lose writes.',
  checkCandidates:
    'Check in SENTINEL REPLICAS that the group has a replica that is reachable, linked, and of a priority above 0. Check in SENTINEL MASTERS that no replica is monitored as a primary.',
  cannotStart: (node: string) => `${node} cannot start.`,
  exits: 'The process exits, and serves no clients.',
  badConfig: 'It refuses its configuration, or cannot read a file that belongs to it.',
  correctConfig:
    'Correct the line or file that the log names. A setting can be unknown because the file was written for another version.',
  removeDuplicate:
    'Copy sentinel.conf elsewhere, and delete the repeated line that the log names. Keep myid and the epochs. Two names of one address count as a repeat.',
  portTaken: 'Its port is in use or not permitted, or bind names an address that the machine does not have.',
  fileTaken: 'Another process uses its nodes.conf.',
  findOtherProcess:
    'See with ss -ltnp whether this server runs already, and if so leave it running. Otherwise check bind, and give each server its own port and dir. Do not delete nodes.conf. A server that gets another dir needs its own files there, or it starts empty.',
  notSaved: (nodes: string) => `${nodes} cannot save the configuration.`,
  notSavedImpact: 'Nothing yet. After a restart the old file holds, which may name a former primary.',
  mountedFile: 'The file is mounted by itself into a container, so a new one cannot be renamed over it.',
  unwritableCause: 'The file or its directory is missing or not writable, or the disk is full.',
  beforeRestart:
    'If the repair needs a restart, first write the current primary into the file, and let a replica take over from a primary. Restart one process at a time.',
  makeWritable:
    'Let the server’s user write to the file and its directory, and check the free space. In a container, mount a writable directory that holds the file. A ConfigMap is read-only, so copy the file out of it.',
  deletedKeys: (nodes: string) => `${nodes} deleted keys in slots that another node serves.`,
  keysMayBeMissing: 'Keys may be missing, although all slots are served.',
  deletedKeysCause:
    'It started or took over with another shard’s data, as after a swap of addresses, or with files from before a reshard.',
  restoreMissing:
    'Check whether your application misses keys. If so, start no stopped node of this shard before you have copied its files: they may be the last copy. trib restore adds the missing keys from an RDB file or a backup.',
  saveAgain: 'Then put a server’s present role and settings into its file, or send SENTINEL FLUSHCONFIG to a sentinel.',
  handshakesFail: (nodes: string) => `TLS handshakes have failed at ${nodes}.`,
  handshakeImpact: 'Those clients, replicas or cluster nodes cannot connect.',
  findPeer:
    'Find out who connects; newer servers log the address. If it is a replica or a cluster node, first copy a snapshot of each replica that has no link elsewhere: a sync replaces its data.',
  certificateCause: 'A certificate is missing, has expired, or is not trusted by the other side.',
  checkCertificates:
    'Check each side’s certificate against the other’s CA with openssl verify. Cluster nodes verify each other even with tls-auth-clients no, so their certificates must also allow client use, unless tls-client-cert-file is set.',
  plainCause: 'A peer connects to the TLS port without TLS.',
  useTls:
    'Turn TLS on at the peer: in the client or health check, with tls-replication at replicas and sentinels, and with tls-cluster at cluster nodes.',
  cipherCause: 'Probably the two sides share no TLS version or cipher.',
  compareCiphers: 'Compare tls-protocols, tls-ciphers and tls-ciphersuites with what the peer supports.',
  notBus: (nodes: string) => `${nodes} received other traffic on the cluster bus port.`,
  notBusCause: 'A client, monitor or scanner connects to the bus port, or only some nodes have tls-cluster on.',
  http: (nodes: string) => `${nodes} received HTTP requests on the client port.`,
  httpCause: 'A health check or metrics scraper has the wrong port, or strangers can reach the server.',
  closesConnections: 'The server closes these connections. Other clients notice nothing.',
  findSender:
    'Find the sender in the log or with tcpdump, and correct its port or protocol. Let only cluster nodes reach the bus port, and only your own machines the client port.',
  notSyncedSince: (node: string) => `Replication failed at ${node}, and its log shows no successful sync since.`,
  primaryIsReplica: 'Its primary is itself a replica without a link. The two may be replicas of each other.',
  confirmPrimary:
    'Check that the primary in the log is yours. If not, a stranger may have sent REPLICAOF: close the port to outsiders, and do not repair the link.',
  nobodyListens:
    'Nothing listens at the primary’s address: it is stopped, has moved, or is bound to another interface.',
  noAnswer:
    'The primary’s address does not answer: its host is down or stalled, a firewall drops the packets, or a Kubernetes Service has no endpoint. One attempt can hang for all of repl-timeout.',
  primarySilent:
    'The primary sent nothing for all of repl-timeout. It was stalled or cut off, or had dropped this replica.',
  closedByPrimary:
    'The other side closes the connection. Probably only one side uses TLS, or a proxy or another program answers at that address.',
  protectedMode: 'The primary has no password and is in protected mode, so it refuses other machines.',
})
