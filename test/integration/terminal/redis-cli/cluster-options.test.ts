import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { countSlots } from '../../../../src-main/shared/slots.ts'
import { parseClusterNodes } from '../../../../src-main/client/replies/nodes.ts'
import { startNodes, stopNodes, type TestNode, untilClusterOk } from '../../../tools/support/redis-nodes.ts'
import { cliProgram, isKindMissing, type RealKind } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { type CliRun, type CliRunOptions, ourCli, realCli } from '../cli-run.ts'
import { OptionTable } from './option-table.ts'

/** `@1` is the address of a node, `#1` its id. Nodes 0 to 3 can join a cluster, and node 4 has keys to import. */
const STORY: readonly (readonly [line: string, input?: string])[] = [
  ['create @0 @1 @2 --cluster-replicas 0 --cluster-yes'],
  ['import @0 --cluster-from @4 --cluster-from-user me --cluster-from-pass pw --cluster-copy'],
  ['import @0 --cluster-from @4 --cluster-from-user me --cluster-from-askpass --cluster-replace', 'pw\n'],
  ['check @0 --cluster-search-multiple-owners'],
  ['info @0'],
  ['fix @0 --cluster-fix-with-unreachable-masters'],
  [
    'reshard @0 --cluster-from #0 --cluster-to #1 --cluster-slots 30 --cluster-yes --cluster-timeout 20000 --cluster-pipeline 20',
  ],
  ['rebalance @0 --cluster-simulate --cluster-weight #0=2 #1=1'],
  ['rebalance @0 --cluster-threshold 0.1 --cluster-use-empty-masters'],
  ['add-node @3 @0 --cluster-slave --cluster-master-id #1'],
  ['call @0 echo hello --cluster-only-masters --cluster-yes'],
  ['call @0 echo hello --cluster-only-replicas'],
  ['set-timeout @0 9000'],
  ['backup @0 FOLDER'],
  ['del-node @0 #3'],
  ['help'],
]

const SAME_RESULT =
  'equal exit code, slots, roles and keys; trib tells it in the words of redis-trib, with its plan and journal'
const inValkeysWords = (line: string): string =>
  line.replace('-masters', '-primaries').replace('-slave', '-replica').replace('-master-id', '-primary-id')

/** Five servers, and one of the two tools that works on them. */
class Side {
  readonly folder = mkdtempSync(join(tmpdir(), 'slotscope-manager-'))
  nodes: TestNode[] = []
  private ids: string[] = []

  async start(kind: RealKind): Promise<void> {
    this.nodes = (
      await startNodes(kind, 4, [
        '--cluster-enabled',
        'yes',
        '--cluster-node-timeout',
        '8000',
        '--save',
        '',
        '--repl-diskless-sync-delay',
        '0',
      ])
    ).sort((a, b) => a.port - b.port)
    this.ids = await Promise.all(this.nodes.map((node) => node.text('cluster', 'myid')))
    this.nodes.push(...(await startNodes(kind, 1, ['--save', ''])))
    await this.nodes[4]!.call('acl', 'setuser', 'me', 'on', '>pw', '~*', '+@all')
    await this.nodes[4]!.call('mset', ...Array.from({ length: 40 }, (_, i) => [`ключ:${i}`, i]).flat())
  }

  async run(
    tool: (argv: string[], options: CliRunOptions) => Promise<CliRun>,
    line: string,
    input: string,
  ): Promise<{ result: unknown; lines: string[] }> {
    const words = line
      .replaceAll(/@(\d)/g, (_, index: number) => `127.0.0.1:${this.nodes[index]!.port}`)
      .replaceAll(/#(\d)/g, (_, index: number) => this.ids[index]!)
      .replace('FOLDER', this.folder)
      .split(' ')
    const { code, stdout, stderr } = await tool(['--cluster', ...words], { input, env: { XDG_DATA_HOME: this.folder } })
    if (line !== 'help') expect(code, `${line}: ${stdout}${stderr}`).toBe(0)
    const primaries = this.nodes.slice(0, 3)
    await untilClusterOk(primaries)
    const roles = await until('all agree', async () => {
      const views = new Set(await Promise.all(primaries.map((node) => this.viewOf(node))))
      return views.size === 1 && (!line.startsWith('add-node') || [...views][0]!.includes('replica')) && views
    })
    const keyCounts = await Promise.all([...primaries, this.nodes[4]!].map((node) => node.call('dbsize')))
    const text = this.nodes
      .reduce((sum, { port }, index) => sum.replaceAll(`:${port}`, `:${index}`), stdout)
      .replaceAll(/[0-9a-f]{8,40}/g, 'id')
    return {
      result: { roles, keyCounts, timeout: await this.nodes[1]!.text('config', 'get', 'cluster-node-timeout') },
      lines: text.split('\n').sort(),
    }
  }

  /** Either tool may give the odd slot to any primary. */
  private async viewOf(node: TestNode): Promise<string> {
    return parseClusterNodes(await node.text('cluster', 'nodes'))
      .map(
        ({ nodeId, role, primaryId, slotRanges }) =>
          `${this.ids.indexOf(nodeId)} ${role} ${this.ids.indexOf(primaryId ?? '')} ${Math.ceil(countSlots(slotRanges) / 2)}`,
      )
      .sort()
      .join()
  }

  async stop(): Promise<void> {
    await stopNodes(this.nodes)
    rmSync(this.folder, { recursive: true })
  }
}

for (const [kind, title] of [
  ['redis-server', 'redis-cli 7.0 --cluster'],
  ['valkey-9', 'valkey-cli 9.1 --cluster'],
] as const) {
  describe.skipIf(isKindMissing(kind, title))(`slotscope cli --cluster beside ${title}`, () => {
    const [theirs, ours] = [new Side(), new Side()]
    beforeAll(() => Promise.all([theirs.start(kind), ours.start(kind)]))
    afterAll(() => Promise.all([theirs.stop(), ours.stop()]))

    it('leaves the same cluster after each subcommand and option', async () => {
      const table = new OptionTable()
      for (const [words, input = ''] of STORY) {
        const line = kind === 'valkey-9' ? inValkeysWords(words) : words
        const [real, own] = await Promise.all([
          theirs.run((argv, options) => realCli(argv, options, cliProgram(kind)), line, input),
          ours.run(ourCli, line, input),
        ])
        expect(own.result, line).toEqual(real.result)
        if (line.startsWith('call')) expect(own.lines).toEqual(real.lines)
        table.note(
          line.split(' '),
          line === 'help'
            ? 'lists the subcommands of trib, and exits with 0'
            : line.startsWith('backup')
              ? 'equal exit code; the files are those of trib, and trib restore reads both kinds'
              : own.lines.join() === real.lines.join()
                ? undefined
                : SAME_RESULT,
        )
      }
      table.note(
        ['--cluster-primaries-id'],
        'a misprint in its help: run as --cluster-primary-id, with an equal result; trib takes both',
      )
      await table.print(title, cliProgram(kind), ['--cluster', 'help'], /^ +([a-z-]+)/gm)
    }, 240_000)
  })
}
