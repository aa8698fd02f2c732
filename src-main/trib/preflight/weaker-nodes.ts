import { replyBytes, replyItems } from '../../resp/reply-value.ts'
import { asciiUpper } from '../../shared/ascii.ts'
import type { Message } from '../../shared/message.ts'
import { wouldSkipWrites } from '../../topology/replication/aof-rights.ts'
import { needsNoLogin } from '../../topology/replication/login.ts'
import { lackingCommands } from '../command-calls.ts'
import { infoOf } from '../import/live/info-of.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'
import { persistenceOf } from './persistence.ts'
import { usersOf } from './users.ts'

/** These are replicated without having the `write` flag. */
const ALSO_REPLICATED = ['select', 'multi', 'exec']

/** The ways in which a primary's data would be less safe at this node. @throws ConnectFailure */
export async function weaknessesOf(node: TribNode, primary: TribNode): Promise<Message[]> {
  const isSkipping = (await skipsWritesAtStart(node)) && !(await skipsWritesAtStart(primary))
  return [
    await missingLogin(node, primary),
    isSkipping ? preflightMessages.aofWouldSkip(node.name) : undefined,
    await missingWrite(node, primary),
  ].filter((text) => text !== undefined)
}

/** @throws ConnectFailure */
export async function missingLogin(node: TribNode, primary: TribNode): Promise<Message | undefined> {
  const [own, theirs] = await Promise.all([usersOf(node), usersOf(primary)])
  const isExposed = needsNoLogin({ users: own }) === true && needsNoLogin({ users: theirs }) === false
  return isExposed ? preflightMessages.needsNoLogin(node.name, primary.name) : undefined
}

async function skipsWritesAtStart(node: TribNode): Promise<boolean> {
  if ((await persistenceOf(node)) !== 'AOF') return false
  return wouldSkipWrites({ info: await infoOf(node, 'server'), users: await usersOf(node) })
}

/** COMMAND lists a renamed command by its old name, for which COMMAND INFO has nothing. Writes are replicated by the new one. */
async function missingWrite(node: TribNode, primary: TribNode): Promise<Message | undefined> {
  const names = [...ALSO_REPLICATED, ...(await writeCommands(primary))]
  const [own, theirs] = await Promise.all([lackingCommands(node, names), lackingCommands(primary, names)])
  const name = names.find((one) => own.includes(one) !== theirs.includes(one))
  return name && preflightMessages.commandDiffers(node.name, primary.name, keyText(asciiUpper(name)))
}

async function writeCommands(node: TribNode): Promise<string[]> {
  return (replyItems(await node.send(['COMMAND'])) ?? []).flatMap((row) => {
    const [name, , flags] = replyItems(row) ?? []
    const isWrite = flags && replyItems(flags)?.some((flag) => replyBytes(flag) === 'write')
    return isWrite ? (replyBytes(name) ?? []) : []
  })
}
