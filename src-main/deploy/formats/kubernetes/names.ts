import type { Deployment } from '../../deployment.ts'

/** Of the services and the first shard. */
export const PORTS = { client: 6379, bus: 16379, metrics: 9121 } as const
export const CONF_FOLDER = '/etc/cluster'
export const SHARDS_FOLDER = '/etc/cluster-shards'
export const TLS_FOLDER = '/etc/cluster-tls'
export const INSTANCE_LABEL = 'app.kubernetes.io/instance'

export interface Names {
  /** The headless service, which gives each pod its name. */
  readonly nodesService: string
  readonly clientService: string
  /** Of the namespaces that may read the metrics. */
  readonly metricsLabel: string
  readonly passwordSecret: string
  readonly tlsSecret: string
  readonly statefulSet: (shard: number) => string
  /** Selectors cannot be changed, so nothing in here depends on the server or its version. */
  readonly labels: Readonly<Record<string, string>>
}

export function namesOf({ layout: { name } }: Deployment): Names {
  return {
    nodesService: `${name}-nodes`,
    clientService: `${name}-client`,
    metricsLabel: `${name}-metrics`,
    passwordSecret: name,
    tlsSecret: `${name}-tls`,
    statefulSet: (shard) => `${name}-shard-${shard}`,
    labels: { [INSTANCE_LABEL]: name, 'app.kubernetes.io/component': 'cluster-node' },
  }
}

/** A replica copies whatever answers at its primary's address, and any pod may get that address next. So each shard has its own ports. */
export function portsOf(shard: number): { readonly client: number; readonly bus: number } {
  return { client: PORTS.client + shard, bus: PORTS.bus + shard }
}
