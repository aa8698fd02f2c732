import { existsSync } from 'node:fs'
import { extname } from 'node:path'
import type { NodeConnection } from '../../client/node-connection.ts'
import { hasExpiringFieldsIn, infoFields } from '../../client/replies/info.ts'
import { requestBytes } from '../../resp/request-bytes.ts'
import { bytesFromText } from '../../shared/text.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { SlotWatch } from './slot-watch.ts'
import { isStream, SnapshotFiles } from './snapshot-files.ts'
import { sizeText } from './stat.ts'
import { replconf, SyncStream } from './sync-stream.ts'
import { ToolFailure, type ToolRun } from './tool.ts'
import { toolNodes } from './tool-nodes.ts'

/**
 * --rdb and --functions-rdb. The file gets the shard of the named node, as with redis-cli. Other shards go beside it, one after the other so
 * that they don't all fork at once: `dump-shard2.rdb`, `dump-shard3.rdb`. They are named by their place, which a failover doesn't change.
 */
export async function rdb(run: ToolRun): Promise<number> {
  const { tool, rdbFile } = run.options
  const nodes = tool === 'rdb' ? await toolNodes(run) : { addresses: [run.client.current], layout: undefined }
  const paths = nodes.addresses.map((_, index) => shardFile(rdbFile, index))
  const watch = await SlotWatch.begin(run, nodes)
  refuseUnfit(run, paths, watch.warnings.length === 0)
  const files = new SnapshotFiles()
  try {
    for (const [index, address] of nodes.addresses.entries()) {
      if (paths.length > 1) run.problem(`Primary ${index + 1} of ${paths.length}: ${formatAddress(address)}\n`)
      const chunks = snapshotOf(run, address, paths[index]!)
      if (rdbFile === '-') for await (const chunk of chunks) run.print(chunk.toString('latin1'))
      else await files.write(paths[index]!, chunks)
    }
    if (await watch.warnIfMoved())
      throw new ToolFailure('The snapshots were not kept. Try again when the slots have stopped moving.')
    await files.finish()
  } finally {
    await files.discard()
  }
  const stale = shardFile(rdbFile, paths.length)
  if (nodes.layout !== undefined && existsSync(stale))
    run.problem(bytesFromText(`Warning: '${stale}' is older and no part of this snapshot.\n`))
  return 0
}

function shardFile(path: string, index: number): string {
  const ending = extname(path)
  return index === 0 ? path : `${path.slice(0, path.length - ending.length)}-shard${index + 1}${ending}`
}

/** @param isWhole false if the snapshots may be worse than earlier ones, which then must stay */
function refuseUnfit(run: ToolRun, paths: readonly string[], isWhole: boolean): void {
  if (paths.length > 1 && isStream(paths[0]!))
    throw new ToolFailure(
      `This cluster has ${paths.length} primaries, and each needs a file. Name a file, or add --this-node.`,
    )
  const taken = paths.find((path) => existsSync(path) && !(run.mayOverwriteFiles && (isWhole || isStream(path))))
  if (taken !== undefined) throw new ToolFailure(bytesFromText(`'${taken}' is there already. Choose another name.`))
}

async function* snapshotOf(run: ToolRun, address: NodeAddress, path: string): AsyncGenerator<Buffer> {
  const connection = await run.client.host.connectionTo(address)
  const version = run.options.tool === 'rdb' ? await versionToName(connection) : undefined
  await replconf(run, connection, 'capa', 'eof')
  if (version !== undefined) await replconf(run, connection, 'version', version)
  await replconf(run, connection, 'rdb-only', '1')
  if (run.options.tool === 'functions-rdb' && !(await replconf(run, connection, 'rdb-filter-only', 'functions')))
    throw new ToolFailure('Failed requesting functions only RDB from server, aborting')
  const socket = connection.takeSocket()
  socket.write(requestBytes(['SYNC']))
  const stream = new SyncStream(socket)
  const sizeBytes = await stream.header()
  run.problem(
    bytesFromText(
      `SYNC sent to master, writing ${sizeBytes === undefined ? 'bytes of bulk transfer until EOF marker' : `${sizeBytes} bytes`} to '${path}'\n`,
    ),
  )
  let readBytes = 0
  for await (const chunk of stream.snapshot()) {
    yield chunk
    run.progress(`${sizeText((readBytes += chunk.length))} received`)
  }
  connection.close()
  run.problem(`Transfer finished with success${sizeBytes === undefined ? ` after ${readBytes} bytes` : '.'}\n`)
}

/** For a client that names no version, Valkey 9.1 writes RDB 11. More servers can load that, but it fails at a hash field with an expiry. */
async function versionToName(connection: NodeConnection): Promise<string | undefined> {
  const info = infoFields(await connection.send(['INFO']))
  return info.values().some(hasExpiringFieldsIn) ? info.get('valkey_version') : undefined
}
