import { Socket } from 'node:net'
import { Client } from './client.ts'

/** A client without a connection, used to run commands of scripts, the primary's stream and the append-only file. Nobody is sent its replies. */
export function detachedClient(id: number, nowMs: number): Client {
  const ignore = (): void => undefined
  const client = new Client({
    id,
    socket: new Socket(),
    nowMs,
    onResume: ignore,
    onFlush: ignore,
    onDestroy: ignore,
    onDetach: () => {
      throw new Error('A client without a peer has no socket to hand over.')
    },
  })
  client.isAuthenticated = true
  return client
}
