import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import type { NodeAddress } from '../../../src-main/shared/address.ts'
import { DEFAULT_MOVE_SETTINGS, importKeysFrom, resumeOperation, TribRefusal } from '../../../src-main/trib/api.ts'
import { type Finished, slotscope } from '../../tools/support/program.ts'
import { startNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, KIND_NAMES, type ServerKind } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { runTrib } from './built-trib.ts'
import { TribCluster } from './trib-cluster.ts'

const KINDS: readonly ServerKind[] = ['redis-server', 'redis-8', 'valkey-9']
const KEYS = 2000
const SECRET = 'source-secret'

/** An import from a server with a password, stopped half way: it can be gone on with, and taken back. */
describe.each(variants(KINDS, 'redis-8'))('an interrupted import: %s', (kind) => {
  describe.skipIf(isKindMissing(kind, 'trib import on real servers'))(KIND_NAMES[kind], () => {
    let cluster: TribCluster
    let standalone: TestNode
    let dataHome: string

    beforeAll(async () => {
      cluster = await TribCluster.start(kind, { primaries: 3 })
      ;[standalone] = (await startNodes(kind, 1, ['--save', ''])) as [TestNode]
      await standalone.call('config', 'set', 'requirepass', SECRET)
      await standalone.call('auth', SECRET)
    })
    afterAll(async () => {
      await cluster.stop()
      await standalone.stop()
    })
    beforeEach(async () => {
      dataHome = mkdtempSync(join(tmpdir(), 'slotscope-import-'))
      for (const node of [standalone, ...cluster.nodes]) await node.call('flushall')
      for (let i = 0; i < KEYS; i++) void standalone.call('set', `imp:${i}`, `v${i}`)
      await standalone.call('set', 'lasting', 'v', 'px', 900_000)
      return () => rmSync(dataHome, { recursive: true, force: true })
    })

    const trib = (...args: string[]): Promise<Finished> => runTrib(args, dataHome)

    /** @returns the operation's name */
    async function interrupted(...options: string[]): Promise<{ operation: string; stderr: string }> {
      // A second Ctrl-C would end it at once.
      let isStopped = false
      const { code, stderr } = await slotscope(
        [
          'trib',
          'import',
          '--from',
          `127.0.0.1:${standalone.port}`,
          '--from-pass',
          SECRET,
          '--throttle',
          '1500',
          ...options,
          cluster.address(0),
        ],
        {
          env: { XDG_DATA_HOME: dataHome },
          onOutput: (text, child) => {
            if (isStopped || !text.includes('Migrating imp:')) return
            isStopped = child.kill('SIGINT')
          },
        },
      )
      expect(code, stderr).toBe(1)
      return { operation: /trib resume (\S+)/.exec(stderr)![1]!, stderr }
    }

    it('is resumed with the secrets that the advice names', async () => {
      const { operation, stderr } = await interrupted()
      expect(stderr).toContain("need the source's credentials again: --from-user and --from-pass")
      const here = await cluster.keyTotal()
      expect(here).toBeGreaterThan(0)
      expect(here).toBeLessThan(KEYS)
      const locked = await trib('resume', operation)
      expect(locked.stderr).toContain('It is the server that keys are imported from: give --from-user and --from-pass')
      const resumed = await trib('resume', operation, '--from-pass', SECRET)
      expect(resumed.code, resumed.stderr).toBe(0)
      expect(await cluster.keyTotal()).toBe(KEYS + 1)
      expect(await standalone.text('dbsize')).toBe('0')
      expect(written(dataHome)).not.toContain(SECRET)
    })

    it('is rolled back: every key is at the source again, as clients left it', async () => {
      const { operation } = await interrupted()
      const client = cluster.client()
      const moved = ((await Promise.all(cluster.nodes.map((node) => node.call('keys', 'imp:*')))) as string[][]).flat()
      await client.set(moved[0]!, 'changed in the cluster')
      await client.set('own', 'the cluster had this')
      const back = await slotscope(['trib', 'rollback', operation], {
        env: { XDG_DATA_HOME: dataHome, SLOTSCOPE_FROM_AUTH: SECRET },
      })
      expect(back.code, back.stderr).toBe(0)
      expect(back.stdout).toContain(`[OK] Operation ${operation} is rolled back.`)
      expect(await standalone.text('dbsize')).toBe(String(KEYS + 1))
      expect(await standalone.text('get', moved[0]!)).toBe('changed in the cluster')
      expect(Number(await standalone.text('pttl', 'lasting'))).toBeGreaterThan(800_000)
      expect(await cluster.keyTotal()).toBe(1)
      client.disconnect()
    })

    it('does not take the place of keys the source has again', async () => {
      const { operation } = await interrupted()
      const moved = ((await Promise.all(cluster.nodes.map((node) => node.call('keys', 'imp:*')))) as string[][]).flat()
      await standalone.call('set', moved[0]!, 'new at the source')
      const back = await trib('rollback', operation, '--from-pass', SECRET)
      expect(back.code).toBe(1)
      expect(back.stderr).toContain('*** 1 key(s) stay in the cluster')
      expect(back.stderr).toContain(`- ${moved[0]!}`)
      expect(back.stdout).not.toContain('rolled back')
      expect(await standalone.text('get', moved[0]!)).toBe('new at the source')
      await standalone.call('del', moved[0]!)
      expect((await trib('rollback', operation, '--from-pass', SECRET)).code).toBe(0)
      expect(await cluster.keyTotal()).toBe(0)
    })

    it('with --copy leaves alone what clients changed, and says what a rollback leaves', async () => {
      const { operation } = await interrupted('--copy', '--replace')
      const copied = ((await Promise.all(cluster.nodes.map((node) => node.call('keys', 'imp:*')))) as string[][]).flat()
      const client = cluster.client()
      await client.set(copied[0]!, 'changed in the cluster')
      const resumed = await trib('resume', operation, '--from-pass', SECRET)
      expect(resumed.code, resumed.stderr).toBe(0)
      expect(await client.get(copied[0]!)).toBe('changed in the cluster')
      expect(await cluster.keyTotal()).toBe(KEYS + 1)
      client.disconnect()

      for (const node of cluster.nodes) await node.call('flushall')
      const second = await interrupted('--copy')
      const here = await cluster.keyTotal()
      const back = await trib('rollback', second.operation, '--from-pass', SECRET)
      expect(back.stdout).toContain('Clients may have changed the copies in the cluster, so they stay')
      expect(back.stdout).not.toMatch(/Undone|rolled back/)
      expect(await cluster.keyTotal()).toBe(here)
    })

    it('fails where a user may not see the keys', async () => {
      await standalone.call('acl', 'setuser', 'some', 'on', '>x', '+@all', '-scan', '~*')
      const refused = await trib(
        'import',
        '--from',
        `127.0.0.1:${standalone.port}`,
        '--from-user',
        'some',
        '--from-pass',
        'x',
        cluster.address(0),
      )
      expect(refused.code).toBe(1)
      expect(refused.stderr).toContain('replied to SCAN: NOPERM')
      expect(await cluster.keyTotal()).toBe(0)
    })
  })
})

/** All that was written down. */
function written(folder: string): string {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((file) => file.isFile())
  return files.map((file) => readFileSync(join(file.parentPath, file.name), 'utf8')).join('\n')
}

describe.each(variants(KINDS, 'valkey-9'))('keys that arrive without a word: %s', (kind) => {
  let cluster: TribCluster
  let standalone: TestNode
  const journalFolder = mkdtempSync(join(tmpdir(), 'slotscope-import-'))
  afterEach(async () => {
    await cluster.stop()
    await standalone.stop()
    rmSync(journalFolder, { recursive: true, force: true })
  })

  it.skipIf(isKindMissing(kind, 'imports that time out')).each([false, true])(
    'are known the next time (copy: %s)',
    async (copy) => {
      cluster = await TribCluster.start(kind, { primaries: 3 })
      ;[standalone] = (await startNodes(kind, 1, ['--save', ''])) as [TestNode]
      // All are for the node that sleeps. The first goes alone, and times out.
      const names = Array.from({ length: 200 }, (_, i) => `imp:${i}`)
        .toSorted((a, b) => keySlot(a) - keySlot(b))
        .slice(0, 30)
      for (const name of names) await standalone.call('set', name, 'value')
      const sleeper = cluster.nodes[0]!.process.child
      // What it is sent meanwhile waits in its socket, and is done when it wakes up; the source has given up by then.
      const sleepAtMigrate = async (): Promise<void> => {
        await until('the first MIGRATE waits', async () =>
          /flags=\w*b\w* .*cmd=migrate/.test(await standalone.text('client', 'list')),
        )
        sleeper.kill('SIGSTOP')
        setTimeout(() => sleeper.kill('SIGCONT'), 1200)
        await standalone.call('client', 'unpause')
      }
      await standalone.call('client', 'pause', 30_000, 'write')
      const [seed, source] = [cluster.nodes[1]!, standalone].map(({ port }) => ({ host: '127.0.0.1', port })) as [
        NodeAddress,
        NodeAddress,
      ]
      const request = {
        seed,
        source,
        copy,
        journalFolder,
        settings: { ...DEFAULT_MOVE_SETTINGS, migrateTimeoutMs: 300 },
      }
      const [failure] = await Promise.all([
        importKeysFrom({ ...request, onEvent: () => undefined }).then(
          () => undefined,
          (error: unknown) => error,
        ),
        sleepAtMigrate(),
      ])
      expect(failure).toBeInstanceOf(TribRefusal)
      expect((failure as TribRefusal).message).toContain('IOERR')
      await until('the late key is there', async () => (await cluster.nodes[0]!.call('dbsize')) === 30)
      await resumeOperation((failure as TribRefusal).operationId!, { journalFolder, onEvent: () => undefined })
      expect(await cluster.keyTotal()).toBe(30)
      expect(await standalone.call('dbsize')).toBe(copy ? 30 : 0)
    },
  )
})
