import { vi } from 'vitest'
import { TribNode } from '../../../src-main/trib/trib-node.ts'

const WAYS = ['send', 'sendAll', 'exchange', 'exchangeRaw'] as const

/**
 * Lets something happen the next time trib is about to send a command with these words (separated by spaces); an error that it throws is what
 * the command comes to. `vi.restoreAllMocks()` ends it.
 * @param port of the node that it is for; any when left out
 */
export function beforeCommand(
  words: RegExp,
  act: (node: TribNode) => unknown,
  port?: number,
): { readonly happened: () => boolean } {
  let hasHappened = false
  for (const way of WAYS) {
    const original = TribNode.prototype[way] as (this: TribNode, ...args: unknown[]) => Promise<unknown>
    vi.spyOn(TribNode.prototype, way).mockImplementation(async function (this: TribNode, ...args: unknown[]) {
      if (!hasHappened && (port === undefined || this.address.port === port) && words.test(textOf(args[0]))) {
        hasHappened = true
        await act(this)
      }
      return original.apply(this, args) as never
    })
  }
  return { happened: () => hasHappened }
}

function textOf(sent: unknown): string {
  if (!Array.isArray(sent)) return String(sent).replaceAll(/\r\n(\$\d+\r\n)?/g, ' ')
  return (sent as unknown[]).map((item) => (Array.isArray(item) ? item.join(' ') : String(item))).join(' ')
}
