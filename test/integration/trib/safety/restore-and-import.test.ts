import { copyFileSync, mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { builtSlotscope, type Finished, isMissing, run, slotscope } from '../../../tools/support/program.ts'
import { type ServerKind, startNode, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { TribCluster } from '../trib-cluster.ts'

const WHAT = 'restores and imports on the newest servers'
const said = ({ stdout, stderr }: Finished): string => stdout + stderr
const library = (name: string, result: number): string =>
  `#!lua name=${name}\nredis.register_function('${name}', function() return ${result} end)`

async function startServer(kind: ServerKind): Promise<TestNode> {
  const [port] = await freePorts(1)
  return startNode(kind, port!, ['--save', ''])
}

async function sendAll(node: TestNode, ...commands: readonly string[]): Promise<void> {
  for (const command of commands) await node.call(...command.split(' '))
}

describe.skipIf((['redis-8.8', 'redis-8.6', 'redis-7.4'] as const).some((kind) => isKindMissing(kind, WHAT)))(
  'a cluster of Redis 8.8',
  () => {
    let cluster: TribCluster
    let source: TestNode
    /** Serves `b`, and all keys with that tag. */
    let owner: TestNode

    beforeAll(async () => {
      ;[cluster, source] = await Promise.all([
        TribCluster.start('redis-8.8', { primaries: 2 }),
        startServer('redis-8.8'),
      ])
      owner = cluster.nodes[0]!
    })
    afterAll(() => Promise.all([cluster.stop(), source.stop()]))
    beforeEach(() => empty(source, ...cluster.nodes))

    const empty = (...nodes: readonly TestNode[]): Promise<unknown> =>
      Promise.all(
        nodes.map((node) =>
          sendAll(
            node,
            'config set min-replicas-to-write 0 maxmemory 0 maxmemory-policy noeviction',
            'flushall',
            'function flush',
          ),
        ),
      )
    const newFolder = (): string => mkdtempSync(join(cluster.journalFolder, 'backup-'))
    const from = (): string[] => [cluster.address(0), '--from', `127.0.0.1:${source.port}`]
    const importLive = (...options: string[]): ImportProcess =>
      new ImportProcess(['import', ...from(), '--live', ...options], cluster.journalFolder)
    /** What a function returns at each primary; null where there is none. */
    const results = (name: string): Promise<unknown[]> =>
      Promise.all(
        cluster.nodes.map((node) =>
          node
            .call('fcall', name, 0)
            .catch((error: unknown) => (/Function not found/.test(String(error)) ? null : error)),
        ),
      )
    const loadEverywhere = (code: string): Promise<unknown> =>
      Promise.all(cluster.nodes.map((node) => node.call('function', 'load', 'replace', code)))

    async function succeed(...args: string[]): Promise<string> {
      const ended = await cluster.trib(...args)
      expect(ended.code, said(ended)).toBe(0)
      return ended.stdout
    }

    async function backUp(): Promise<string> {
      const folder = newFolder()
      await succeed('backup', cluster.address(0), folder)
      return folder
    }

    async function snapshotOf(server: TestNode): Promise<string> {
      const folder = newFolder()
      await server.call('save')
      copyFileSync(join(server.folder, 'dump.rdb'), join(folder, 'dump.rdb'))
      return folder
    }

    describe('that is restored with --replace', () => {
      let folder: string
      beforeEach(async () => {
        await owner.call('set', 'b', 'old')
        folder ??= await backUp()
        await owner.call('set', 'b', 'newer')
      })

      it('needs no answer from a script, and has saved what was overwritten', async () => {
        const output = await succeed('restore', cluster.address(0), folder, '--replace')
        expect(await owner.text('get', 'b')).toBe('old')
        const advice = /1 key overwritten\. To bring the former values back: slotscope trib (.+)/.exec(output)
        expect(advice, output).not.toBeNull()
        await succeed(...advice![1]!.split(' '))
        expect(await owner.text('get', 'b')).toBe('newer')
      })

      it.skipIf(isMissing('script', 'a question at a terminal')).each([
        ['no', 1, 'newer'],
        ['yes', 0, 'old'],
      ])('asks a person, who says %s', async (answer, code, left) => {
        const command = `"${process.execPath}" "${builtSlotscope()}" trib restore ${cluster.address(0)} "${folder}" --replace`
        const asked = await run('script', ['-qec', command, '/dev/null'], {
          input: `${answer}\n`,
          env: { XDG_DATA_HOME: cluster.journalFolder },
        })
        expect(asked.stdout).toContain("Overwrite 1 key? (type 'yes' to accept): ")
        expect([asked.code, await owner.text('get', 'b')]).toEqual([code, left])
      })

      it('is told in a dry run what would be overwritten', async () => {
        expect(await succeed('restore', cluster.address(0), folder, '--replace', '--dry-run')).toContain(
          '0 keys would be restored where there are none, and 1 would be overwritten.',
        )
        expect(await owner.text('get', 'b')).toBe('newer')
      })
    })

    it('is restored where the data folder cannot be written, and names that folder for other changes', async () => {
      await owner.call('set', 'b', 'value')
      const folder = await backUp()
      await owner.call('del', 'b')
      const env = { XDG_DATA_HOME: '/dev/null', TMPDIR: newFolder() }
      expect(await slotscope(['trib', 'restore', cluster.address(0), folder], { env })).toMatchObject({
        code: 0,
        stdout: expect.stringContaining(`--journal-dir ${env.TMPDIR}`),
      })
      expect(await owner.text('get', 'b')).toBe('value')
      expect(await slotscope(['trib', 'import', ...from()], { env })).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('[ERR] The journal cannot be kept in /dev/null/slotscope/trib'),
      })
    })

    it.each([
      ['redis-7.4', [], true],
      ['redis-7.4', ['--copy'], false],
      ['redis-8.8', [], false],
    ] as const)(
      'says in the plan of an import from %s %j whether keys could go back',
      async (kind, options, isFinal) => {
        const server = await startServer(kind)
        onTestFinished(() => server.stop())
        await server.call('set', 'b', 'value')
        const plan = await succeed(
          'import',
          cluster.address(0),
          '--from',
          `127.0.0.1:${server.port}`,
          '--dry-run',
          ...options,
        )
        expect(plan.includes('This move cannot be rolled back')).toBe(isFinal)
      },
    )

    describe('gets function libraries at every primary', () => {
      it('from a backup, and not from an earlier one in the same folder', async () => {
        await loadEverywhere(library('mine', 1))
        const folder = await backUp()
        await empty(...cluster.nodes)
        await succeed('restore', cluster.address(0), folder)
        expect(await results('mine')).toEqual([1, 1])
        await empty(...cluster.nodes)
        await succeed('backup', cluster.address(0), folder)
        await succeed('restore', cluster.address(0), folder)
        expect(await results('mine')).toEqual([null, null])
      })

      it.each([
        ['that copies', ['--copy']],
        ['that moves', []],
      ])('from an import %s', async (_, options) => {
        await source.call('function', 'load', library('mine', 1))
        await succeed('import', ...from(), ...options)
        expect(await results('mine')).toEqual([1, 1])
      })

      it('but keeps its own code, unless that is to be replaced, and then saves it', async () => {
        await source.call('function', 'load', library('mine', 1))
        await cluster.nodes[1]!.call('function', 'load', library('mine', 2))
        const warning = `[WARNING] Function library mine is left out: ${cluster.address(1)} has other code`
        expect(await succeed('import', ...from(), '--dry-run')).toContain(warning)
        const live = await succeed('import', ...from(), '--live', '--yes')
        expect([live.includes(warning), live.includes('has all of'), await results('mine')]).toEqual([
          true,
          false,
          [null, 2],
        ])
        const aside = /are saved in (\S+)/.exec(await succeed('import', ...from(), '--replace'))![1]!
        expect(await results('mine')).toEqual([1, 1])
        await succeed('restore', cluster.address(0), aside, '--replace')
        expect(await results('mine')).toEqual([2, 2])
      })

      it('from a live import, which follows their changes and leaves them when it is taken back', async () => {
        for (const name of ['changed', 'deleted']) await source.call('function', 'load', library(name, 1))
        await loadEverywhere(library('own', 3))
        const live = importLive()
        await live.says('now follows')
        expect(await results('deleted')).toEqual([1, 1])
        await source.call('function', 'load', 'replace', library('changed', 2))
        await source.call('function', 'delete', 'deleted')
        live.answer('yes')
        expect(await live.end(), live.output).toBe(0)
        expect([await results('changed'), await results('deleted')]).toEqual([
          [2, 2],
          [null, null],
        ])
        await succeed('rollback', live.operation!)
        expect([await results('changed'), await results('own')]).toEqual([
          [2, 2],
          [3, 3],
        ])
      })
    })

    describe('is restored from the RDB file of', () => {
      const STREAM = [
        'xadd {b}s 1-1 f v',
        'xadd {b}s 2-1 f v',
        'xgroup create {b}s g 0',
        'xreadgroup group g c streams {b}s >',
        'xadd {b}s idmp p i * f v',
      ]
      const OF_BOTH = [...STREAM, 'vadd {b}v values 2 1 2 e', 'hsetex {b}h ex 1000 fields 1 f v', 'set {b}t v ex 1000']
      const NEWEST = ['xnack {b}s g fail ids 1 1-1', `arset {b}a 5 short 1 3.5 ${'long'.repeat(20)}`, 'arinsert {b}i x']
      const READS = ['xinfo stream {b}s full', 'vemb {b}v e', 'hpexpiretime {b}h fields 1 f', 'get {b}t']
      const read = (node: TestNode, commands: readonly string[]): Promise<unknown[]> =>
        Promise.all(commands.map((command) => node.call(...command.split(' '))))

      it('8.8, with every type and its functions', async () => {
        await sendAll(source, ...OF_BOTH, ...NEWEST)
        await source.call('function', 'load', library('mine', 1))
        await succeed('restore', cluster.address(0), await snapshotOf(source))
        const reads = [...READS, 'argetrange {b}a 0 9', 'arnext {b}i']
        expect(await read(owner, reads)).toEqual(await read(source, reads))
        expect(await results('mine')).toEqual([1, 1])
      })

      it('8.6', async () => {
        const older = await startServer('redis-8.6')
        onTestFinished(() => older.stop())
        await sendAll(older, ...OF_BOTH)
        await succeed('restore', cluster.address(0), await snapshotOf(older))
        const reads = [...READS.slice(1), 'xrange {b}s - +', 'xpending {b}s g', 'xadd {b}s idmp p i * f v']
        expect(await read(owner, reads)).toEqual(await read(older, reads))
      })
    })

    it('gives its keys to built-in nodes, which read its format', async () => {
      const builtIn = await TribCluster.start('slotscope', { primaries: 1 })
      onTestFinished(() => builtIn.stop())
      await owner.call('set', 'b', 'value')
      const { code, stderr } = await builtIn.trib('restore', builtIn.address(0), await backUp())
      expect([code, stderr, await builtIn.nodes[0]!.call('get', 'b')]).toEqual([0, '', 'value'])
    })

    describe('refuses before anything changes', () => {
      const total = async (nodes: readonly TestNode[]): Promise<number> =>
        (await Promise.all(nodes.map((node) => node.call('dbsize')))).reduce<number>(
          (sum, size) => sum + Number(size),
          0,
        )

      it('to give Redis 7.4 a key that commands cannot write, also in a dry run', async () => {
        const older = await TribCluster.start('redis-7.4', { primaries: 1 })
        onTestFinished(() => older.stop())
        for (const node of [owner, source]) await node.call('arset', 'b', 0, 'value')
        await source.call('function', 'load', library('mine', 1))
        const ways = [
          ['restore', older.address(0), await backUp()],
          ['restore', older.address(0), await snapshotOf(source)],
          ['import', older.address(0), '--from', `127.0.0.1:${source.port}`],
        ]
        for (const args of [...ways, ...ways.map((way) => [...way, '--dry-run'])]) {
          const refused = await older.trib(...args)
          expect([refused.code, refused.stderr], args.join(' ')).toEqual([
            1,
            expect.stringContaining('cannot load keys of type array'),
          ])
        }
        expect([
          await total(older.nodes),
          await older.nodes[0]!.call('function', 'list'),
          await total([source]),
        ]).toEqual([0, [], 1])
      })

      it.each(['noeviction', 'allkeys-lru'])('keys that it has no room for: %s', async (policy) => {
        // They shrink to a hundredth in a payload.
        await source.call('eval', "for i = 1, 300 do redis.call('set', '{b}' .. i, string.rep('x', 30000)) end", 0)
        const usedBytes = Number(/used_memory:(\d+)/.exec(await owner.text('info', 'memory'))![1])
        await owner.call('config', 'set', 'maxmemory', usedBytes + 3_000_000, 'maxmemory-policy', policy)
        const restore = ['restore', cluster.address(0), await snapshotOf(source)]
        for (const args of [
          restore,
          [...restore, '--dry-run'],
          ['import', ...from()],
          ['import', ...from(), '--live', '--yes'],
        ]) {
          const refused = await cluster.trib(...args)
          expect([refused.code, refused.stderr], args.join(' ')).toEqual([
            1,
            expect.stringContaining('left under maxmemory'),
          ])
        }
        expect([await total(cluster.nodes), await total([source])]).toEqual([0, 300])
        if (policy !== 'noeviction')
          expect(await succeed(...restore, '--allow-eviction')).toContain('It will evict keys')
      })
    })

    describe('that loses keys while they arrive', () => {
      const KEY_COUNT = 2000
      const fill = (): Promise<unknown> =>
        source.call('eval', `for i = 1, ${KEY_COUNT} do redis.call('set', '{b}' .. i, i) end`, 0)

      /** Runs trib slowly, and does something to the cluster once the first keys are there. */
      async function meanwhile(
        args: readonly string[],
        act: () => Promise<unknown>,
      ): Promise<{ code: number | null; output: string }> {
        const running = new ImportProcess([...args, '--throttle', '1000'], cluster.journalFolder)
        // The very first is only an import's probe, which is sent again.
        await until('keys arrive', async () => Number(await owner.call('dbsize')) > 10, 30_000)
        await act()
        return { code: await running.end(), output: running.output }
      }

      it.each(['restore', 'import', 'import --copy', 'import --live --yes'])(
        'fails the verification of %s, which names the slot',
        async (way) => {
          await fill()
          const args =
            way === 'restore'
              ? ['restore', cluster.address(0), await snapshotOf(source)]
              : [...way.split(' '), ...from()]
          await owner.call('save')
          // A live import notices a flush, and copies again. Loading an older snapshot leaves no such trace.
          const { code, output } = await meanwhile(args, () =>
            way.includes('--live') ? owner.call('debug', 'reload', 'nosave') : owner.call('flushall'),
          )
          expect([code, output]).toEqual([
            1,
            expect.stringMatching(/Verification failed: \d+ keys? unaccounted for, in slot 3300\./),
          ])
          expect(output).not.toMatch(/\[OK\] (Verified|\d+ keys)/)
        },
      )

      it('passes it if a client has deleted them, and says what was verified', async () => {
        await fill()
        const { code, output } = await meanwhile(['restore', cluster.address(0), await snapshotOf(source)], async () =>
          owner.call('del', await owner.text('randomkey')),
        )
        expect([code, await owner.call('dbsize')], output).toEqual([0, KEY_COUNT - 1])
        expect(output).toContain(`Of the ${KEY_COUNT} keys that were to arrive`)
      })
    })

    describe('that follows a stream', () => {
      const infoOf = (node: TestNode): Promise<unknown> => node.call('xinfo', 'stream', 'b', 'full')
      const fieldOf = async (node: TestNode, name: string): Promise<unknown> => {
        const info = (await infoOf(node)) as unknown[]
        return info[info.indexOf(name) + 1]
      }
      // Long and repeated values are compressed in a payload, and numbers as names are encoded.
      beforeEach(() =>
        sendAll(
          source,
          `xadd b 1-1 f ${'v'.repeat(20_000)}`,
          'xadd b 2-1 f v',
          'xgroup create b 70000 0',
          'xreadgroup group 70000 7 streams b >',
        ),
      )

      it.each(['xnack b 70000 fail ids 1 1-1', 'xcfgset b idmp-maxsize 7', 'xidmprecord b p i 2-1'])(
        'has the effect of %s after the switch-over',
        async (command) => {
          await sendAll(source, 'xcfgset b idmp-duration 86400', 'xadd b * f v')
          const live = importLive()
          await live.says('now follows')
          await sendAll(source, command.replace('2-1', String(await fieldOf(source, 'last-generated-id'))))
          live.answer('yes')
          expect(await live.end(), live.output).toBe(0)
          expect(await infoOf(owner)).toEqual(await infoOf(source))
        },
      )

      it("takes a copy whose producer ids have expired for its own, and a client's change for the client's", async () => {
        await sendAll(source, 'xnack b 70000 fail ids 1 1-1', 'xcfgset b idmp-duration 2')
        const live = importLive()
        await live.says('now follows')
        await sendAll(source, 'xadd b idmp p i * f v')
        await until('the id is copied', async () => (await fieldOf(owner, 'iids-added')) === 1)
        await until('it has expired', async () => (await fieldOf(owner, 'iids-tracked')) === 0, 20_000)
        await sendAll(source, 'xadd b * f v')
        await until(
          'the next entry is copied',
          async () => live.output.includes('have changed there') || (await owner.call('xlen', 'b')) === 4,
        )
        expect(live.output).not.toContain('have changed there')
        await sendAll(owner, 'xcfgset b idmp-maxsize 7')
        await sendAll(source, 'xadd b * f v')
        await live.says('have changed there: b')
        expect(await fieldOf(owner, 'idmp-maxsize')).toBe(7)
      })
    })
  },
)
