import { NodeConnection } from '../client/node-connection.ts'
import type { NodePlace } from './modes/mode.ts'

const ANSWER_TIMEOUT_MS = 10_000

/** @throws ConnectFailure */
export function connectTo(
  { host, port, username, password, tls }: NodePlace,
  timeoutMs = ANSWER_TIMEOUT_MS,
): Promise<NodeConnection> {
  return NodeConnection.open({
    address: { host, port },
    credentials: { username, password },
    tls,
    connectTimeoutMs: timeoutMs,
    commandTimeoutMs: timeoutMs,
  })
}

/** Connects to a node for as long as `ask` takes. @throws ConnectFailure */
export async function withNode<T>(place: NodePlace, ask: (connection: NodeConnection) => Promise<T>): Promise<T> {
  const connection = await connectTo(place)
  try {
    return await ask(connection)
  } finally {
    connection.close()
  }
}
