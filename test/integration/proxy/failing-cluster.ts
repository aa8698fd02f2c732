import {
  type ServerKind,
  startNode,
  startNodes,
  stopNodes,
  type TestNode,
  untilClusterOk,
} from '../../tools/support/redis-nodes.ts'
import { until } from '../../tools/support/until.ts'
import { CLUSTER_ARGUMENTS, TribCluster } from '../trib/trib-cluster.ts'
import { ownerPortIn } from './proxy-lab.ts'

export const FAULTS = ['kill', 'freeze', 'hand-over'] as const
export type Fault = (typeof FAULTS)[number]

const WRITER = ['--user', 'writer', 'on', '>secret', '~*', '&*', '+@all']
const ARGUMENTS = [
  '--cluster-node-timeout',
  '1500',
  '--cluster-replica-validity-factor',
  '0',
  '--masteruser',
  'writer',
  '--masterauth',
  'secret',
  ...WRITER,
]

/** Three primaries with a replica each, and a standalone server beside them that gets the same users. */
export class FailingCluster {
  readonly alone: TestNode
  private readonly cluster: TribCluster
  private readonly nodes: TestNode[]
  private down: { readonly node: TestNode; readonly fault: Fault } | undefined

  private constructor(cluster: TribCluster, alone: TestNode) {
    this.cluster = cluster
    this.nodes = [...cluster.nodes]
    this.alone = alone
  }

  static async start(kind: ServerKind): Promise<FailingCluster> {
    const [cluster, [alone]] = await Promise.all([
      TribCluster.start(kind, { primaries: 3, replicas: 1, extra: ARGUMENTS }),
      startNodes(kind, 1, ['--save', '', ...WRITER]),
    ])
    return new FailingCluster(cluster, alone!)
  }

  get running(): TestNode[] {
    return this.nodes.filter((node) => node !== this.down?.node)
  }

  async everywhere(line: string): Promise<void> {
    await Promise.all([this.alone, ...this.running].map((node) => node.call(...line.split(' '))))
  }

  async ownerOf(key: string): Promise<TestNode> {
    const port = await until('the slot has an owner', async () =>
      ownerPortIn(await this.running[0]!.text('cluster', 'nodes'), key),
    )
    return this.nodes.find((node) => node.port === port)!
  }

  /** @returns once the fault has begun */
  async fail(node: TestNode, fault: Fault): Promise<void> {
    const replicaPort = Number(/port=(\d+),state=online/.exec(await node.text('info', 'replication'))![1])
    if (fault === 'hand-over')
      return void (await this.nodes.find(({ port }) => port === replicaPort)!.call('cluster', 'failover'))
    this.down = { node, fault }
    if (fault === 'kill') await node.crash()
    else node.process.child.kill('SIGSTOP')
  }

  /** Brings the node back, as a replica that is in sync. */
  async heal(): Promise<void> {
    const { node, fault } = this.down ?? {}
    if (fault === 'freeze') node!.process.child.kill('SIGCONT')
    if (fault === 'kill')
      this.nodes[this.nodes.indexOf(node!)] = await startNode(
        node!.kind,
        node!.port,
        [...CLUSTER_ARGUMENTS, ...ARGUMENTS],
        node!.folder,
      )
    this.down = undefined
    await until(
      'each primary has its replica again',
      async () => {
        const infos = (await Promise.all(this.nodes.map((each) => each.text('info', 'replication')))).join('')
        const tables = (await Promise.all(this.nodes.map((each) => each.text('cluster', 'nodes')))).join('')
        return (
          infos.match(/state=online/g)?.length === 3 &&
          infos.match(/master_link_status:up/g)?.length === 3 &&
          tables.match(/slave /g)?.length === 18 &&
          !tables.includes('fail')
        )
      },
      60_000,
    )
    await untilClusterOk(this.nodes)
  }

  async stop(): Promise<void> {
    this.down?.node.process.child.kill('SIGCONT')
    await stopNodes([this.alone, ...this.nodes])
    await this.cluster.stop()
  }
}
