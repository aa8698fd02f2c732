import { setTimeout as delay } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ProxyMode } from '../../../src-main/proxy/report/report-data.ts'
import { chance } from '../../tools/drawn/draw.ts'
import type { Seeded } from '../../tools/fuzz/seeded.ts'
import type { ServerKind, TestNode } from '../../tools/support/redis-nodes.ts'
import type { RunningProxy } from '../../tools/support/running-proxy.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { amount } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { FailingCluster, FAULTS } from './failing-cluster.ts'
import { ImpatientWriter } from './impatient-writer.ts'
import { clientAt, MODES, proxyFor } from './proxy-lab.ts'
import { type Line, RawClient } from './raw-client.ts'
import { TwinClient } from './twin-client.ts'

/*
 * Each run draws commands, logins, closes and changes of users for clients that go both through the proxy and directly to a server. Writers
 * with short timeouts and a stalled subscriber are there as well, and half-way a primary fails. SLOTSCOPE_PROXY_RUNS sets how many runs,
 * SLOTSCOPE_SEED the first, SLOTSCOPE_PROXY_KIND the server.
 */

const RUNS = amount('SLOTSCOPE_PROXY_RUNS', FAULTS.length, 100)
const SEED = Number(process.env.SLOTSCOPE_SEED ?? 3800)
const KIND = (process.env.SLOTSCOPE_PROXY_KIND ?? 'redis-7.4') as ServerKind
const EVENTS = 150
/** One on each primary. */
const TAGS = ['{a}', '{b}', '{c}']
const RIGHTS = ['~* &* +@all', '~* &* +@all -@write', '~*open &open +@all', '~* resetchannels +@all -@scripting']
/** Replication lags by less than this. */
const LOSS_MS = 1000

function drawLines(random: Seeded, tag: string): Line[] {
  const [key, value, password] = [
    `${tag}${random.uint32()}${random.pick(['open', 'secret'])}`,
    random.below(1000),
    `pw${random.below(2)}`,
  ]
  const [user, channel] = [random.pick(['app', 'app', 'default']), random.pick(['open', 'secret'])]
  return random.pick([
    [`AUTH ${user} ${password}`],
    [`AUTH ${user} ${password}`],
    [`AUTH ${password}`],
    [`HELLO ${2 + random.below(2)} AUTH ${user} ${password}`],
    ['RESET'],
    ['PING'],
    ['ACL WHOAMI'],
    ['CLIENT SETNAME x', 'CLIENT GETNAME'],
    [`EXISTS none${key}`],
    [`SET ${key} ${value}`, `APPEND ${key} 0`, `GET ${key}`],
    ['MULTI', `SET ${key} ${value}`, `STRLEN none${key}`, 'EXEC'],
    [`EVAL return(${value}) 1 ${key}`],
    [`SUBSCRIBE ${channel}`, 'UNSUBSCRIBE'],
    [`XREAD STREAMS stream${key} 0`],
    ['CONFIG GET maxclients'],
    [`AUTH app ${password}`, `SET ${key} ${value}`, 'ACL WHOAMI'],
  ])
}

function drawUserChange(random: Seeded, deletions: number): string[] {
  const password = `pw${random.below(2)}`
  return random.pick([
    ['ACL SETUSER default resetpass nopass'],
    [`ACL SETUSER default resetpass >${password}`],
    [`ACL SETUSER app on resetpass >${password}`],
    ['ACL SETUSER app off'],
    [`ACL SETUSER app reset on >${password} ${random.pick(RIGHTS)}`],
    [`ACL SETUSER app reset on >${password} ${random.pick(RIGHTS)}`],
    ['ACL DELUSER app', `ACL SETUSER app on >other${deletions}`],
  ])
}

/** The proxy's port for a node, as a client learns it. */
async function portsOf(
  proxy: RunningProxy,
  mode: ProxyMode,
  nodes: readonly TestNode[],
): Promise<(node: TestNode) => number> {
  if (mode === 'single') return () => proxy.port
  const [, table] = await clientAt(proxy.port).say('AUTH writer secret', 'CLUSTER NODES')
  const ids = await Promise.all(nodes.map((node) => node.text('cluster', 'myid')))
  const ports = new Map(
    nodes.map(({ port }, at) => [port, Number(new RegExp(`^${ids[at]} [^:]+:(\\d+)`, 'm').exec(table!)![1])]),
  )
  return ({ port }) => ports.get(port)!
}

/** Clients that are compared with direct ones, and the changes of users between their commands. */
class Twins {
  comparedCount = 0
  isFailing = false
  private readonly clients = new Map<string, { readonly twin: TwinClient; readonly changeCount: number }>()
  private changeCount = 0
  private readonly lab: FailingCluster
  private readonly mode: ProxyMode
  private readonly portOf: (key: string) => Promise<number>

  constructor(lab: FailingCluster, mode: ProxyMode, portOf: (key: string) => Promise<number>) {
    this.lab = lab
    this.mode = mode
    this.portOf = portOf
  }

  async step(random: Seeded): Promise<void> {
    const [kind, home, other] = [random.below(20), random.pick(TAGS), random.pick(TAGS)]
    const lines = drawLines(random, this.mode === 'single' ? other : home)
    if (kind < 2) return this.changeUsers(drawUserChange(random, this.changeCount++))
    if (kind === 2) return this.close(home)
    if (!this.clients.has(home))
      this.clients.set(home, {
        twin: new TwinClient(await this.portOf(home), this.lab.alone.port),
        changeCount: this.changeCount,
      })
    const { twin, changeCount } = this.clients.get(home)!
    const isAlike = await twin.compare(lines, kind === 3, {
      isFailing: this.isFailing,
      mayLackLogin: this.mode === 'single' && changeCount < this.changeCount,
    })
    this.comparedCount += isAlike ? lines.length : 0
    if (!isAlike) this.close(home)
  }

  close(...homes: string[]): void {
    for (const home of homes) {
      this.clients.get(home)?.twin.close()
      this.clients.delete(home)
    }
  }

  private async changeUsers(lines: readonly string[]): Promise<void> {
    for (const line of lines) await this.lab.everywhere(line)
    // Until the proxy has seen which links the nodes have closed.
    if (lines.length > 1) await delay(300)
  }
}

describe.skipIf(isKindMissing(KIND, 'drawn connections through a proxy'))('drawn connections through a proxy', () => {
  const tally = { runs: 0, compared: 0, acknowledged: 0, abandoned: 0 }
  let lab: FailingCluster

  beforeAll(async () => void (lab = await FailingCluster.start(KIND)))
  afterAll(async () => {
    await lab?.stop()
    process.stdout.write(`drawn connections, ${KIND}: ${JSON.stringify(tally)}\n`)
  })

  it.each(
    Array.from({ length: RUNS }, (_, at) => [SEED + at, MODES[(SEED + at) % 2]!, FAULTS[(SEED + at) % 3]!] as const),
  )('have the rights and the order of direct ones: seed %i, %s, %s', async (seed, mode, fault) => {
    const random = chance(seed, 0)
    await lab.heal()
    for (const line of ['ACL SETUSER default resetpass nopass', `ACL SETUSER app reset on >pw0 ${RIGHTS[0]}`])
      await lab.everywhere(line)
    const proxy = await proxyFor(mode, ['--user', 'writer', `127.0.0.1:${random.pick(lab.running).port}`], {
      REDISCLI_AUTH: 'secret',
    })
    const portAt = await portsOf(proxy, mode, lab.running)
    const portOf = async (key: string): Promise<number> => portAt(await lab.ownerOf(key))
    const failing = random.pick(TAGS)
    const writers = [failing, failing, failing, ...TAGS].map(
      (tag, at) => new ImpatientWriter(`${tag}${seed}:${at}`, () => portOf(tag), chance(seed, 1 + at)),
    )
    const [twins, stalled] = [new Twins(lab, mode, portOf), new RawClient(await portOf(random.pick(TAGS)))]
    try {
      await stalled.say('AUTH writer secret', 'SUBSCRIBE large')
      stalled.socket.pause()
      await lab.running[0]!.call('publish', 'large', 'x'.repeat(random.below(6_000_000)))
      for (let count = 0; count < EVENTS; count++) await twins.step(random)
      const victim = await lab.ownerOf(failing)
      await victim.call('wait', 1, 5000)
      const failedAtMs = performance.now()
      await lab.fail(victim, fault)
      const lossUntilMs = fault === 'hand-over' ? -Infinity : performance.now() + LOSS_MS
      twins.isFailing = true
      await until(
        'a replica has taken over',
        async () => (await twins.step(random), (await lab.ownerOf(failing)) !== victim),
        60_000,
      )
      const tookOverAtMs = performance.now()
      await until(
        'the writers go on',
        async () => (
          await twins.step(random),
          writers.some(
            ({ key, acknowledged }) =>
              key.startsWith(failing) && [...acknowledged.values()].at(-1)! > tookOverAtMs + 1000,
          )
        ),
        60_000,
      )
      await Promise.all(writers.map((writer) => writer.stop()))
      await lab.heal()
      const lists = await Promise.all(
        writers.map(async ({ key }) =>
          ((await (await lab.ownerOf(key)).call('lrange', key, 0, -1)) as string[]).map(Number),
        ),
      )
      expect(
        writers.flatMap((writer, at) =>
          writer.faultsIn(lists[at]!, writer.key.startsWith(failing) ? failedAtMs - LOSS_MS : Infinity, lossUntilMs),
        ),
      ).toEqual([])
      expect(twins.comparedCount).toBeGreaterThan(EVENTS / 2)
    } finally {
      await Promise.all(writers.map((writer) => writer.stop()))
      twins.close(...TAGS)
      stalled.close()
    }
    tally.runs++
    tally.compared += twins.comparedCount
    for (const { acknowledged, abandonedCount } of writers)
      [tally.acknowledged, tally.abandoned] = [tally.acknowledged + acknowledged.size, tally.abandoned + abandonedCount]
  })
})
