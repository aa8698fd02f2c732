import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { startNode } from '../../../../src-main/engine/node.ts'
import { runNodeCron } from '../../../../src-main/engine/node-cron.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'

it('sessions that expire by the thousand are all gone after one round, not a few at a time', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-expiry-'))
  const [port] = await freePorts(1)
  const node = await startNode({ argv: ['--bind', '127.0.0.1', '--port', String(port), '--save', '', '--dir', folder] })
  try {
    const { services } = node
    services.debugSwitches.isActiveExpireOn = false
    const [db] = services.databases
    const nowMs = services.clock.nowMs()
    for (let number = 0; number < 10_000; number++) {
      db!.set(`{session}:${number}`, 'v')
      db!.setExpiry(`{session}:${number}`, nowMs - 1)
    }
    services.debugSwitches.isActiveExpireOn = true
    // However busy the machine is, this round has the time it may take.
    vi.spyOn(services.clock, 'monotonicMs').mockReturnValue(0)
    runNodeCron(services)
    expect([db!.size, services.stats.expiredKeys]).toEqual([0, 10_000])
  } finally {
    vi.restoreAllMocks()
    await node.kill()
    rmSync(folder, { recursive: true, force: true })
  }
})
