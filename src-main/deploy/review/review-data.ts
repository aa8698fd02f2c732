/* The result of a review as plain data. It goes to the page as it is. */

export type ReviewCode =
  | 'no-nodes' | 'unreadable' | 'odd-blank' | 'missing-file' | 'unset-variable' | 'cluster-off' | 'same-port' | 'same-address' | 'same-nodes-file' | 'bus-port-too-high'
  | 'bus-not-published' | 'port-not-published' | 'announced-port' | 'inside-address' | 'announces-loopback' | 'binds-loopback' | 'no-common-network'
  | 'no-masterauth' | 'open-to-all' | 'few-primaries' | 'unknown-member' | 'not-created'

export interface ReviewFinding {
  readonly code: ReviewCode
  /** `problem`: the cluster won't form, or clients won't reach it. */
  readonly level: 'problem' | 'warning'
  /** The services or files that it is about. */
  readonly names: readonly string[]
  /** The port, address, path or reason that it is about. */
  readonly detail: string
  /** What is wrong and what to do, in English. */
  readonly text: string
}

export interface ReviewedNode {
  /** Of its service or file. */
  readonly name: string
  readonly port: number
  readonly busPort: number
  /** The address that it gives to clients and other nodes; its host is `?` where only the running node will know it. */
  readonly announced: string
  /** Ports of the host that lead to it; undefined if it runs on the host itself. */
  readonly published: readonly number[] | undefined
  readonly networks: readonly string[]
}

/** What some files would form, and what is wrong with them. */
export interface Review {
  readonly kind: 'compose' | 'redis-conf'
  readonly nodes: readonly ReviewedNode[]
  /** undefined if nothing in the files creates the cluster. */
  readonly shape: { readonly primaries: number; readonly replicas: number } | undefined
  readonly findings: readonly ReviewFinding[]
}
