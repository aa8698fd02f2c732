import { ReplyDecoder } from '../../resp/reply-decoder.ts'
import { requestBytes } from '../../resp/request-bytes.ts'
import { formatReply, STANDARD_FORMAT } from '../../client/replies/reply-format.ts'
import { MARK_BYTES, replconf, SyncStream } from './sync-stream.ts'
import type { ToolRun } from './tool.ts'

const ACK_EVERY_MS = 1000

/** --replica: shows what one node sends to its replicas. */
export async function replica(run: ToolRun): Promise<number> {
  const connection = await run.client.currentConnection()
  await replconf(run, connection, 'capa', 'eof')
  await replconf(run, connection, 'rdb-filter-only', '')
  const socket = connection.takeSocket()
  socket.write(requestBytes(['SYNC']))
  const stream = new SyncStream(socket)
  const sizeBytes = await stream.header()
  run.problem(
    `SYNC with master, discarding ${sizeBytes === undefined ? 'bytes of bulk transfer until EOF marker' : `${sizeBytes} bytes of bulk transfer`}...\n`,
  )
  let readBytes = MARK_BYTES
  for await (const chunk of stream.snapshot()) readBytes += chunk.length
  run.problem(`SYNC done${sizeBytes === undefined ? ` after ${readBytes} bytes` : ''}. Logging commands from master.\n`)
  // After a snapshot without a size, the server holds its commands back until it hears from us.
  const acks = setInterval(() => socket.write(requestBytes(['REPLCONF', 'ACK', '0'])), ACK_EVERY_MS)
  const decoder = new ReplyDecoder()
  try {
    for await (const chunk of stream.commands()) {
      // More of them would make the server count us as a good replica (min-replicas-to-write).
      if (chunk.length > 0) clearInterval(acks)
      decoder.push(chunk)
      for (let command = decoder.next(); command !== undefined; command = decoder.next())
        run.print(formatReply(command, { ...STANDARD_FORMAT, mode: 'csv' }))
    }
    return 0
  } finally {
    clearInterval(acks)
  }
}
