import { replyBytes, replyItems } from '../resp/reply-value.ts'
import type { TribNode } from './trib-node.ts'

/** One value of CONFIG GET; undefined if the node has no such setting or doesn't tell. @throws ConnectFailure */
export async function settingOf(node: TribNode, name: string, timeoutMs?: number): Promise<string | undefined> {
  return replyBytes(replyItems(await node.send(['CONFIG', 'GET', name], timeoutMs))?.[1])
}

/** Those of them that the node tells. @throws ConnectFailure */
export async function settingsOf(node: TribNode, names: readonly string[]): Promise<Map<string, string>> {
  const values = await Promise.all(names.map((name) => settingOf(node, name)))
  return new Map(values.flatMap((value, i) => (value === undefined ? [] : [[names[i]!, value]])))
}

/** The node timeout that a node runs with; undefined if it doesn't tell. @throws ConnectFailure */
export async function nodeTimeoutMsOf(node: TribNode, timeoutMs?: number): Promise<number | undefined> {
  const text = await settingOf(node, 'cluster-node-timeout', timeoutMs)
  return text === undefined ? undefined : Number(text)
}
