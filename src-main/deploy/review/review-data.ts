/* The result of a review as plain data. It goes to the page as it is. */

/** The deployment won't start or form, or clients won't reach it. */
export type ProblemCode =
  | 'no-nodes'
  | 'unreadable'
  | 'odd-blank'
  | 'file-encoding'
  | 'refused-setting'
  | 'missing-mount'
  | 'missing-copy'
  | 'no-such-file'
  | 'image-variable'
  | 'crlf-script'
  | 'container-ends'
  | 'blocks-script'
  | 'cluster-off'
  | 'same-port'
  | 'same-address'
  | 'same-nodes-file'
  | 'bus-port-too-high'
  | 'bus-not-published'
  | 'port-not-published'
  | 'published-port-unused'
  | 'announced-port'
  | 'announces-loopback'
  | 'no-address'
  | 'announces-nobody'
  | 'binds-loopback'
  | 'binds-foreign'
  | 'protected-mode'
  | 'no-common-network'
  | 'outside-subnet'
  | 'no-masterauth'
  | 'wrong-password'
  | 'unknown-member'
  | 'too-few-primaries'
  | 'names-in-create'
  | 'not-confirmed'
  | 'member-twice'
  | 'meet-unreachable'
  | 'unknown-primary'
  | 'sentinel-hostname'
  | 'sentinel-file'
  | 'quorum-too-high'
  | 'tls-incomplete'
  | 'refused-compose'
  | 'refused-manifest'
  | 'service-without-pods'
  | 'slots-uncovered'
  | 'slots-failed'
  | 'read-only-data'
  | 'same-sentinel-id'
  | 'too-few-replicas'
  | 'http-probe'
  | 'missing-program'
  | 'fails-second-start'
  | 'create-ends-container'
  | 'no-interpreter'
  | 'foreign-snapshot'
  | 'replica-cycle'
  | 'no-masteruser'
  | 'rewrite-repeats'
  | 'tls-to-plain'
  | 'plain-to-tls'

export type WarningCode =
  | 'inside-address'
  | 'sentinel-inside-address'
  | 'docker-desktop-name'
  | 'open-to-all'
  | 'few-primaries'
  | 'not-created'
  | 'standalone'
  | 'spare-port'
  | 'probe-port'
  | 'ignored-variable'
  | 'taken-from'
  | 'taken-dockerfile'
  | 'made-by-script'
  | 'few-sentinels'
  | 'no-replica'
  | 'monitors-nothing'
  | 'shared-sentinel-file'
  | 'no-masterauth-after-failover'
  | 'same-data-file'
  | 'failing-command'
  | 'state-not-kept'
  | 'node-failing'
  | 'open-slot'
  | 'older-replica'
  | 'keys-not-kept'
  | 'removes-data'
  | 'old-state'
  | 'no-persistence'
  | 'tiny-value'
  | 'over-memory-limit'
  | 'no-maxmemory'
  | 'create-repeats'
  | 'repeated-key'
  | 'old-compose'
  | 'same-volume-folder'
  | 'no-masterauth-yet'
  | 'ignored-password'
  | 'open-user'
  | 'mixed-servers'
  | 'named-after-container'
  | 'roles-not-kept'
  | 'addresses-not-kept'
  | 'replica-memory'
  | 'taken-variables'
  | 'probe-asks-nobody'
  | 'sentinel-hostname-if-new'
  | 'protected-mode-if-new'
  | 'only-in-swarm'
  | 'pod-address'
  | 'same-host-path'
  | 'watched-addresses-not-kept'
  | 'default-cannot-load'

/** A part that the review did not understand, and so says nothing about. */
export type UnjudgedCode =
  | 'missing-file'
  | 'unset-variable'
  | 'unknown-value'
  | 'unknown-setting'
  | 'unknown-image'
  | 'unknown-command'
  | 'unread-script'
  | 'bash-syntax'
  | 'no-server-found'
  | 'elsewhere'
  | 'which-machine'
  | 'unused-file'
  | 'other-deployment'
  | 'template'
  | 'operator'
  | 'unread-part'
  | 'run-time-step'
  | 'edited-export'
  | 'script-fails'
  | 'second-start-differs'
  | 'mount-refuses'

export type ReviewCode = ProblemCode | WarningCode | UnjudgedCode

export interface ReviewFinding {
  readonly code: ReviewCode
  readonly level: 'problem' | 'warning' | 'unjudged'
  /** The services or files that it is about. */
  readonly names: readonly string[]
  /** The port, address, path or reason that it is about. */
  readonly detail: string
  /** What is wrong and what to do, in English. */
  readonly text: string
}

export interface ReviewedNode {
  /** Of its service, pod or file. */
  readonly name: string
  /** A node of a cluster that gets its role only when the cluster is created is `cluster`. */
  readonly role: 'cluster' | 'primary' | 'replica' | 'sentinel' | 'standalone' | 'unknown'
  /** 0 if it is not known. */
  readonly port: number
  /** 0 without cluster mode. */
  readonly busPort: number
  /** The address that it gives to clients and other nodes; its host is `?` where only the running node will know it. */
  readonly announced: string
  /** Ports of the host that lead to it, 0 for one that Docker chooses; undefined unless it runs in a network of Docker. */
  readonly published: readonly number[] | undefined
  readonly networks: readonly string[]
  /** The slots that a nodes.conf gives it, like `0-5460`. */
  readonly slots?: string | undefined
}

/** What some files would form, and what is wrong with them. Nothing is wrong only if there is no finding of any level. */
export interface Review {
  readonly kind: 'compose' | 'redis-conf' | 'kubernetes' | 'dockerfile' | 'nodes-conf'
  readonly nodes: readonly ReviewedNode[]
  /** undefined if nothing in the files makes a cluster or a replica. `sentinels` is left out where there are none. */
  readonly shape: { readonly primaries: number; readonly replicas: number; readonly sentinels?: number } | undefined
  readonly findings: readonly ReviewFinding[]
  /** How to follow the findings' advice where servers already hold keys, in English. */
  readonly caution?: string
  /** Services and containers that are no Redis or Valkey, and were not reviewed. */
  readonly others: readonly string[]
}
