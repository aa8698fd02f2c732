import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { setTimeout as sleep } from 'node:timers/promises'
import { startRelay } from '../../../tools/support/tcp-relay.ts'
import { builtSlotscope, slotscope } from '../../../tools/support/program.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { askOnce, askSentinel, KeyspaceServers, PASSWORDS } from '../../keys/keyspaces/keyspace-lab.ts'
import { TribCluster } from '../trib-cluster.ts'

const KIND = 'redis-7.4'
const at = ({ port }) => `127.0.0.1:${port}`
const isLocked = async (node) => (await node.call('config', 'get', 'min-replicas-to-write')).at(-1) !== '0'

describe.skipIf(isKindMissing(KIND, 'a live import beside unrelated servers'))(
  'a live import',
  { timeout: 120_000 },
  () => {
    let servers, cluster, home

    beforeEach(async () => {
      servers = new KeyspaceServers(KIND)
      home = mkdtempSync(join(tmpdir(), 'slotscope-strangers-'))
      cluster = await TribCluster.start(KIND, { primaries: 3, replicas: 0 })
    })
    afterEach(async () => {
      await Promise.all([servers.close(), cluster.stop()])
      rmSync(home, { recursive: true, force: true })
    })

    async function importFrom(...saved: string[]) {
      const env = {
        SLOTSCOPE_HOME: home,
        SLOTSCOPE_FROM_SENTINEL_AUTH: PASSWORDS.sentinels,
        SLOTSCOPE_FROM_AUTH: PASSWORDS.servers,
      }
      expect(await slotscope(['connections', 'add', 'old', ...saved], { env })).toMatchObject({ code: 0 })
      const words = ['trib', 'import', '--live', '--yes', '--from-connection', 'old', at(cluster.nodes[0])]
      const { code, stdout, stderr } = await slotscope(words, { env, timeoutMs: 100_000 })
      return { code, output: stdout + stderr }
    }

    async function pair(key: string) {
      const primary = await servers.locked()
      await primary.call('set', key, 'v')
      return [primary, await servers.locked(primary)]
    }

    it('neither copies nor locks an unrelated server at the address of a replica’s primary', async () => {
      const [[primary, replica], [stranger]] = await Promise.all([pair('real'), pair('other')])
      const { code, output } = await importFrom(at(replica), '--map', `${at(primary)}=${at(stranger)}`)
      expect([code, output, await cluster.keyTotal(), await isLocked(stranger)]).toEqual([
        1,
        expect.stringContaining('another server'),
        0,
        false,
      ])
    })

    it('does not lock an unrelated replica whose primary has the same address in its own network', async () => {
      const [[primary, replica], [stranger, strangersReplica]] = await Promise.all([pair('real'), pair('other')])
      const maps = [`${at(stranger)}=${at(primary)}`, `${at(replica)}=${at(strangersReplica)}`]
      const { code, output } = await importFrom(at(stranger), ...maps.flatMap((map) => ['--map', map]))
      expect([code, await isLocked(primary), await isLocked(strangersReplica)], output).toEqual([0, true, false])
      expect(output).toMatch(new RegExp(`WARNING.*${at(replica)}`))
    })

    it.each(['replica', 'primary'])(
      'from a %s does not go on at an unrelated server when a forward is pointed there',
      async (named) => {
        const [[primary, replica], [stranger]] = await Promise.all([pair('real'), pair('other')])
        // It must have been running for some seconds when the import begins.
        await sleep(3500)
        const relay = await startRelay(primary.port)
        onTestFinished(() => relay.close())
        const env = { SLOTSCOPE_HOME: home, SLOTSCOPE_FROM_AUTH: PASSWORDS.servers }
        await slotscope(
          [
            'connections',
            'add',
            'old',
            at(named === 'replica' ? replica : primary),
            '--map',
            `${at(primary)}=${at(relay)}`,
          ],
          { env },
        )
        const child = spawn(
          process.execPath,
          [builtSlotscope(), 'trib', 'import', '--live', '--from-connection', 'old', at(cluster.nodes[0])],
          { env: { ...process.env, ...env } },
        )
        onTestFinished(() => void child.kill('SIGKILL'))
        let output = ''
        for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk))
        await until('it follows', () => output.includes('now follows'), 60_000)
        relay.lead(stranger.port)
        child.stdin.write('yes\n')
        await until('it says why it waits', () => output.includes('another server'), 30_000)
        expect([
          (await Promise.all(cluster.nodes.map((node) => node.call('keys', '*')))).flat(),
          await isLocked(stranger),
        ]).toEqual([['real'], false])
      },
    )

    it('is rolled back without a change to an unrelated server, and unlocks the right one at the next attempt', async () => {
      const [primary, replica] = await pair('real')
      const relay = await startRelay(primary.port)
      onTestFinished(() => relay.close())
      const { code, output } = await importFrom(at(replica), '--map', `${at(primary)}=${at(relay)}`)
      expect([code, await isLocked(primary)], output).toEqual([0, true])
      const stranger = await servers.locked()
      relay.lead(stranger.port)
      await stranger.call('config', 'set', 'min-replicas-max-lag', '33')
      expect([
        (await rollBack(output)).code,
        (await stranger.call('config', 'get', 'min-replicas-max-lag')).at(-1),
      ]).toEqual([1, '33'])
      relay.lead(primary.port)
      const second = await rollBack(output)
      expect([second.code, await isLocked(primary)], second.stdout + second.stderr).toEqual([0, false])
    })

    const rollBack = (output) =>
      slotscope(['trib', 'rollback', /rollback (\S+)/.exec(output)[1], '--from-connection', 'old'], {
        env: { SLOTSCOPE_HOME: home, SLOTSCOPE_FROM_AUTH: PASSWORDS.servers },
      })

    it('is not called rolled back for a user who may not see or lift the lock', async () => {
      const [primary] = await pair('real')
      const { output } = await importFrom(at(primary))
      await primary.call('acl', 'setuser', 'default', '-info', '-config')
      expect([(await rollBack(output)).code, await cluster.keyTotal()]).toEqual([1, 1])
      await primary.call('acl', 'setuser', 'default', '+@all')
      expect([(await rollBack(output)).code, await isLocked(primary)]).toEqual([0, false])
    })

    it('unlocks the former primary after a failover behind a stable address', async () => {
      const [primary, replica] = await pair('real')
      const relay = await startRelay(primary.port)
      onTestFinished(() => relay.close())
      const { output } = await importFrom(at(relay))
      await replica.call('replicaof', 'no', 'one')
      await primary.call('replicaof', '127.0.0.1', String(replica.port))
      await until('it follows', async () => (await replica.text('info', 'replication')).includes('state=online'))
      relay.lead(replica.port)
      expect([(await rollBack(output)).code, await isLocked(primary), await isLocked(replica)]).toEqual([
        0,
        false,
        false,
      ])
    })

    it('needs neither SENTINEL MASTERS nor SLAVES, and names a replica that is down', async () => {
      const [primary, replica] = await pair('real')
      const port = await servers.sentinel({ shop: primary })
      await until('it knows the replica', async () => (await askSentinel(port, 'replicas', 'shop')).length === 1)
      await askOnce(port, PASSWORDS.sentinels, 'acl', 'setuser', 'default', '-sentinel|masters', '-sentinel|slaves')
      await replica.stop()
      const { code, output } = await importFrom(at({ port }), '--sentinel', 'shop')
      expect([code, await cluster.keyTotal(), output]).toEqual([
        0,
        1,
        expect.stringMatching(new RegExp(`WARNING.*${at(replica)}`)),
      ])
    })
  },
)
