import { randomUUID } from 'node:crypto'
import { ReplyDecoder } from '../../resp/reply-decoder.ts'
import { requestBytes } from '../../resp/request-bytes.ts'
import { failureOfError } from '../../client/connect-failure.ts'
import type { NodeStream } from '../../client/transport/node-stream.ts'
import { withoutMark } from '../../shared/user-text.ts'
import { ClusterPipe } from './cluster-pipe.ts'
import { PipeTally } from './pipe-tally.ts'
import { ToolFailure, type ToolRun } from './tool.ts'
import { toolNodes } from './tool-nodes.ts'

/** --pipe */
export async function pipe(run: ToolRun): Promise<number> {
  const { layout } = await toolNodes(run)
  const tally = new PipeTally(run)
  const input = withLineEnds(withoutMark(run.input()))
  if (layout === undefined) await pipeToServer(run, input, tally)
  else await (await ClusterPipe.open(run, tally)).send(input)
  return tally.finish()
}

/** To a server, lines that end in CR alone are one long command. If it began with DEL, it would delete every key that the others name. */
async function* withLineEnds(input: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let hasLineFeed = false
  for await (const chunk of input) {
    hasLineFeed ||= chunk.includes('\n')
    if (!hasLineFeed && chunk.subarray(0, -1).includes('\r'))
      throw new ToolFailure('The lines of the input end in CR alone. Save it with LF or CRLF.')
    yield chunk
  }
}

/** One server gets the bytes unread. An ECHO after them tells when it has answered everything. */
async function pipeToServer(run: ToolRun, input: AsyncIterable<Buffer>, tally: PipeTally): Promise<void> {
  const connection = await run.client.currentConnection()
  const socket = connection.takeSocket()
  const { pipeTimeoutSeconds } = run.options
  const lastWord = randomUUID()
  const decoder = new ReplyDecoder()
  const ended = Promise.withResolvers<'answered' | 'silent'>()
  let silence: NodeJS.Timeout | undefined
  connection.onClosed(() => ended.reject(new ToolFailure('Error reading replies from server')))
  socket
    .on('data', (chunk: Buffer) => {
      silence?.refresh()
      decoder.push(chunk)
      try {
        if (countReplies(decoder, lastWord, tally)) ended.resolve('answered')
      } catch (error) {
        ended.reject(failureOfError(error, connection.address))
      }
    })
    .resume()
  try {
    await Promise.race([copy(input, socket), ended.promise])
    socket.write(`\r\n${requestBytes(['ECHO', lastWord])}`)
    tally.allSent()
    if (pipeTimeoutSeconds > 0) silence = setTimeout(() => ended.resolve('silent'), pipeTimeoutSeconds * 1000)
    if ((await ended.promise) === 'answered') tally.allAnswered()
    else tally.error(`No replies for ${pipeTimeoutSeconds} seconds: exiting.`)
  } finally {
    clearTimeout(silence)
  }
}

/** A write that fails closes the connection, which the caller hears of. */
async function copy(input: AsyncIterable<Buffer>, socket: NodeStream): Promise<void> {
  for await (const chunk of input) {
    if (socket.destroyed) return
    await new Promise((resolve) => socket.write(chunk, resolve))
  }
}

/** @returns whether the last reply was among them */
function countReplies(decoder: ReplyDecoder, lastWord: string, tally: PipeTally): boolean {
  for (let reply = decoder.next(); reply !== undefined; reply = decoder.next()) {
    if (reply.type === 'bulk' && reply.bytes === lastWord) return true
    if (reply.type === 'error') tally.error(reply.message)
    tally.replyCount++
  }
  tally.showProgress()
  return false
}
