import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { splitInlineArguments } from '../../shared/quoting/inline.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { bytesFromText } from '../../shared/text.ts'
import { formatAddress } from '../../shared/address.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { formatStandard } from '../../client/replies/reply-format.ts'
import { ToolFailure, type ToolRun, unlessError } from './tool.ts'

const GREETING =
  'Lua debugging session started, please use:\nquit    -- End the session.\nrestart -- Restart the script in debug mode again.\nhelp    -- Show Lua script debugging commands.\n\n'
const END = '<endsession>'

/** --ldb: one run of a script in the server's debugger. @throws ToolFailure, ConnectFailure */
export async function debugScript(run: ToolRun, evalArgs: readonly Bytes[]): Promise<'restart' | 'quit'> {
  const connection = await connectionFor(run, evalArgs)
  // Without a debugger the script would run at once, and its changes would stay.
  unlessError(
    await connection.send(['SCRIPT', 'DEBUG', run.options.debugging!]),
    'The script was not run, because the debugger is not available',
  )
  run.print(GREETING)
  const nextReply = repliesTo(connection, evalArgs)
  if (!showLog(run, await nextReply())) {
    run.print(`Eval debugging session can't start:\n${formatStandard(await nextReply())}`)
    return 'quit'
  }
  for (let isDebugging = true; ;) {
    const line = await run.ask(isDebugging ? 'lua debugger> ' : `${formatAddress(connection.address)}> `)
    const args = line === undefined ? ['quit'] : wordsOf(bytesFromText(line), isDebugging)
    const name = asciiLower(args?.[0])
    if (name === 'quit' || name === 'exit' || name === 'restart') {
      connection.close()
      return name === 'restart' ? name : 'quit'
    }
    if (args === undefined) run.print('Invalid argument(s)\n')
    else if (name === undefined) continue
    else if (!isDebugging) await run.issue(args)
    else {
      connection.sendToStream(args)
      isDebugging = showLog(run, await nextReply())
      if (!isDebugging)
        run.print(
          `${formatStandard(await nextReply())}\n(Lua debugging session ended${run.options.debugging === 'sync' ? '' : ' -- dataset changes rolled back'})\n\n`,
        )
    }
  }
}

/** The debugger belongs to one connection, so the script must start where its keys are. */
async function connectionFor(
  { client, options }: ToolRun,
  [, , keyCount, key]: readonly Bytes[],
): Promise<NodeConnection> {
  const isRouted = keyCount !== '0' && !options.thisNodeOnly && (await client.host.refreshSlots())
  return client.host.connectionTo((isRouted ? client.ownerOf(keySlot(key!)) : undefined) ?? client.current)
}

/** The last command of a session has two replies, so they are read as a stream. @returns a function that waits for the next one */
function repliesTo(connection: NodeConnection, args: readonly Bytes[]): () => Promise<RespValue> {
  const replies: RespValue[] = []
  let wake = (): void => undefined
  connection.onClosed(() => wake())
  connection.startStream(args, (reply) => {
    replies.push(reply)
    wake()
  })
  return async () => {
    if (replies.length === 0 && connection.isOpen) await new Promise<void>((resolve) => (wake = resolve))
    if (replies.length === 0) throw new ToolFailure('Error: Server closed the connection')
    return replies.shift()!
  }
}

/** @returns whether the session goes on */
function showLog(run: ToolRun, reply: RespValue): boolean {
  const lines = (replyItems(unlessError(reply, 'Error')) ?? [reply]).map((line) => replyBytes(line) ?? '')
  run.print(`${lines.map((line) => (line === END ? '' : line)).join('\n')}\n`)
  return !lines.includes(END)
}

/** What follows the debugger's `eval` is Lua, with quotes of its own. */
function wordsOf(line: Bytes, isDebugging: boolean): Bytes[] | undefined {
  return (isDebugging ? /^(eval|e) (.*)$/.exec(line)?.slice(1) : undefined) ?? splitInlineArguments(line)
}
