import { builtSlotscope, run, slotscope, startSlotscope } from '../support/program.ts'
import { startNodes, stopNodes, untilClusterOk } from '../support/redis-nodes.ts'
import { until } from '../support/until.ts'
import { median } from './redis-benchmark.ts'
import { keepTable } from './results.ts'

const RUNS = 5

const LIBRARY = `import { startSandbox } from 'slotscope'
const startedAt = performance.now()
const cluster = await startSandbox()
console.log(performance.now() - startedAt)
await cluster.stop()`

const cleaningAfter = (test: string): string => `import { stopSandboxes, useSandbox } from 'slotscope/testing'
const sandbox = useSandbox({ before() {}, beforeEach() {}, after() {} })
await sandbox.ready()
${test}
const startedAt = performance.now()
await sandbox.clean()
console.log(performance.now() - startedAt)
await stopSandboxes()`

/** Six embedded nodes from nothing to ok, and trib create beside redis-cli --cluster create on six real servers. */
export async function start(): Promise<void> {
  const sandbox = await times(sandboxMs)
  const library = await times(() => printedMs(LIBRARY))
  const flushed = await times(() => printedMs(cleaningAfter('await sandbox.clean()')))
  const replaced = await times(() => printedMs(cleaningAfter('await sandbox.kill(sandbox.nodes[0].port)')))
  const trib = await times(() => createMs('trib'))
  const cli = await times(() => createMs('redis-cli'))
  keepTable('start', 'medians of 5', [
    ['what', 'ms'],
    ['six embedded nodes, to cluster_state:ok on all (`sandbox up`)', String(sandbox)],
    ['the same by `startSandbox()`, the first in a new process', String(library)],
    ['`useSandbox()` cleans them between two tests', String(flushed)],
    ['the same after a fault', String(replaced)],
    ['`trib create` of six real nodes', String(trib)],
    ['`redis-cli --cluster create` of six real nodes', String(cli)],
  ])
}

async function times(measure: () => Promise<number>): Promise<number> {
  const all: number[] = []
  for (let i = 0; i < RUNS; i++) all.push(await measure())
  return Math.round(median(all))
}

async function sandboxMs(): Promise<number> {
  const sandbox = startSlotscope(['sandbox', 'up', '--json'])
  const line = await until('the sandbox is ready', () =>
    sandbox
      .output()
      .split('\n')
      .find((text) => text.includes('"ready"')),
  )
  await sandbox.stop('SIGINT')
  return (JSON.parse(line) as { ms: number }).ms
}

/** @param program prints a time. It imports the build as a user's program does. */
async function printedMs(program: string): Promise<number> {
  builtSlotscope()
  const { code, stdout, stderr } = await run(process.execPath, ['--input-type=module', '-e', program])
  if (code !== 0) throw new Error(`the program failed: ${stderr}`)
  return Number(stdout)
}

async function createMs(tool: 'trib' | 'redis-cli'): Promise<number> {
  const nodes = await startNodes('redis-server', 6)
  try {
    const addresses = nodes.map((node) => `127.0.0.1:${node.port}`)
    const startedAt = performance.now()
    const made =
      tool === 'trib'
        ? await slotscope(['trib', 'create', '--yes', '--replicas', '1', ...addresses])
        : await run('redis-cli', ['--cluster', 'create', ...addresses, '--cluster-replicas', '1', '--cluster-yes'])
    const ms = performance.now() - startedAt
    if (made.code !== 0) throw new Error(`${tool} failed: ${made.stdout}${made.stderr}`)
    await untilClusterOk(nodes)
    return ms
  } finally {
    await stopNodes(nodes)
  }
}
