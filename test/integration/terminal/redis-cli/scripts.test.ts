import { mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { PassThrough, Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { cliCommand } from '../../../../src-main/cli/cli.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { builtSlotscope, type Finished, isMissing, run } from '../../../tools/support/program.ts'
import { TribCluster } from '../../trib/trib-cluster.ts'

let cluster: TribCluster | undefined
let folder: string

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-scripts-'))
  symlinkSync(builtSlotscope(), join(folder, 'slotscope'))
})
afterAll(() => rmSync(folder, { recursive: true }))

function shell(script: string, program = 'bash'): Promise<Finished> {
  return run(program, ['-c', `cd ${folder}; ${script}`], {
    env: {
      PATH: `${folder}:${dirname(process.execPath)}:${process.env['PATH']}`,
      PORT: String(cluster?.nodes[0]!.port),
      TERM: 'vt100',
      HOME: folder,
      XDG_DATA_HOME: join(folder, 'data'),
    },
  })
}

/** A script that was written for redis-cli, with only the name exchanged. */
const exchanged = (script: string): Promise<Finished> => shell(script.replaceAll('redis-cli', 'slotscope cli'))
const LOAD = `seq 3000 | awk '{ printf "SET user:%s größe%s EX 900\\r\\n", $1, $1 }' > keys.txt; redis-cli -p $PORT --pipe < keys.txt`

describe.skipIf(isMissing('redis-server', 'shell scripts on a cluster'))(
  'shell scripts for redis-cli, on a cluster',
  () => {
    const flush = (): Promise<unknown> => Promise.all(cluster!.nodes.map((node) => node.call('flushall')))
    beforeAll(
      async () =>
        void (cluster = await TribCluster.start('redis-server', {
          primaries: 3,
          extra: ['--repl-diskless-sync-delay', '0', '--cluster-node-timeout', '15000'],
        })),
    )
    beforeEach(async () => void (await flush()))
    afterAll(() => cluster!.stop())

    it.each([
      ['-x', 'printf "a\\0b\\n" | redis-cli -c -p $PORT -x set a; redis-cli -c -p $PORT --no-raw get a'],
      [
        '--eval',
        `echo "return redis.call('incrby', KEYS[1], ARGV[1])" > add.lua; redis-cli -c -p $PORT --eval add.lua a , 5`,
      ],
      [
        '--cluster call',
        'REDISCLI_CLUSTER_YES=1 redis-cli --cluster-only-masters --cluster call 127.0.0.1:$PORT config get maxmemory --cluster-yes | sort',
      ],
      [
        '-x with --cluster call',
        'echo "return 1" | redis-cli -x --cluster call 127.0.0.1:$PORT script load | grep -v Calling | grep . | sort',
      ],
      [
        'a health check',
        'redis-cli -p $PORT ping | grep -q PONG && redis-cli -p $PORT cluster info | grep cluster_state:ok; redis-cli -s $PWD/none ping || echo unhealthy',
      ],
      [
        'a file of commands',
        `seq 200 | awk '{ print "incr n" $1 % 7; print "get k" $1; if ($1 % 100 == 0) print "dbsize\\nlpush n1 x\\nset k" $1 "\\nmget a b" }' > lines; redis-cli -c -h localhost -p $PORT < lines; redis-cli -p $PORT < lines`,
      ],
    ])('print the same with the name exchanged: %s', async (_, script) => {
      const real = await shell(script)
      await flush()
      expect(await exchanged(script)).toEqual({ ...real, code: 0 })
    })

    it('reach all primaries, where redis-cli reaches one: --pipe < file, --scan | xargs, --bigkeys, --eval', async () => {
      expect([(await shell(LOAD)).code, (await cluster!.keyTotal()) < 1100]).toEqual([1, true])
      expect(await exchanged(LOAD)).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('errors: 0, replies: 3000\n'),
      })
      expect(
        (await exchanged("redis-cli -p $PORT --scan --pattern 'user:[1-4]' | xargs -n 1 redis-cli -c -p $PORT del"))
          .stdout,
      ).toBe('1\n'.repeat(4))
      expect(
        (
          await exchanged(
            'redis-cli -p $PORT --scan | sort -u | wc -l; redis-cli -p $PORT --bigkeys | grep ^Sampled; echo "return KEYS" > k.lua; redis-cli -p $PORT --eval k.lua a',
          )
        ).stdout,
      ).toBe('2996\nSampled 2996 keys in the keyspace!\na\n')
    })

    it('--rdb saves every shard, and trib restores them', async () => {
      expect((await exchanged(`${LOAD} && mkdir saved && redis-cli -p $PORT --rdb saved/dump.rdb`)).code).toBe(0)
      expect(readdirSync(join(folder, 'saved')).sort()).toEqual(['dump-shard2.rdb', 'dump-shard3.rdb', 'dump.rdb'])
      await flush()
      expect(await shell('slotscope trib --no-auth-warning restore 127.0.0.1:$PORT saved')).toMatchObject({
        code: 0,
        stderr: '',
        stdout: expect.stringContaining('3000 keys restored'),
      })
    })

    it('--pipe keeps the order within slots that move back and forth, and runs each command once', async () => {
      const { ids, nodes } = cluster!
      const tags = [0, 1, 2, 3].map((slot) => `{${tagOfSlot(slot)}}`)
      let isMoving = true
      let count = 0
      // Each number passes through a new key, which a moving slot has at its target, into an old one.
      async function* commands(): AsyncGenerator<Buffer> {
        for (; isMoving; await sleep(5))
          yield Buffer.from(
            Array.from({ length: 10 }, () => ++count)
              .flatMap((n) => tags.map((tag) => `rpush ${tag}${n} ${n} stays\nlmove ${tag}${n} ${tag}all left right\n`))
              .join(''),
          )
      }
      const [stdout, stderr] = [new PassThrough(), new PassThrough()]
      const piping = cliCommand(['-p', String(nodes[2]!.port), '--pipe'], {
        stdin: Readable.from(commands()),
        stdout,
        stderr,
        env: {},
        isTty: false,
      })
      try {
        for (const to of [1, 0])
          expect(
            (
              await cluster!.trib(
                'reshard',
                '--ranges',
                '0-3',
                '--to',
                ids[to]!,
                '--pipeline',
                '20',
                '--yes',
                cluster!.address(2),
              )
            ).code,
          ).toBe(0)
      } finally {
        isMoving = false
      }
      expect([await piping, String(stderr.read() ?? '')]).toEqual([0, ''])
      for (const tag of tags)
        expect(await nodes[0]!.text('lrange', `${tag}all`, 0, -1)).toBe(
          Array.from({ length: count }, (_, i) => i + 1).join(),
        )
      expect((await nodes[0]!.text('info', 'errorstats')) + (await nodes[1]!.text('info', 'errorstats'))).toContain(
        'errorstat_ASK',
      )
    })
  },
)

describe('Tab completes', () => {
  it.skipIf(isMissing('bash', 'completion in bash'))('in bash', async () => {
    const complete = (line: string): string =>
      `COMP_WORDS=(slotscope ${line}); COMP_CWORD=$((\${#COMP_WORDS[@]} - 1)); _slotscope; echo "\${COMPREPLY[*]}"`
    expect(
      (await shell(`eval "$(slotscope completion bash)"; ${complete('trib res')}; ${complete("completion ''")}`)).stdout
        .split(/\s/)
        .sort()
        .join(' ')
        .trim(),
    ).toBe('bash fish reshard restart restore resume zsh')
  })

  it.skipIf(isMissing('fish', 'completion in fish'))('in fish', async () => {
    expect(
      (
        await shell(
          'slotscope completion fish | source; complete -C "slotscope cli --big"; complete -C "slotscope san"',
          'fish',
        )
      ).stdout,
    ).toBe('--bigkeys\nsandbox\n')
  })

  it.skipIf(isMissing('zsh', 'completion in zsh'))('in zsh', async () => {
    writeFileSync(
      join(folder, '.zshrc'),
      'autoload -U compinit; compinit -u -D; eval "$(slotscope completion zsh)"; PROMPT="ready>"',
    )
    expect(
      (
        await shell(
          `zmodload zsh/zpty; zpty z zsh -i; zpty -r z seen '*ready>*'; zpty -w -n z $'slotscope cli --big\\t'; zpty -r z seen '*keys*'; zpty -d z; print $seen`,
          'zsh',
        )
      ).stdout,
    ).toContain('--bigkeys')
  })
})

it.skipIf(isMissing('groff', 'the manual page'))(
  'the manual page is set without a warning, and has every subcommand',
  async () => {
    const { stdout, stderr } = await run('groff', ['-k', '-man', '-ww', '-Tutf8', '-P-cbou', 'out/slotscope.1'])
    expect(stderr).toBe('')
    for (const words of ['SLOTSCOPE CLI', '--pipe-timeout', 'trib reshard', 'sandbox up', '--masters'])
      expect(stdout).toContain(words)
  },
)
