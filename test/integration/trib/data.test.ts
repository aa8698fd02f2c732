import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Finished } from '../../tools/support/program.ts'
import { KIND_NAMES, isKindMissing, REAL_KINDS, type ServerKind } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { TribCluster, writeKeys } from './trib-cluster.ts'

const KINDS = variants<ServerKind>(['slotscope', ...REAL_KINDS], 'slotscope', 'valkey-8')
const KEYS = 60

/** What goes out of a cluster and comes back: all of it, or a refusal that says what is missing. */
describe.each(KINDS)('backup and restore: %s', (kind) => {
  describe.skipIf(isKindMissing(kind, 'trib backup on real servers'))(KIND_NAMES[kind], () => {
    let cluster: TribCluster
    let folder: string

    beforeAll(async () => {
      cluster = await TribCluster.start(kind, { primaries: 3 })
      folder = mkdtempSync(join(tmpdir(), 'slotscope-data-'))
      const client = cluster.client()
      await writeKeys(client, KEYS)
      client.disconnect()
    }, 60_000)
    afterAll(async () => {
      await cluster.stop()
      rmSync(folder, { recursive: true, force: true })
    })

    const flush = (): Promise<unknown> => Promise.all(cluster.nodes.map((node) => node.call('flushall')))
    const all = ({ stdout, stderr }: Finished): string => stdout + stderr

    it('is incomplete, and says so, where a user may read some keys only', async () => {
      for (const node of cluster.nodes) await node.call('acl', 'setuser', 'some', 'on', '>secret', '+@all', '~key:1*')
      const path = join(folder, 'some')
      const kept = await cluster.trib('backup', '--user', 'some', '--pass', 'secret', cluster.address(0), path)
      expect(kept.code, all(kept)).toBe(1)
      expect(kept.stderr).toMatch(/\[ERR\] Node 127\.0\.0\.1:\d+ did not return key key:\d+: NOPERM/)
      expect(kept.stderr).toContain('*** The backup is incomplete.')
      expect(kept.stdout).not.toContain('[OK] Backup')
      expect(readdirSync(path).every((name) => name.endsWith('.part'))).toBe(true)
      expect((await cluster.trib('restore', cluster.address(0), path)).stderr).toContain(
        'was not finished: keys are missing',
      )
    }, 60_000)

    it('needs no right but to read the keys', async () => {
      for (const node of cluster.nodes)
        await node.call(
          'acl',
          'setuser',
          'reader',
          'on',
          '>secret',
          '-@all',
          '+cluster',
          '+scan',
          '+dump',
          '+pttl',
          '~*',
        )
      const kept = await cluster.trib(
        'backup',
        '--user',
        'reader',
        '--pass',
        'secret',
        cluster.address(0),
        join(folder, 'reader'),
      )
      expect(kept.code, all(kept)).toBe(0)
      expect(keysIn(join(folder, 'reader')).size).toBe(KEYS)
    }, 60_000)

    it('keeps expiries as the moments they are', async () => {
      const client = cluster.client()
      await client.set('soon', 'over', 'PX', 6000)
      await client.set('late', 'there', 'PX', 600_000)
      const path = join(folder, 'expiries')
      expect((await cluster.trib('backup', cluster.address(0), path)).code).toBe(0)
      await until('the first has expired', async () => (await client.exists('soon')) === 0)
      await flush()
      const restored = await cluster.trib('restore', cluster.address(0), path)
      expect(restored.code, all(restored)).toBe(0)
      expect(restored.stdout).toContain('[WARNING] Left out: 1 key that expired since the backup.')
      expect(await client.exists('soon')).toBe(0)
      const ttlMs = await client.pttl('late')
      expect(ttlMs).toBeGreaterThan(500_000)
      expect(ttlMs).toBeLessThan(600_000 - 5500)
      expect(await cluster.keyTotal()).toBe(KEYS + 1)
      expect((await cluster.trib('restore', '--renew-ttl', cluster.address(0), path)).stdout).toContain(
        '[OK] 1 key restored',
      )
      expect(await client.pttl('soon')).toBeGreaterThan(0)
      await Promise.all([client.del('soon'), client.del('late')])
      client.disconnect()
    }, 60_000)

    it('restores nothing when it is asked what it would do', async () => {
      const path = join(folder, 'dry')
      expect((await cluster.trib('backup', cluster.address(0), path)).code).toBe(0)
      await flush()
      const dry = await cluster.trib('restore', '--dry-run', cluster.address(0), path)
      expect(dry.stdout).toContain('Dry run: nothing was changed.')
      expect(await cluster.keyTotal()).toBe(0)
      expect((await cluster.trib('restore', cluster.address(0), path)).code).toBe(0)
    }, 60_000)

    it('takes in keys of a slot that is half moved, and names those nobody can reach', async () => {
      const client = cluster.client()
      const slot = Number(await cluster.nodes[0]!.text('cluster', 'keyslot', '{half}:1'))
      for (let i = 0; i < 4; i++) await client.set(`{half}:${i}`, String(i))
      const source = cluster.nodes.findIndex((_, i) => [5461, 10923, 16384][i]! > slot)
      const target = (source + 1) % 3
      await cluster.nodes[target]!.call('cluster', 'setslot', slot, 'importing', cluster.ids[source]!)
      await cluster.nodes[source]!.call('cluster', 'setslot', slot, 'migrating', cluster.ids[target]!)
      await cluster.nodes[source]!.call(
        'migrate',
        '127.0.0.1',
        cluster.nodes[target]!.port,
        '',
        0,
        5000,
        'KEYS',
        '{half}:0',
        '{half}:1',
      )
      const path = join(folder, 'half')
      const kept = await cluster.trib('backup', cluster.address(0), path)
      expect(kept.code, all(kept)).toBe(0)
      const keys = keysIn(path)
      expect([0, 1, 2, 3].filter((i) => !keys.has(`{half}:${i}`))).toEqual([])

      await cluster.nodes[target]!.call('cluster', 'setslot', slot, 'stable')
      await cluster.nodes[source]!.call('cluster', 'setslot', slot, 'stable')
      const stray = await cluster.trib('backup', cluster.address(0), join(folder, 'stray'))
      expect(stray.code, all(stray)).toBe(1)
      expect(stray.stderr).toContain('2 key(s) are at nodes that do not serve their slot')
      expect((await cluster.trib('fix', '--yes', cluster.address(0))).code).toBe(0)
      expect((await cluster.trib('backup', cluster.address(0), join(folder, 'stray'))).code).toBe(0)
      client.disconnect()
    }, 60_000)

    it('sets aside what an earlier backup into the folder had', async () => {
      const path = join(folder, 'again')
      expect((await cluster.trib('backup', cluster.address(0), path)).code).toBe(0)
      const gone = `keys-127.0.0.1-1-${'0'.repeat(40)}.jsonl`
      writeFileSync(join(path, gone), '["b2xk",0,"AANvbGQLAA=="]\n')
      expect((await cluster.trib('backup', cluster.address(0), path)).stdout).toContain(
        `'${gone}' is from an earlier backup`,
      )
      expect(keysIn(path).has('old')).toBe(false)
      expect(readdirSync(path)).toContain(`${gone}.old`)
    }, 60_000)
  })
})

describe.skipIf(isKindMissing('redis-server', 'servers that refuse commands'))('a server without DUMP or SCAN', () => {
  it.each(['dump', 'scan', 'pttl'])(
    '%s: no backup passes for one',
    async (command) => {
      const cluster = await TribCluster.start('redis-server', {
        primaries: 3,
        extra: ['--rename-command', command, ''],
      })
      const folder = mkdtempSync(join(tmpdir(), 'slotscope-data-'))
      try {
        const client = cluster.client()
        await writeKeys(client, 3)
        client.disconnect()
        const kept = await cluster.trib('backup', cluster.address(0), join(folder, 'none'))
        expect(kept.code, kept.stdout).toBe(1)
        expect(kept.stderr).toMatch(new RegExp(`unknown command '${command}'`, 'i'))
        expect(kept.stderr).toContain('*** The backup is incomplete.')
      } finally {
        await cluster.stop()
        rmSync(folder, { recursive: true, force: true })
      }
    },
    60_000,
  )
})

/** Keys in the files that restore reads. */
function keysIn(folder: string): Set<string> {
  const files = readdirSync(folder).filter((name) => /^keys-.*\.jsonl$/.test(name))
  const lines = files.flatMap((name) =>
    readFileSync(join(folder, name), 'utf8')
      .split('\n')
      .filter((line) => line !== ''),
  )
  return new Set(lines.map((line) => Buffer.from((JSON.parse(line) as [string])[0], 'base64').toString()))
}

describe.skipIf(isKindMissing('valkey-9', 'numbered databases'))('numbered databases', () => {
  let cluster: TribCluster
  let folder: string

  beforeAll(async () => {
    cluster = await TribCluster.start('valkey-9', { primaries: 3, extra: ['--cluster-databases', '4'] })
    folder = mkdtempSync(join(tmpdir(), 'slotscope-data-'))
  }, 60_000)
  afterAll(async () => {
    await cluster.stop()
    rmSync(folder, { recursive: true, force: true })
  })

  /** The same name in three databases, with values that tell which. */
  const write = async (index: number, key: string): Promise<void> => {
    for (const db of [0, 1, 3])
      await inDatabase(cluster.nodes[index]!.port, db, (client) => client.set(key, `in ${db}`))
  }

  it('are counted, kept and restored, each key into its own', async () => {
    const slot = Number(await cluster.nodes[0]!.text('cluster', 'keyslot', 'same'))
    const owner = [5461, 10923, 16384].findIndex((end) => end > slot)
    await write(owner, 'same')
    expect((await cluster.trib('info', cluster.address(0))).stdout).toContain('[OK] 3 keys in 3 masters.')
    const path = join(folder, 'all')
    const kept = await cluster.trib('backup', cluster.address(0), path)
    expect(kept.code, kept.stdout + kept.stderr).toBe(0)
    await cluster.nodes[owner]!.call('flushall')
    const restored = await cluster.trib('restore', cluster.address(0), path)
    expect(restored.stdout, restored.stderr).toContain('[OK] 3 keys restored')
    for (const db of [0, 1, 3])
      expect(await inDatabase(cluster.nodes[owner]!.port, db, (client) => client.get('same'))).toBe(`in ${db}`)
    expect(await inDatabase(cluster.nodes[owner]!.port, 2, (client) => client.dbsize())).toBe(0)
  }, 60_000)

  it('hide no stray key from check, and fix brings it to its own database', async () => {
    const slot = Number(await cluster.nodes[0]!.text('cluster', 'keyslot', 'lost'))
    const owner = [5461, 10923, 16384].findIndex((end) => end > slot)
    const holder = cluster.nodes[(owner + 1) % 3]!
    await holder.call('cluster', 'setslot', slot, 'importing', cluster.ids[owner]!)
    await inDatabase(holder.port, 1, async (client) => {
      await Promise.all([client.call('asking'), client.set('lost', 'in 1')])
    })
    await holder.call('cluster', 'setslot', slot, 'stable')
    const search = '--search-multiple-owners'
    expect((await cluster.trib('check', search, cluster.address(0))).stdout).toContain(
      `[WARNING] Slot ${slot} has 2 owners:`,
    )
    const fixed = await cluster.trib('fix', '--yes', cluster.address(0))
    expect(fixed.code, fixed.stdout + fixed.stderr).toBe(0)
    expect(await inDatabase(cluster.nodes[owner]!.port, 1, (client) => client.get('lost'))).toBe('in 1')
    expect((await cluster.trib('check', search, cluster.address(0))).code).toBe(0)
  }, 60_000)

  it('are refused where there are none, before anything is written', async () => {
    const plain = await TribCluster.start('valkey-9', { primaries: 3 })
    try {
      const refused = await plain.trib('restore', plain.address(0), join(folder, 'all'))
      expect(refused.code).toBe(1)
      expect(refused.stderr).toContain('[ERR] The backup holds keys of database 1')
      expect(await plain.keyTotal()).toBe(0)
    } finally {
      await plain.stop()
    }
  }, 60_000)
})

async function inDatabase<T>(port: number, db: number, act: (client: Redis) => Promise<T>): Promise<T> {
  const client = new Redis({ host: '127.0.0.1', port, db })
  try {
    return await act(client)
  } finally {
    client.disconnect()
  }
}
