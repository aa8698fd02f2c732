import { execFileSync } from 'node:child_process'
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type Certificates, makeCertificates } from '../../../tools/support/certificates.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { builtSlotscope, isMissing, run } from '../../../tools/support/program.ts'
import { startNodes, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { cliProgram, isKindMissing } from '../../../tools/support/server-kinds.ts'
import { type CliRun, ourCli, realCli } from '../cli-run.ts'
import { OptionTable } from './option-table.ts'

/** Why two outputs differ, and what is equal all the same. */
type Difference = readonly [reason: string, common: (text: string) => string]

interface Case {
  /** The option that it is about comes first. Words in capitals stand for ports and files. */
  readonly line: string
  readonly input?: string
  readonly exitCode?: number
  /** It never ends, so the output up to this is compared. */
  readonly until?: RegExp
  readonly differs?: Difference
  readonly differsFromValkey?: Difference
  readonly isValkeys?: true
}

const withoutFigures = (text: string): string => text.replaceAll(/\d+(\.\d+[KM]?)? */g, '#')
const METRICS: Difference = ['equal but for the measured figures', withoutFigures]
const ANY_COUNT: Difference = [METRICS[0], (text) => [...new Set(withoutFigures(text).split('\n'))].join('\n')]
const SUMMARY: Difference = [
  'equal lines, with the heading and the order of types of redis-cli 7.0',
  (text) =>
    text
      .replace(/-+ summary -+/i, '')
      .split('\n')
      .sort()
      .join('\n'),
]
const SNAPSHOT: Difference = [
  'equal keys; no end mark is left after the snapshot, and it says "master" as redis-cli does',
  (text) =>
    text
      .replace(/[0-9a-f]{40}$/, '')
      .replace(/ctime[^]*aof-base([^]*)[^]{8}$/, '$1')
      .replace('primary', 'master')
      .replace(/\d+ bytes/, ''),
]
const OWN: Difference = ['tells of slotscope', () => '']
const TLS = '--tls -p SECURE --cert CERT --key KEY'

const CASES: readonly Case[] = [
  ...[
    '-h localhost get text',
    '-p PORT get text',
    '-s SOCKET get text',
    '-a pw --user me acl whoami',
    '--user me --pass pw acl whoami',
    '--pass pw --user me acl whoami',
    '--no-auth-warning --user me -a pw ping',
    '-u redis://me:pw@127.0.0.1:PORT/1 dbsize',
    '-r 3 get text',
    '-i 0.01 -r 2 ping',
    '-n 1 dbsize',
    '-2 hgetall hash',
    '-3 hgetall hash',
    '-d , lrange list 0 -1',
    '-D ; get text',
    '-c get text',
    `${TLS} --cacert CA ping`,
    `--cacert CA ${TLS} ping`,
    `--cert CERT ${TLS} --cacert CA ping`,
    `--key KEY ${TLS} --cacert CA ping`,
    `--sni redis.test ${TLS} --cacert CA ping`,
    `--cacertdir FOLDER ${TLS} ping`,
    `--insecure ${TLS} ping`,
    `--tls-ciphers ECDHE-ECDSA-AES128-GCM-SHA256 ${TLS} --insecure ping`,
    `--tls-ciphersuites TLS_AES_128_GCM_SHA256 ${TLS} --insecure ping`,
    '--raw get text',
    '--no-raw lrange list 0 -1',
    '--quoted-input get "\\x74ext"',
    '--csv lrange list 0 -1',
    '--json hgetall hash',
    '--quoted-json get text',
    '--show-pushes no -3 ping',
    '--verbose ping',
    '--scan',
    '--scan --no-raw',
    '--pattern key:1* --scan',
    '--quoted-pattern "key:\\x32*" --scan',
    '--eval SCRIPT text , é',
  ].map((line) => ({ line })),
  ...[
    '-t 2.5 ping',
    '-4 -h localhost ping',
    '-6 -h 127.0.0.1 ping',
    '-u valkey://127.0.0.1:PORT/1 dbsize',
    '--count 3 --scan',
  ].map((line) => ({ line, isValkeys: true as const })),
  ...['--bigkeys', '--memkeys', '--memkeys-samples 2', '--hotkeys'].map((line) => ({
    line,
    differsFromValkey: SUMMARY,
  })),
  { line: '--hotkeys-count 2', isValkeys: true, differs: SUMMARY },
  ...['--ldb', '--ldb-sync-mode'].map((option) => ({
    line: `${option} --eval SCRIPT text , x`,
    input: 's\np\ne 1 + 1\nc\n',
  })),
  { line: '--askpass --user me acl whoami', input: 'pw\n' },
  { line: '-x echo', input: 'two\nlines é' },
  { line: '-X tag echo tag', input: 'é' },
  { line: '-e incr text', exitCode: 1 },
  { line: '--pipe', input: 'get text\r\nincr text\r\n*1\r\n$4\r\nping\r\n', exitCode: 1 },
  { line: '--pipe-timeout 1 --pipe', input: 'blpop nothing 0\r\n', exitCode: 1 },
  { line: '--rdb -', differs: SNAPSHOT },
  { line: '--functions-rdb -', differs: SNAPSHOT },
  { line: '--latency -i 0.1', differs: METRICS },
  { line: '--intrinsic-latency 1', differs: ANY_COUNT },
  { line: '--stat', until: /\(\+0\).*\n/, differs: METRICS },
  { line: '--latency-history -i 0.05', until: /range\n/, differs: ANY_COUNT },
  { line: '--latency-dist -i 0.05', until: /m\?.*\n/, differs: METRICS },
  { line: '--replica', until: /"ping"\n/i },
  { line: '--lru-test 100 -n 2', until: /\n/, differs: METRICS },
  { line: '--help', differs: OWN },
  { line: '--version', differs: OWN },
]

for (const [kind, title] of [
  ['redis-server', 'redis-cli 7.0'],
  ['valkey-9', 'valkey-cli 9.1'],
] as const) {
  const what = `the options of ${title}`
  describe.skipIf(isKindMissing(kind, what) || isMissing('openssl', what) || isMissing('stdbuf', what))(
    `slotscope cli beside ${title}`,
    () => {
      const table = new OptionTable()
      const program = cliProgram(kind)
      let node: TestNode
      let certificates: Certificates
      let names: Record<string, string>

      beforeAll(async () => {
        const folder = mkdtempSync(join(tmpdir(), 'slotscope-options-'))
        const [secure] = await freePorts(1)
        const { caFile, certFile, keyFile, clientCertFile, clientKeyFile } = (certificates = makeCertificates())
        names = {
          FOLDER: folder,
          SOCKET: join(folder, 'socket'),
          SCRIPT: join(folder, 's.lua'),
          SECURE: String(secure),
          CA: caFile,
          CERT: clientCertFile,
          KEY: clientKeyFile,
        }
        copyFileSync(caFile, join(folder, 'ca.pem'))
        execFileSync('openssl', ['rehash', folder])
        writeFileSync(names['SCRIPT']!, "local value = redis.call('get', KEYS[1])\nreturn {value, ARGV[1]}\n")
        const settings = {
          save: '',
          unixsocket: names['SOCKET']!,
          'maxmemory-policy': 'allkeys-lfu',
          'lfu-decay-time': '0',
          'repl-diskless-sync-delay': '0',
          'repl-ping-replica-period': '1',
          'tls-port': String(secure),
          'tls-cert-file': certFile,
          'tls-key-file': keyFile,
          'tls-ca-cert-file': caFile,
        }
        node = (
          await startNodes(
            kind,
            1,
            Object.entries(settings).flatMap(([name, value]) => [`--${name}`, value]),
          )
        )[0]!
        names['PORT'] = String(node.port)
        const lines = [
          'acl setuser me on >pw ~* +@all',
          'set text größer忠',
          'rpush list a b c',
          'hset hash f v',
          'sadd 集合 1 2',
          'zadd zset 1 a',
          'xadd stream 1-1 f v',
          ...Array.from({ length: 50 }, (_, i) => `set key:${i} ${'x'.repeat(i + 1)}`),
        ]
        for (const line of lines) await node.call(...line.split(' '))
      })

      afterAll(async () => {
        await node.stop()
        certificates.remove()
        rmSync(names['FOLDER']!, { recursive: true })
      })

      it.each(CASES.filter(({ isValkeys }) => kind === 'valkey-9' || !isValkeys))(
        '$line',
        async ({ line, input = '', exitCode = 0, until, differs, differsFromValkey }) => {
          const argv = `-p PORT ${line}`
            .split(' ')
            .map((word) => word.replace(/\b[A-Z]+\b/, (name) => names[name] ?? name))
          const [reason, common = String] = differs ?? (kind === 'valkey-9' ? differsFromValkey : undefined) ?? []
          const shown = ({ code, stdout, stderr }: CliRun): CliRun => ({
            code,
            stdout: common(stdout),
            stderr: common(stderr),
          })
          const [real, ours] =
            until === undefined
              ? [await realCli(argv, { input }, program), await ourCli(argv, { input })]
              : await Promise.all([
                  beginningOf(['stdbuf', '-oL', program, ...argv], until),
                  beginningOf([process.execPath, builtSlotscope(), 'cli', ...argv], until),
                ])
          expect(shown(ours)).toEqual(shown(real))
          expect(ours.code).toBe(exitCode)
          table.note([argv[2]!], reason)
        },
      )

      it('prints the table', async () => {
        expect(await ourCli(['-p', names['PORT']!, '--mptcp', 'ping'])).toEqual({
          code: 0,
          stdout: 'PONG\n',
          stderr: '',
        })
        table.note(['--mptcp'], 'accepted, but Node has only plain TCP')
        table.note(['--cluster'], 'has a table of its own')
        await table.print(title, program, ['--help'], /^ {1,2}(-[\w-]+)/gm)
      })
    },
  )
}

async function beginningOf([program, ...args]: string[], until: RegExp): Promise<CliRun> {
  let seen = ''
  const { stdout, stderr } = await run(program!, args, {
    onOutput: (text, child) => void (until.test((seen += text)) && child.kill()),
  })
  const end = until.exec(stdout)
  if (end === null) throw new Error(`${program} printed no ${until}: ${stdout}${stderr}`)
  return { code: 0, stdout: stdout.slice(0, end.index + end[0].length), stderr: '' }
}
