import { formatAddress } from '../../shared/address.ts'
import { formatPlaces } from '../../shared/places.ts'
import type { MoveSettings } from '../mover/move-settings.ts'
import { rangesText } from '../../shared/slots.ts'
import type { WantedChange, WantedImport } from './wanted-change.ts'

/** The kinds that may move keys, and so take settings for it. */
const MOVING: ReadonlySet<WantedChange['kind']> = new Set([
  'reshard',
  'move-slots',
  'rebalance',
  'del-node',
  'grow',
  'shrink',
  'fix',
  'import',
])

/** The arguments of `slotscope trib` that do the same. */
export function argumentsFor(wanted: WantedChange, seed: string, settings?: MoveSettings): string[] {
  const [name = '', ...rest] = ownArguments(wanted, seed)
  const eviction = settings?.allowsEviction === true ? ['--allow-eviction'] : []
  return [
    name,
    ...(settings !== undefined && MOVING.has(wanted.kind) ? settingArguments(settings) : []),
    ...eviction,
    ...rest,
  ]
}

function settingArguments({ migration = 'auto', keysPerSecond, replace, moveBigKeys }: MoveSettings): string[] {
  return [
    ...(migration === 'auto' ? [] : ['--migration', migration]),
    ...(keysPerSecond === undefined ? [] : ['--throttle', String(keysPerSecond)]),
    ...(replace ? ['--replace'] : []),
    ...(moveBigKeys ? ['--move-big-keys'] : []),
  ]
}

function ownArguments(wanted: WantedChange, seed: string): string[] {
  switch (wanted.kind) {
    case 'reshard':
      return ['reshard', '--from', wanted.from.join(','), '--to', wanted.to, '--slots', String(wanted.slotCount), seed]
    case 'move-slots':
      return ['reshard', '--ranges', rangesText(wanted.ranges), '--to', wanted.to, seed]
    case 'rebalance':
      return ['rebalance', ...rebalanceArguments(wanted), seed]
    case 'add-node':
      return [
        'add-node',
        ...(wanted.asReplica === true ? ['--slave'] : []),
        ...(wanted.primaryId === undefined ? [] : ['--master-id', wanted.primaryId]),
        formatAddress(wanted),
        seed,
      ]
    case 'del-node':
      return [
        'del-node',
        ...(wanted.drain === true ? ['--drain'] : []),
        ...(wanted.shutdown === true ? ['--shutdown'] : []),
        seed,
        wanted.nodeId,
      ]
    case 'grow':
      return ['grow', '--replicas', String(wanted.replicas), seed, ...wanted.nodes.map(formatAddress)]
    case 'shrink':
      return ['shrink', ...(wanted.shutdown === true ? ['--shutdown'] : []), seed, ...wanted.nodeIds]
    case 'replicate':
      return ['replicate', seed, wanted.nodeId, wanted.primaryId]
    case 'forget':
      return ['forget', seed, wanted.nodeId]
    case 'failover':
      if (wanted.mode === 'plain') return ['failover', seed, wanted.nodeId]
      return ['failover', `--${wanted.mode}`, ...(wanted.onlyIfDown ? ['--only-if-down'] : []), seed, wanted.nodeId]
    case 'spread':
      return ['spread', ...placeArguments('--machine', wanted.hosts), ...placeArguments('--zone', wanted.zones), seed]
    case 'restart':
      return ['restart', seed]
    case 'fix':
      return [
        'fix',
        ...(wanted.givesUpLost === true ? ['--fix-with-unreachable-masters'] : []),
        ...(wanted.nodes?.length ? ['--look-at', wanted.nodes.map(formatAddress).join(',')] : []),
        seed,
      ]
    case 'create':
      return ['create', '--wait', '--replicas', String(wanted.replicas), ...wanted.nodes.map(formatAddress)]
    case 'import':
      return ['import', ...importArguments(wanted), seed]
    case 'backup':
      return ['backup', seed, wanted.folder]
    case 'restore':
      return ['restore', ...restoreArguments(wanted), seed, wanted.folder]
  }
}

function rebalanceArguments(wanted: Extract<WantedChange, { kind: 'rebalance' }>): string[] {
  const options = [
    ['--by', wanted.by],
    ['--threshold', wanted.thresholdPercent],
  ].flatMap(([name, value]) => (value === undefined ? [] : [String(name), String(value)]))
  return [
    ...options,
    ...(wanted.useEmptyPrimaries === true ? ['--use-empty-masters'] : []),
    ...(wanted.weights ?? []).flatMap((weight) => ['--weight', weight]),
  ]
}

function placeArguments(option: string, places: Readonly<Record<string, string>> = {}): string[] {
  return formatPlaces(Object.entries(places)).flatMap((place) => [option, place])
}

function importArguments({ source, way, db = 0, isSentinel, primaryName, pattern }: WantedImport): string[] {
  return [
    ...(way === 'move' ? [] : [`--${way}`]),
    isSentinel === true ? '--from-sentinel' : '--from',
    formatAddress(source),
    ...(primaryName === undefined ? [] : ['--from-name', primaryName]),
    ...(db === 0 ? [] : ['--from-db', String(db)]),
    ...(pattern === undefined ? [] : ['--match', pattern]),
  ]
}

function restoreArguments(wanted: Extract<WantedChange, { kind: 'restore' }>): string[] {
  return [
    ...(wanted.replace === true ? ['--replace'] : []),
    ...(wanted.renewsTtl === true ? ['--renew-ttl'] : []),
    ...(wanted.isPartial === true ? ['--partial'] : []),
  ]
}
