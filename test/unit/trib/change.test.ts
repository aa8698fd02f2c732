import { readdirSync } from 'node:fs'
import { beforeEach, describe, expect, it } from 'vitest'
import { carryOut, type ChangeRequest } from '../../../src-main/trib/change/change.ts'
import { loadCluster } from '../../../src-main/trib/cluster-view.ts'
import type { Step } from '../../../src-main/trib/plan/step.ts'
import { useStillTime } from '../../tools/support/still-time.ts'
import { healthyCluster, temporaryFolder } from './command-line/paper-trib.ts'
import type { PaperCluster } from './steps/paper/paper-cluster.ts'

const SEED = { host: '127.0.0.1', port: 7001 }

let cluster: PaperCluster
let folder: string
let questions: string[]
beforeEach(() => {
  useStillTime()
  cluster = healthyCluster([0, 8192])
  folder = temporaryFolder()
  questions = []
})

async function change(steps: readonly Step[], own: Partial<ChangeRequest> = {}): Promise<string> {
  const access = cluster.context().access
  const view = await loadCluster(SEED, access)
  const confirm = async (question: string): Promise<boolean> => questions.push(question) > 0
  try {
    return await carryOut(
      view,
      { kind: 'fix', steps, question: 'Really?' },
      { seed: SEED, ...access, journalFolder: folder, onEvent: () => undefined, confirm, ...own },
    )
  } finally {
    view.close()
  }
}

describe('a change', () => {
  const steps = (): Step[] => [{ do: 'close-slot', slot: 1, nodeId: cluster.nodes[0]!.nodeId }]

  it('is carried out after a yes', async () => {
    expect([await change(steps()), questions, cluster.nodes[0]!.heard]).toEqual([
      'done',
      ['Really?'],
      ['SETSLOT 1 STABLE'],
    ])
    expect(readdirSync(folder)).not.toEqual([])
  })

  it('is not carried out without one', async () => {
    await expect(change(steps(), { confirm: async () => false })).rejects.toMatchObject({
      code: 'DECLINED',
      lines: ['*** Aborting...'],
    })
    expect([cluster.nodes[0]!.heard, readdirSync(folder)]).toEqual([[], []])
  })

  it('is only told in a dry run', async () => {
    expect([await change(steps(), { isDryRun: true }), questions, cluster.nodes[0]!.heard]).toEqual(['planned', [], []])
  })

  it('of no steps asks nothing and leaves no journal', async () => {
    expect([await change([]), questions, readdirSync(folder)]).toEqual(['nothing-to-do', [], []])
  })
})
