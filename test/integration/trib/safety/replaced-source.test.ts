import { describe, expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { fill, numberIn, withServer } from './import-lab.ts'
import { expectSuccess } from './move-lab.ts'

const NAMES = Array.from({ length: 100 }, (_, i) => `{b}${i}`)

async function startServer(...extra: string[]): Promise<TestNode> {
  const node = await startNode('redis-7.4', (await freePorts(1))[0]!, [
    '--save',
    '',
    '--repl-diskless-sync-delay',
    '0',
    ...extra,
  ])
  onTestFinished(() => node.stop())
  return node
}

async function withReplica(...extra: string[]) {
  const lab = await withServer()
  await lab.server.call('config', 'set', 'repl-diskless-sync-delay', 0)
  await fill(lab.server, NAMES, 'value')
  const replica = await startServer('--replicaof', '127.0.0.1', String(lab.server.port), ...extra)
  await until('the replica has the keys', async () => (await replica.call('dbsize')) === NAMES.length)
  return { ...lab, replica, owner: lab.cluster.nodes[0]! }
}

/** All keys have moved but one, which the cluster has already. */
async function withStoppedImport() {
  const lab = await withReplica()
  await lab.owner.call('set', NAMES[0]!, 'own')
  const operation = /trib rollback (\S+)/.exec((await lab.cluster.trib(...lab.from)).stderr)![1]!
  await until('the replica has lost them, too', async () => (await lab.replica.call('dbsize')) === 1)
  return { ...lab, operation }
}

async function promote(replica: TestNode, server: TestNode): Promise<void> {
  await replica.call('replicaof', 'no', 'one')
  await until('the server has noticed', async () => (await numberIn(server, 'connected_slaves')) === 0)
}

describe.skipIf(isKindMissing('redis-7.4', 'an import whose source is replaced'))(
  'an import whose source has a replica',
  () => {
    it('is not rolled back to a server that was replaced, whether that knows it or not', async () => {
      const { cluster, server, replica, owner, operation } = await withStoppedImport()
      const refusal = {
        code: 1,
        stderr: expect.stringContaining(`127.0.0.1:${replica.port} has taken the place of`) as string,
      }
      await promote(replica, server)
      expect(await cluster.trib('rollback', operation)).toMatchObject(refusal)
      await server.call('config', 'set', 'replica-read-only', 'no')
      await server.call('replicaof', '127.0.0.1', replica.port)
      expect(await cluster.trib('rollback', operation)).toMatchObject(refusal)
      expect(await owner.call('dbsize')).toBe(NAMES.length)

      await server.call('replicaof', 'no', 'one')
      await replica.call('replicaof', '127.0.0.1', server.port)
      expectSuccess(await cluster.trib('rollback', operation))
      expect(await server.call('dbsize')).toBe(NAMES.length)
    })

    it('saves the keys that its rollback takes back', async () => {
      const { cluster, owner, operation } = await withStoppedImport()
      const { stdout } = await cluster.trib('rollback', operation)
      expect(await owner.call('dbsize')).toBe(1)
      expectSuccess(await cluster.trib(.../loses them: slotscope trib (.*)/.exec(stdout)![1]!.split(' ')))
      expect(await owner.call('mget', ...NAMES)).toEqual(['own', ...NAMES.slice(1).map(() => 'value')])
    })

    it('is not verified if that was promoted while the cluster followed the server', async () => {
      const { server, replica, live } = await withReplica()
      const running = live()
      await running.says('now follows')
      await promote(replica, server)
      running.answer('yes')
      await running.end()
      expect(running.output).toMatch(new RegExp(`${replica.port} acts as a primary, too.*Not fully verified`, 's'))
    })

    it('leaves another server alone that has the address which the replica announces', async () => {
      const other = await startServer()
      const running = (await withReplica('--replica-announce-port', String(other.port))).live('--yes')
      await running.end()
      expect(running.output).toMatch(new RegExp(`${other.port} is named as a replica.*Not fully verified`, 's'))
      expect(await other.call('set', 'key', 'value')).toBe('OK')
    })
  },
)
