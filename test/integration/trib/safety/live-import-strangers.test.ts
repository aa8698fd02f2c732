import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { slotscope } from '../../../tools/support/program.ts'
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
