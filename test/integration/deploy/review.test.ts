import { chmodSync, cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { found, linesOf, reviewOf } from '../../unit/deploy/review/reviewing.ts'
import { ACL_FILES, LOGINS, pairOf, withUsers } from '../../unit/deploy/review/server-cases.ts'
import { SCRIPTS } from '../../unit/deploy/review/shell-scripts.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing, run, slotscope, start } from '../../tools/support/program.ts'
import { SAVED_FORMS } from '../../tools/support/saved-forms.ts'
import {
  ALL_REAL_KINDS,
  cliProgram,
  isKindMissing,
  isValkey,
  KIND_NAMES,
  type RealKind,
  serverProgram,
} from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'

const INPUTS = join(import.meta.dirname, '../../unit/deploy/review/inputs')
const parent = mkdtempSync(join(tmpdir(), 'slotscope-review-'))
const newFolder = (): string => mkdtempSync(join(parent, 'in'))
afterAll(() => rmSync(parent, { recursive: true }))

describe('slotscope review', () => {
  it.each<[string, number, RegExp, RegExp?]>([
    [
      'trailing-comment',
      1,
      /\[ERR\] 24801\/redis.conf.*line 3, cluster-enabled: a comment must have a line of its own/,
    ],
    ['misspelt-setting', 1, /\[ERR\] .*line 4, cluster-node-timout: there is no such setting/],
    ['daemonize-in-container', 1, /\[ERR\] a, b, c: .*the container ends at once/],
    ['mount-from-wrong-folder', 1, /\[ERR\] a, b, c: conf\/redis.conf is mounted but does not exist/],
    ['published-port-unused', 1, /\[ERR\] a, b, c: Nothing listens .*24801 ≠ 6379/],
    ['built-image', 1, /\[ERR\] a, b, c: Port 24801 of the machine is taken twice/],
    ['built-and-named', 0, /^c {2}port 24801, bus 34801/m, /Cluster mode is off/],
    [
      'sentinel',
      0,
      /^watch {2}sentinel, port 26379[^]*Primaries: 1. Replicas: 1. Sentinels: 1./m,
      /trib create|Cluster mode/,
    ],
    ['shared-network', 0, /announces 127.0.0.1:24803[^]*\[OK\] Nothing is wrong/],
    ['linux-host', 0, /\[WARNING\] a, b, c: .*Docker Desktop/],
    ['kubernetes', 1, /^cache-5 {2}port 6379[^]*\[ERR\] cache: .*spec.selector/m],
    ['all-in-one-image', 0, /announces 127.0.0.1:24806[^]*Primaries: 3. Replicas: 3./, /Nothing here creates/],
    ['bitnami-hostname', 1, /announces localhost:24801[^]*does not start without REDIS_NODES/, /Redirects/],
    [
      'template-beside',
      0,
      /Primaries: 3. Replicas: 3.\nThe advice below .*\n\[NOT JUDGED\] redis.conf: The deployment that was reviewed starts no server/,
      /Nothing is wrong/,
    ],
    [
      'nodes-conf/nodes.conf',
      1,
      /slots 8192-16383[^]*\[ERR\] 22222222: 8192 slots belong to a primary that has failed/,
    ],
    ['entrypoint-script', 0, /^shard3 {2}port 7103[^]*\/srv\/cache\/config → config/m],
  ])('%s', async (input, exitCode, said, notSaid = /^$/) => {
    const { code, stdout } = await slotscope(['review', join(INPUTS, input)])
    expect(stdout).toMatch(said)
    expect(stdout).not.toMatch(notSaid)
    expect(code).toBe(exitCode)
  })

  it('reads its own Kubernetes export', async () => {
    const folder = join(newFolder(), 'pods')
    await slotscope(['export', 'kubernetes', '--masters', '3', '--replicas', '1', '--out', folder])
    expect(await slotscope(['review', '--strict', folder])).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/Primaries: 3. Replicas: 3.\n\[OK\] Nothing is wrong.\n$/),
    })
  })

  it('fails for a part that was not judged only with --strict', async () => {
    expect((await slotscope(['review', '--strict', join(INPUTS, 'template-beside')])).code).toBe(1)
  })

  it('reads a reply of CLUSTER NODES from its input', async () => {
    const { stdout } = await slotscope(['review', '-'], {
      input: `127.0.0.1:7000> cluster nodes\r\n${'a'.repeat(40)} 10.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-16382\r\n`,
    })
    expect(stdout).toMatch(/slots 0-16382[^]*\[ERR\] 1 of the 16384 slots/)
    expect(stdout).not.toContain('NOT JUDGED')
  })

  it('runs nothing of a script', async () => {
    const folder = newFolder()
    writeFileSync(
      join(folder, 'run.sh'),
      `touch ${folder}/touched; echo $(mkdir ${folder}/made) > ${folder}/new.conf; rm run.sh; redis-server --port 7000`,
    )
    expect((await slotscope(['review', folder])).stdout).toContain('port 7000')
    expect(['touched', 'made', 'new.conf', 'run.sh'].filter((name) => existsSync(join(folder, name)))).toEqual([
      'run.sh',
    ])
  })

  it.each(SAVED_FORMS)(
    'finds the same in files that an editor has saved as $form, and says if a server cannot read them',
    async ({ save }) => {
      const folder = newFolder()
      cpSync(join(INPUTS, 'daemonize-in-container'), folder, { recursive: true })
      for (const name of ['docker-compose.yml', 'redis.conf'])
        writeFileSync(join(folder, name), save(readFileSync(join(folder, name), 'utf8')))
      const isPlain = /^cluster-enabled yes *\r?\n/.test(readFileSync(join(folder, 'redis.conf'), 'latin1'))
      const { stdout } = await slotscope(['review', '--json', join(folder, 'docker-compose.yml')])
      expect(linesOf(JSON.parse(stdout) as Parameters<typeof linesOf>[0])).toEqual([
        ...(isPlain ? [] : ['file-encoding redis.conf']),
        'container-ends a,b,c',
      ])
    },
  )
})

it.skipIf(isMissing('bash', 'scripts as bash runs them'))(
  'bash starts the servers that the review finds in its scripts',
  async () => {
    for (const [script, ports] of SCRIPTS) {
      const folder = newFolder()
      writeFileSync(
        join(folder, 'redis-server'),
        '#!/bin/sh\n[ "$1" = --port ] && echo "$2" || sed -n "s/^port //p" "$1"\n',
      )
      chmodSync(join(folder, 'redis-server'), 0o755)
      const { stdout } = await run('bash', ['-c', `cd "$0"; PATH=$0:$PATH\n${script}\nwait`, folder])
      expect(stdout.match(/\d+/g)?.map(Number).sort(), script).toEqual(ports)
    }
  },
)

/** Lines on which the servers differ, or that people get wrong. */
const LINES = [
  'appendonly yes # keep',
  'save 900 1 # often',
  'appendonly true',
  'maxmemory 1 gb',
  'cluster-node-timout 5',
  'requirepass',
  'bind 127.0.0.1 # own',
  'sentinel monitor a 127.0.0.1 1 1',
  '\ufeff# marked',
  'cluster-port 0',
  'locale-collate C',
  'hide-user-data-from-log yes',
  'primaryauth x',
  'cluster-databases 2',
  'cluster-databases two',
  'repl-rdb-channel no',
  'cluster-slot-stats-enabled no',
  'array-slice-size 4096',
  'gopher-enabled no',
  'dynamic-hz yes',
  'io-threads-do-reads yes',
  'list-max-ziplist-entries 5',
  'lua-enable-deprecated-api no',
  'cluster-ping-interval 0',
  'atomic-slot-migration both',
  'shutdown-on-sigterm failover',
  'maxmemory-policy allkeys-lrm',
  'repl-diskless-load flushdb',
  'repl-diskless-load flush-before-load',
  'cluster-announce-ip node_1',
  'user app on nopass +get',
  'user app on nopas',
]

function imageOf(kind: RealKind): string {
  return `${isValkey(kind) ? 'valkey/valkey' : 'redis'}:${KIND_NAMES[kind].split(' ')[1]}`
}

describe.each(ALL_REAL_KINDS)('the settings of %s', (kind) => {
  const image = imageOf(kind)
  const refusedIn = (conf: string): string[] =>
    linesOf(
      reviewOf({
        'compose.yaml': `services: { a: { image: "${image}", command: /r.conf, volumes: ["./r.conf:/r.conf"] } }`,
        'r.conf': conf,
      }),
    ).filter((line) => /^(refused-setting|file-encoding)/.test(line))

  /** Starts the server on loopback. @returns what `ask` gives while it runs; undefined if it refuses the line */
  async function withServer<T>(line: string, ask: (port: number) => Promise<T>, acl = ''): Promise<T | undefined> {
    const [folder, port] = [newFolder(), await freePortRow(1)]
    writeFileSync(
      join(folder, 'r.conf'),
      `${line}\n${line.startsWith('bind') ? '' : 'bind 127.0.0.1'}\nport ${port}\nsave ""\n`,
    )
    writeFileSync(join(folder, 'users.acl'), acl)
    const server = start(serverProgram(kind), ['r.conf'], { cwd: folder })
    const isReady = (): boolean => /ready to accept/i.test(server.output())
    try {
      await until('the server starts or ends', () => isReady() || server.child.exitCode !== null)
      return isReady() ? await ask(port) : undefined
    } finally {
      await server.stop('SIGKILL')
    }
  }

  it.skipIf(isKindMissing(kind, 'its settings in a review'))(
    'are all accepted with the values that it gives them',
    async () => {
      const words = (await withServer(
        '',
        async (port) => (await run(cliProgram(kind), ['-p', String(port), 'config', 'get', '*'])).stdout,
      ))!.split('\n')
      const lines = words.flatMap((name, at) =>
        at % 2 === 0 && name !== '' && words[at + 1] !== '' ? [`${name} "${words[at + 1]}"`] : [],
      )
      expect([lines.length > 130, refusedIn(lines.join('\n'))]).toEqual([true, []])
    },
  )

  it.skipIf(isKindMissing(kind, 'its settings in a review'))(
    'are refused where it refuses them',
    { timeout: 120_000 },
    async () => {
      const refused: string[] = []
      for (const line of LINES)
        if ((await withServer(line, () => Promise.resolve(true))) === undefined) refused.push(line)
      expect(LINES.filter((line) => refusedIn(line).length > 0)).toEqual(refused)
    },
  )

  it.skipIf(isKindMissing(kind, 'its ACL files in a review'))(
    'refuse the ACL files that it refuses',
    { timeout: 60_000 },
    async () => {
      for (const acl of ACL_FILES) {
        const starts = (await withServer('aclfile users.acl', () => Promise.resolve(true), acl)) === true
        expect(
          !/refused-setting|file-encoding/.test(found(withUsers('aclfile users.acl', acl, image)).join()),
          acl,
        ).toBe(starts)
      }
    },
  )

  it.skipIf(isKindMissing(kind, 'its logins in a review'))(
    'give the user default the password that is expected',
    { timeout: 60_000 },
    async () => {
      for (const [conf, acl, password] of LOGINS) {
        const replies = await withServer(
          `requirepass pw\n${conf}`,
          async (port) =>
            (await run(cliProgram(kind), ['-p', String(port)], { input: 'ping\nauth pw\nauth other\n' })).stdout.split(
              /\n+/,
            ),
          acl,
        )
        expect(
          ['', 'pw', 'other'].filter((_, at) => /^(PONG|OK)$/.test(replies![at]!)),
          conf + acl,
        ).toEqual(password === undefined ? [] : [password])
      }
    },
  )

  it.skipIf(isKindMissing(kind, 'its snapshots in a review'))(
    'tell which replicas of the other product cannot load its snapshot',
    { timeout: 120_000 },
    async () => {
      for (const other of ALL_REAL_KINDS.filter(
        (each) => isValkey(each) !== isValkey(kind) && !isKindMissing(each, 'its snapshots in a review'),
      )) {
        const log = join(newFolder(), 'replica.log')
        const outcome = (): string | undefined =>
          /Finished with success|Can't handle RDB|Wrong signature/.exec(
            existsSync(log) ? readFileSync(log, 'utf8') : '',
          )?.[0]
        await withServer('repl-diskless-sync-delay 0', async (port) => {
          const replica = start(
            serverProgram(other),
            [
              '--port',
              String(await freePortRow(1)),
              '--bind',
              '127.0.0.1',
              '--replicaof',
              '127.0.0.1',
              String(port),
              '--logfile',
              log,
            ],
            { cwd: newFolder() },
          )
          await until('the replica has tried the snapshot', () => outcome() !== undefined).finally(() =>
            replica.stop('SIGKILL'),
          )
        })
        expect(found(pairOf(image, imageOf(other))).join(), other).toMatch(
          outcome() === 'Finished with success' ? /^mixed-servers/ : /^foreign-snapshot/,
        )
      }
    },
  )
})
