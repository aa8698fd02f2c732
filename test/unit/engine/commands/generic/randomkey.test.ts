import { expect, it } from 'vitest'
import { EmbeddedExecutor } from '../differential/embedded-executor.ts'

const NOW_MS = 1_700_000_000_000

it.each(['isReplica', 'keepsExpired'] as const)(
  'RANDOMKEY answers though all keys have expired and none may be removed (%s)',
  (reason) => {
    const node = new EmbeddedExecutor()
    node.clock.set(NOW_MS)
    node.run(['set', 'k', 'v', 'px', '100'])
    node.db[reason] = true
    node.clock.set(NOW_MS + 100)
    expect([node.run(['randomkey']), node.db.size]).toEqual(['$1\r\nk\r\n', 1])
  },
)
