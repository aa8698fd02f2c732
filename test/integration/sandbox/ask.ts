import { replyBytes } from '../../../src-main/resp/reply-value.ts'
import type { Credentials } from '../../../src-main/client/credentials.ts'
import { NodeConnection } from '../../../src-main/client/node-connection.ts'

/** What the node on that port of this machine answers: an error's message, or the text of any other reply. */
export function ask(port: number, ...args: string[]): Promise<string> {
  return askAs(undefined, port, ...args)
}

export async function askAs(credentials: Credentials | undefined, port: number, ...args: string[]): Promise<string> {
  const connection = await NodeConnection.open({
    address: { host: '127.0.0.1', port },
    credentials,
    commandTimeoutMs: 5000,
  })
  try {
    const reply = await connection.send(args)
    return reply.type === 'error' ? reply.message : (replyBytes(reply) ?? reply.type)
  } finally {
    connection.close()
  }
}
