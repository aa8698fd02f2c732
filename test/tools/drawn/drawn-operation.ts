import type { Seeded } from '../fuzz/seeded.ts'

export const OPERATION_NAMES = ['reshard', 'rebalance', 'drain', 'grow', 'shrink', 'fix', 'import', 'failover'] as const
export type OperationName = (typeof OPERATION_NAMES)[number]

/** What an operation needs to know of the cluster it is to change. */
export interface Places {
  /** `host:port` and id of each node: three primaries, then a spare one, or the replica that is to take over. */
  readonly addresses: readonly string[]
  readonly ids: readonly string[]
  /** A standalone server, to import from. */
  readonly standalone: string
}

export interface ImportManner {
  readonly way: 'move' | 'copy' | 'live'
  /** The cluster has other values under some of the source's names, which are to be overwritten. */
  readonly replaces: boolean
}

export interface DrawnOperation {
  readonly name: OperationName
  /** How many slots each of the three primaries has, in order. */
  readonly slotCounts: readonly [number, number, number]
  /** Indexes of a node that gives slots and one that gets some. */
  readonly source: number
  readonly target: number
  readonly argv: (places: Places) => string[]
  readonly importManner?: ImportManner
}

const EVEN = [5461, 5462, 5461] as const
/** Of the third primary, which goes: so few that it takes seconds. */
const FEW = [8092, 8092, 200] as const

export function drawOperation(random: Seeded, without: readonly OperationName[]): DrawnOperation {
  const name = random.pick(OPERATION_NAMES.filter((one) => !without.includes(one)))
  const options = drawOptions(random)
  return { name, ...OPERATIONS[name](random, options) }
}

type Options = readonly string[]

/** Now and then slowly, or key by key where slots could go as a whole. */
function drawOptions(random: Seeded): Options {
  const choice = random.below(6)
  const keysPerSecond = String(500 + random.below(2000))
  if (choice === 0) return ['--throttle', keysPerSecond]
  if (choice === 1) return ['--migration', 'keys']
  if (choice === 2) return ['--pipeline', String(1 + (Number(keysPerSecond) % 50))]
  return []
}

const OPERATIONS: Readonly<Record<OperationName, (random: Seeded, options: Options) => Omit<DrawnOperation, 'name'>>> =
  {
    reshard(random, options) {
      const slots = String(5 + random.below(200))
      const isFromAll = random.below(4) === 0
      return {
        slotCounts: EVEN,
        source: 0,
        target: 1,
        argv: ({ ids, addresses }) => [
          'reshard',
          '--from',
          isFromAll ? 'all' : ids[0]!,
          '--to',
          ids[1]!,
          '--slots',
          slots,
          '--yes',
          ...options,
          addresses[2]!,
        ],
      }
    },
    rebalance: (random, options) => {
      const surplus = 50 + random.below(300)
      return {
        slotCounts: [5461 + surplus, 5462 - surplus, 5461],
        source: 0,
        target: 1,
        argv: ({ addresses }) => ['rebalance', '--threshold', '0.5', '--yes', ...options, addresses[2]!],
      }
    },
    drain(random, options) {
      const isRemoved = random.below(2) === 0
      return {
        slotCounts: FEW,
        source: 2,
        target: 1,
        argv: ({ ids, addresses }) =>
          isRemoved
            ? ['del-node', '--drain', '--yes', ...options, addresses[0]!, ids[2]!]
            : ['rebalance', '--weight', `${ids[2]!}=0`, '--yes', ...options, addresses[0]!],
      }
    },
    grow: (_random, options) => ({
      slotCounts: EVEN,
      source: 0,
      target: 3,
      argv: ({ addresses }) => ['grow', '--yes', ...options, addresses[0]!, addresses[3]!],
    }),
    shrink: (_random, options) => ({
      slotCounts: FEW,
      source: 2,
      target: 0,
      argv: ({ addresses, ids }) => ['shrink', '--yes', ...options, addresses[0]!, ids[2]!],
    }),
    fix: () => ({ slotCounts: EVEN, source: 0, target: 1, argv: ({ addresses }) => ['fix', '--yes', addresses[2]!] }),
    failover: () => ({
      slotCounts: EVEN,
      source: 0,
      target: 1,
      argv: ({ addresses }) => ['failover', '--yes', addresses[3]!],
    }),
    import(random) {
      const way = random.pick(['copy', 'move', 'move', 'live', 'live'] as const)
      // The rollback of a copy leaves what it has overwritten.
      const replaces = way !== 'copy' && random.below(2) === 0
      const options = [...(way === 'move' ? [] : [`--${way}`]), ...(replaces ? ['--replace'] : [])]
      return {
        slotCounts: EVEN,
        source: 0,
        target: 1,
        importManner: { way, replaces },
        argv: ({ standalone, addresses }) => ['import', '--yes', ...options, '--from', standalone, addresses[0]!],
      }
    },
  }
