import { infoFields } from '../../client/replies/info.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import type { NodeIdentity, NodePlace, ReadyOptions } from './mode.ts'
import { untilSettled, type Look } from './settling.ts'

/** What one server says about its replication. */
export interface ServerView {
  readonly port: number
  /** The port of the server that it copies from; undefined for a primary. */
  readonly primaryPort: number | undefined
  readonly isLinkUp: boolean
  /** It loads its data, or copies its primary's. */
  readonly isWorking: boolean
  /** Ports of the replicas that follow its stream. */
  readonly onlineReplicas: readonly number[]
}

/** Waits until every server has loaded its data and every replica follows its primary. @throws SandboxRefusal TIMEOUT, CANCELLED */
export function untilInSync(places: readonly NodePlace[], options: ReadyOptions): Promise<NodeIdentity[]> {
  return untilSettled(places, options, async (connections) => lookAt(await Promise.all(connections.map(serverViewOf))))
}

export async function serverViewOf(connection: NodeConnection): Promise<ServerView> {
  const fields = infoFields(await connection.send(['INFO']))
  const replicas = [...fields].filter(([name]) => /^slave\d+$/.test(name)).map(([, facts]) => facts)
  return {
    port: connection.address.port,
    primaryPort: fields.get('role') === 'slave' ? Number(fields.get('master_port')) : undefined,
    isLinkUp: fields.get('master_link_status') === 'up',
    // A replica whose primary refuses it also says master_sync_in_progress, again and again.
    isWorking: fields.get('loading') === '1' || Number(fields.get('master_sync_read_bytes')) > 0,
    onlineReplicas: replicas
      .filter((facts) => facts.includes('state=online'))
      .map((facts) => Number(/port=(\d+)/.exec(facts)?.[1])),
  }
}

export function lookAt(views: readonly ServerView[]): Look {
  const doubts = views.map((view) => doubtAbout(view, views))
  return {
    identities: views.map(({ port, primaryPort }) => ({
      port,
      nodeId: '',
      role: primaryPort === undefined ? 'primary' : 'replica',
    })),
    doubt: doubts.find((doubt) => doubt !== undefined),
    sureNodes: doubts.filter((doubt) => doubt === undefined).length,
    isWorking: views.some((view) => view.isWorking),
  }
}

function doubtAbout(
  { port, primaryPort, isLinkUp, isWorking }: ServerView,
  views: readonly ServerView[],
): string | undefined {
  if (isWorking && primaryPort === undefined) return `node ${port} is still loading its data`
  if (primaryPort === undefined) return undefined
  if (!isLinkUp || isWorking) return `replica ${port} does not have its primary's data yet`
  const primary = views.find((view) => view.port === primaryPort)
  return primary === undefined || primary.onlineReplicas.includes(port)
    ? undefined
    : `primary ${primaryPort} does not know replica ${port} yet`
}
