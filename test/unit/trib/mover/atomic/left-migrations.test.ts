import { beforeEach, describe, expect, it } from 'vitest'
import { cancelLeftMigrations } from '../../../../../src-main/trib/mover/atomic/left-migrations.ts'
import type { StepContext } from '../../../../../src-main/trib/operation/operation-context.ts'
import { DataCluster } from '../data/data-cluster.ts'
import type { DataServer } from '../data/data-server.ts'
import { array, failed } from '../data/replies.ts'
import { useStillTime } from '../../../../tools/support/still-time.ts'

const TOUCHED: StepContext['touched'] = [[3, 5]]

let cluster: DataCluster
let source: DataServer
let target: DataServer
/** Left by an earlier process, or somebody else's: by name, with their slots and states. */
let left: { readonly name: string; readonly slots: string; state: string }[]

beforeEach(() => {
  useStillTime({ ageMs: 100_000 })
  cluster = DataCluster.start([])
  ;({ source, target } = cluster)
  left = []
})

/** Both ends offer one dialect, and a migration goes on whenever somebody asks. */
function serve(dialect: 'valkey' | 'redis', cancels = true): void {
  const server = dialect === 'valkey' ? source : target
  for (const one of [source, target])
    one.when(
      /^COMMAND INFO/,
      () =>
        `*2\r\n${(['valkey', 'redis'] as const).map((name) => (name === dialect ? array(['command']) : '*-1\r\n')).join('')}`,
      Infinity,
    )
  const fields = ({ name, slots, state }: (typeof left)[number]): string[] =>
    dialect === 'valkey'
      ? ['operation', 'EXPORT', 'name', name, 'target_node', target.nodeId, 'slot_ranges', slots, 'state', state]
      : ['operation', 'import', 'id', name, 'source', source.nodeId, 'slots', slots, 'state', state]
  let asked = 0
  server.when(
    /^CLUSTER (GETSLOTMIGRATIONS|MIGRATION STATUS)/,
    () => {
      if (++asked === 4)
        for (const one of left) if (one.state === 'running') one.state = dialect === 'valkey' ? 'success' : 'completed'
      return array(left.map(fields))
    },
    Infinity,
  )
  server.when(
    /CANCEL/,
    () =>
      void left
        .filter(({ state }) => cancels && state === 'running')
        .forEach((one) => (one.state = dialect === 'valkey' ? 'cancelled' : 'canceled')),
  )
}

const settle = (touched = TOUCHED): Promise<void> =>
  cancelLeftMigrations({ sourceId: source.nodeId, targetId: target.nodeId }, cluster.context({ touched }))
const told = (): string[] => cluster.events.flatMap((event) => (event.kind === 'migration' ? [event.state] : []))

describe.each([
  ['valkey', 'success', 'cancelled'],
  ['redis', 'completed', 'canceled'],
] as const)('a migration that an earlier process began, by the word of %s', (dialect, done, ended) => {
  it('is waited for if it is too late to cancel it', async () => {
    left = [{ name: 'left', slots: '5-9', state: 'running' }]
    serve(dialect, false)
    await settle()
    expect(left[0]!.state).toBe(done)
    expect(told()).toEqual(['running', done])
  })

  it('is cancelled', async () => {
    left = [{ name: 'left', slots: '5-9', state: 'running' }]
    serve(dialect)
    await settle()
    expect(left[0]!.state).toBe(ended)
    expect(told()).toEqual([ended])
  })

  it('is none of those that are over, or are of other slots', async () => {
    left = [
      { name: 'over', slots: '3-3', state: done },
      { name: 'other', slots: '6-9', state: 'running' },
    ]
    serve(dialect)
    await settle()
    expect(left.map(({ state }) => state)).toEqual([done, 'running'])
    expect(told()).toEqual([])
  })
})

it('a source is not asked for migrations that its target does not offer', async () => {
  target.when(/^COMMAND INFO/, () => '*2\r\n*-1\r\n*-1\r\n')
  left = [{ name: 'left', slots: '5-9', state: 'running' }]
  serve('valkey')
  await settle()
  expect(told()).toEqual([])
})

it('nobody is asked where no slot was touched', async () => {
  for (const server of [source, target]) server.when(/./, () => failed('ERR nobody should ask'))
  await settle([])
  expect([...source.heard, ...target.heard]).toEqual([])
})
