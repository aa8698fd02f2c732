import { afterEach, describe, expect, it, vi } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import { ConnectFailure } from '../../../src-main/client/connect-failure.ts'
import type { NodeAddress } from '../../../src-main/shared/address.ts'
import { keysOfSlot, type KeyAsker } from '../../../src-main/topology/slots/slot-keys.ts'
import type { SlotLoads } from '../../../src-main/topology/slots/slot-load-data.ts'
import { SlotSurvey } from '../../../src-main/topology/slots/slot-survey.ts'
import type { Topology } from '../../../src-main/topology/topology.ts'
import { nodeId, sampleTopology } from '../renderer/topology-samples.ts'
import { until } from '../../tools/support/until.ts'
import { withoutWaiting } from '../client/no-waiting.ts'

withoutWaiting()

const integer = (value: number): RespValue => ({ type: 'integer', value: BigInt(value) })
const bulk = (bytes: string): RespValue => ({ type: 'bulk', bytes })
const list = (...items: RespValue[]): RespValue => ({ type: 'array', items })
const UNKNOWN_COMMAND: RespValue = { type: 'error', message: 'ERR unknown subcommand' }

type Rule = (command: string, port: number) => RespValue | Error
class Asker implements KeyAsker {
  readonly heard: string[] = []
  private readonly rule: Rule

  constructor(rule: Rule) {
    this.rule = rule
  }

  async sendTo({ port }: NodeAddress, args: readonly string[]): Promise<RespValue> {
    this.heard.push(`${port} ${args.join(' ')}`)
    const answer = this.rule(args.join(' '), port)
    if (answer instanceof Error) throw answer
    return answer
  }

  sendAskingTo(address: NodeAddress, args: readonly string[]): Promise<RespValue> {
    return this.sendTo(address, ['ASKING,', ...args])
  }
}

/** Two primaries with three slots each; the others are nobody's. */
function smallTopology(): Topology {
  const known = sampleTopology(2)
  return {
    ...known,
    shards: known.shards.map((shard, i) => ({ ...shard, slotRanges: [[i * 3, i * 3 + 2]] as const, slotCount: 3 })),
  }
}
const stat = (slot: number, fields: readonly (readonly [string, number])[]): RespValue =>
  list(integer(slot), list(...fields.flatMap(([name, value]) => [bulk(name), integer(value)])))

describe('what the slots carry', () => {
  const surveys: SlotSurvey[] = []
  afterEach(() => {
    surveys.splice(0).forEach((survey) => survey.stop())
    vi.restoreAllMocks()
  })
  async function afterOnePass(asker: Asker, topology = smallTopology()): Promise<SlotLoads> {
    const survey = new SlotSurvey(asker, () => topology)
    surveys.push(survey)
    await until('one pass is done', () => survey.look('keys', undefined).takenAtMs > 0)
    survey.stop()
    return survey.look('keys', undefined)
  }

  it('is told by the servers that measure it, in one question each', async () => {
    const asker = new Asker((_, port) =>
      list(
        ...[0, 1, 2].map((i) =>
          stat((port - 7000) * 3 + i, [
            ['key-count', port - 6999 + i],
            ['memory-bytes', 50],
          ]),
        ),
      ),
    )
    const loads = await afterOnePass(asker)
    expect(loads).toMatchObject({
      metric: 'keys',
      knownCount: 6,
      served: ['keys', 'memory'],
      source: 'CLUSTER SLOT-STATS',
    })
    expect(loads.values!.slice(0, 7)).toEqual([1, 2, 3, 2, 3, 4, -1])
    expect(asker.heard.slice(0, 2)).toEqual([7000, 7001].map((port) => `${port} CLUSTER SLOT-STATS SLOTSRANGE 0 16383`))
  })

  it("is counted slot by slot where they don't, and stays unknown where a count is refused", async () => {
    const asker = new Asker((command) =>
      command.startsWith('CLUSTER SLOT-STATS')
        ? UNKNOWN_COMMAND
        : command.endsWith(' 4')
          ? UNKNOWN_COMMAND
          : integer(Number(command.split(' ')[2]) * 10),
    )
    const loads = await afterOnePass(asker)
    expect([loads.values!.slice(0, 7), loads.knownCount, loads.source, loads.served]).toEqual([
      [0, 10, 20, 30, -1, 50, -1],
      5,
      'CLUSTER COUNTKEYSINSLOT',
      ['keys'],
    ])
  })

  it('comes from both kinds of servers, and not from one that is gone', async () => {
    const mixed = new Asker((command, port) =>
      port === 7000
        ? list(stat(0, [['key-count', 9]]))
        : command.startsWith('CLUSTER SLOT-STATS')
          ? UNKNOWN_COMMAND
          : integer(1),
    )
    expect(await afterOnePass(mixed)).toMatchObject({ source: 'both', knownCount: 4 })
    const halved = new Asker((_, port) =>
      port === 7000 ? new Error('gone') : list(...[3, 4, 5].map((slot) => stat(slot, [['key-count', 1]]))),
    )
    expect((await afterOnePass(halved)).values!.slice(0, 7)).toEqual([-1, -1, -1, 1, 1, 1, -1])
    const known = smallTopology()
    expect(
      (await afterOnePass(new Asker(() => integer(1)), { ...known, nodes: known.nodes.slice(2) })).values!.slice(0, 3),
    ).toEqual([-1, -1, -1])
  })

  it('is read all over again only by servers that can, and by none while nobody looks', async () => {
    let now = 1000
    vi.spyOn(Date, 'now').mockImplementation(() => (now += 20))
    const asker = new Asker((command) => (command.startsWith('CLUSTER SLOT-STATS') ? UNKNOWN_COMMAND : integer(1)))
    const survey = new SlotSurvey(asker, smallTopology)
    surveys.push(survey)
    const first = survey.look('keys', undefined)
    expect(first).toMatchObject({ takenAtMs: 0, knownCount: 0, source: undefined })
    await until(
      'it is read twice',
      () => asker.heard.filter((line) => line === '7000 CLUSTER COUNTKEYSINSLOT 0').length === 2,
    )
    expect(asker.heard.filter((line) => line.includes('SLOT-STATS'))).toHaveLength(2)
    now += 10_000
    for (let turn = 0; turn < 20; turn++) await new Promise(setImmediate)
    const rested = asker.heard.length
    for (let turn = 0; turn < 20; turn++) await new Promise(setImmediate)
    expect(asker.heard).toHaveLength(rested)
    const { version } = survey.look('keys', undefined)
    expect(survey.look('keys', version).values).toBeUndefined()
    await until('it goes on for who looks again', () => asker.heard.length > rested)
  })
})

describe('the keys of a slot', () => {
  const open = (): Topology => {
    const known = smallTopology()
    return {
      ...known,
      nodes: known.nodes.map((node) =>
        node.port === 7001 ? { ...node, importing: [{ slot: 1, fromNodeId: nodeId(0) }] } : node,
      ),
    }
  }
  const answers: Rule = (command, port) => {
    if (command.includes('COUNTKEYSINSLOT')) return integer(port === 7000 ? 7 : 1)
    if (command.includes('GETKEYSINSLOT'))
      return list(...(port === 7000 ? ['user:1', 'caf\xc3\xa9', 'x\x00', 'more'] : ['moved']).map(bulk))
    if (command.includes('TYPE')) return { type: 'simple', text: 'hash' }
    return command.includes('PTTL') ? integer(-1) : command.includes('moved') ? UNKNOWN_COMMAND : integer(72)
  }

  it('are asked for at its owner, and with ASKING where it is on its way to', async () => {
    const asker = new Asker(answers)
    const { slot, places } = await keysOfSlot(asker, open(), 1, 3)
    const facts = { type: 'hash', ttlMs: -1, sizeBytes: 72 }
    expect(slot).toBe(1)
    expect(places).toEqual([
      {
        node: { nodeId: nodeId(0), host: '127.0.0.1', port: 7000, shard: 'A' },
        why: 'owner',
        count: 7,
        failure: undefined,
        keys: [
          { name: 'user:1', isExact: true, ...facts },
          { name: 'café', isExact: true, ...facts },
          { name: 'x\\u{0}', isExact: false, ...facts },
        ],
      },
      {
        node: { nodeId: nodeId(1), host: '127.0.0.1', port: 7001, shard: 'B' },
        why: 'importing',
        count: 1,
        failure: undefined,
        keys: [{ name: 'moved', isExact: true, ...facts, sizeBytes: undefined }],
      },
    ])
    expect(asker.heard.filter((line) => line.startsWith('7001'))).toEqual([
      '7001 CLUSTER COUNTKEYSINSLOT 1',
      '7001 CLUSTER GETKEYSINSLOT 1 3',
      '7001 ASKING, TYPE moved',
      '7001 ASKING, PTTL moved',
      '7001 ASKING, MEMORY USAGE moved',
    ])
    expect(asker.heard).toContain('7000 TYPE user:1')
  })

  it('are nowhere where nobody serves it', async () => {
    expect(await keysOfSlot(new Asker(answers), open(), 100, 3)).toEqual({ slot: 100, places: [] })
  })

  it('cannot be told by a node that refuses or is gone: it says why', async () => {
    const refusing = await keysOfSlot(
      new Asker((command) => (command.includes('GETKEYS') ? { type: 'error', message: 'NOPERM no' } : integer(1))),
      open(),
      0,
      3,
    )
    expect(refusing.places).toMatchObject([{ count: 0, keys: [], failure: 'NOPERM no' }])
    const gone = await keysOfSlot(
      new Asker((_, port) => new ConnectFailure('lost', { host: 'h', port }, 'gone')),
      open(),
      0,
      3,
    )
    expect(gone.places).toMatchObject([{ count: 0, keys: [], failure: 'The connection to h:7000 was lost (gone).' }])
  })
})
