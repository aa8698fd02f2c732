import { realpathSync } from 'node:fs'
import { dirname } from 'node:path'
import type { Bytes } from '../shared/bytes.ts'
import { bytesFromText } from '../shared/text.ts'
import { replyBytes, replyItems } from '../resp/reply-value.ts'
import { infoFields } from '../client/replies/info.ts'
import type { NodeConnection } from '../client/node-connection.ts'
import { connectTo } from './connect.ts'
import { leftNodeFolders, type LeftNodeFolder } from './data-folder.ts'
import { holderOf } from './folder-lock.ts'
import { endUnansweringServer } from './unanswering-server.ts'
import { placeIn } from './places.ts'

const ANSWER_TIMEOUT_MS = 2000
/** A server that is told to stop saves its data first. */
const SAVING_TIMEOUT_MS = 30_000

/**
 * Ends the real servers that still run in folders of sandboxes whose own process is gone. They would hold their ports and write into
 * folders that the next sandbox takes. Each server is asked for its folder first, because the port may belong to somebody else's server by
 * now.
 */
export async function endLeftServers(root?: string, liveControls?: readonly string[]): Promise<void> {
  await Promise.all(
    leftNodeFolders(root, liveControls).map(async (folder) => {
      await endLeftServer(folder)
      await endUnansweringServer(folder)
    }),
  )
}

async function endLeftServer({ path, host, port, isKept }: LeftNodeFolder): Promise<void> {
  const connection = await connectIn(path, host, port).catch(() => undefined)
  if (connection === undefined) return
  try {
    if ((await folderOf(connection)) !== bytesFromText(realpathSync(path))) return
    // Another sandbox may have taken the folder since it was listed. Then this server is that one's.
    if (holderOf(dirname(path)) !== undefined) return
    // A server that shuts down closes the connection instead of answering.
    await connection.send(['SHUTDOWN', isKept ? 'SAVE' : 'NOSAVE'], SAVING_TIMEOUT_MS).catch(() => undefined)
  } catch {
    // No answer. Whoever it is, the start will report its port as taken.
  } finally {
    connection.close()
  }
}

/** Also rejects if the folder has lost its certificates, which must not keep other sandboxes from starting. */
async function connectIn(path: string, host: string, port: number): Promise<NodeConnection> {
  return connectTo({ ...placeIn(path, port), host }, ANSWER_TIMEOUT_MS)
}

/** The folder in which a server runs. Sentinels have no CONFIG, but they say where their configuration file is. */
async function folderOf(connection: NodeConnection): Promise<Bytes | undefined> {
  const [config, info] = await connection.pipeline([
    ['CONFIG', 'GET', 'dir'],
    ['INFO', 'server'],
  ])
  const [, folder] = replyItems(config) ?? []
  if (folder !== undefined) return replyBytes(folder)
  const file = infoFields(info).get('config_file')
  return file === undefined ? undefined : dirname(file)
}
