import { describe, expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { sizesOf, threePrimaries } from './filled-cluster.ts'
import { expectSuccess, fillSlots } from './move-lab.ts'

const KIND = 'redis-8.8'

let count = 0

/** The key is of slot 3443, which stays at the first node. */
async function whileAdding<T>(node: TestNode, options: readonly string[], act: () => Promise<T>): Promise<T> {
  let isOver = false
  const add = (): Promise<unknown> =>
    node
      .call(
        'vadd',
        '{user1000}',
        'values',
        64,
        ...Array.from({ length: 64 }, (_, i) => Math.sin(count * 64 + i)),
        `e${count++}`,
        ...options,
      )
      .catch((error: unknown) => expect(String(error)).toContain('MOVED'))
  await add()
  const acting = act().finally(() => (isOver = true))
  while (!isOver) await Promise.all(Array.from({ length: 10 }, add))
  return acting
}

describe.skipIf(isKindMissing(KIND, 'VADD with CAS'))('while clients send VADD with CAS', () => {
  it('a move is refused; without CAS, keys move one by one', async () => {
    const { cluster, source, target } = await threePrimaries(KIND)
    await fillSlots(source, [0, 1], 10)
    const move = () => cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0-1', '--yes')
    const { code, stderr } = await whileAdding(source, ['cas'], move)
    expect([code, stderr]).toEqual([1, expect.stringContaining('Clients send VADD')])
    expectSuccess(await whileAdding(source, [], move))
    expect([await target.call('cluster', 'migration', 'status', 'all'), await sizesOf(source, target)]).toEqual([
      [],
      [1, 20],
    ])
  })

  it('a planned failover is refused, which it is not without CAS', async () => {
    const { cluster, source } = await threePrimaries(KIND, 1, ['--repl-diskless-sync-delay', '0'])
    expectSuccess(
      await cluster.trib(
        'add-node',
        cluster.address(3),
        cluster.address(0),
        '--replica',
        '--master-id',
        cluster.ids[0]!,
        '--yes',
      ),
    )
    const failOver = () => cluster.trib('failover', cluster.address(3), '--yes')
    const { code, stderr } = await whileAdding(source, ['cas'], failOver)
    expect([code, stderr]).toEqual([1, expect.stringContaining('Clients send VADD')])
    expect(await whileAdding(source, [], failOver)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('reach a replica only in a full sync'),
    })
  })

  it.each([[[]], [['--live']]])('an import %j is refused', async (options) => {
    const { cluster } = await threePrimaries(KIND)
    const server = await startNode(KIND, (await freePorts(1))[0]!, ['--save', ''])
    onTestFinished(() => server.stop())
    const { code, stderr } = await whileAdding(server, ['cas'], () =>
      cluster.trib('import', cluster.address(0), '--from', `127.0.0.1:${server.port}`, ...options, '--yes'),
    )
    expect([code, stderr, await server.call('ping')]).toEqual([1, expect.stringContaining('Clients send VADD'), 'PONG'])
  })
})
