/** Errs on the side of hiding, because modules bring settings of their own. */
export const SECRET_SETTING = /pass|secret|token|credential|hash-seed|(?:api|access|private)[-_.]?key|auth(?!-clients)/i
/** Addresses, ports, files and places in the cluster. */
export const OWN_SETTING = new RegExp(
  `^(?:${[
    'port',
    'tls-port',
    'cluster-port',
    'rdma-port',
    'bind',
    'bind-source-addr',
    'rdma-bind',
    'unixsocket',
    'dir',
    'dbfilename',
    'appendfilename',
    'appenddirname',
    'logfile',
    'pidfile',
    'aclfile',
    'cluster-config-file',
    'tls-(?:client-)?(?:cert|key)-file',
    '(?:cluster|replica|slave)-announce-.*',
    'replicaof',
    'slaveof',
    'syslog-ident',
    'availability-zone',
    '.*[-_]cpulist',
  ].join('|')})$`,
)
