import { onTestFinished } from 'vitest'
import { ClusterClient } from '../../../src-main/client/router/cluster-client.ts'
import type { TerminalSessionOptions } from '../../../src-main/terminal/session-options.ts'
import { type MemoryNodes, nodeAt } from '../client/memory-nodes.ts'
import { closeTerminals, terminal, type OpenTerminal } from './open-terminal.ts'

/** A terminal on a cluster in memory, at its first prompt. */
export async function terminalOn(
  nodes: MemoryNodes,
  options: Partial<TerminalSessionOptions> = {},
): Promise<OpenTerminal> {
  onTestFinished(closeTerminals)
  const opened = terminal({
    client: new ClusterClient({ seed: nodeAt(1), path: nodes.path(), mode: 'follow' }),
    ...options,
  })
  await opened.type('')
  return opened
}

/** What came after the line that was typed, up to the next prompt. */
export async function answerTo(opened: OpenTerminal, line: string): Promise<string[]> {
  const text = await opened.type(`${line}\r`)
  const rows = text.split('\n')
  const typedAt = rows.findLastIndex((row) => row.endsWith(`> ${line}`))
  return rows.slice(typedAt + 1, -1)
}
