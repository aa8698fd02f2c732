import type { CallArgument } from '../../../src-main/contract/contract.ts'
import type { ChangePreview } from '../../../src-main/contract/trib.ts'

export type WantedChange = CallArgument<'trib.plan'>['wanted']

/** What clients of the cluster notice of a change. */
export type ChangeEffect =
  | 'asked'
  | 'whole'
  | 'paused'
  | 'forced'
  | 'unvoted'
  | 'copied'
  | 'leaves'
  | 'patient'
  | 'restarted'
  | 'nothing'
  | JobEffect
type JobEffect =
  'live' | 'followed' | 'copy' | 'move' | 'compared' | 'clusterClients' | 'scanned' | 'kept' | 'overwritten'

export function effectsOf(
  wanted: WantedChange,
  { steps, ways, moves }: Pick<ChangePreview, 'steps' | 'ways' | 'moves'>,
): ChangeEffect[] {
  if (wanted.kind === 'create') return []
  if (wanted.kind === 'import' && steps.some((step) => step.do === 'import-cluster'))
    return [wanted.way === 'live' && wanted.pattern !== undefined ? 'followed' : wanted.way, 'compared']
  if (wanted.kind === 'import') return [wanted.way, 'kept', 'clusterClients']
  if (wanted.kind === 'backup') return ['scanned']
  if (wanted.kind === 'restore') return [wanted.replace === true ? 'overwritten' : 'kept']
  const does = (...kinds: readonly string[]): boolean => steps.some((step) => kinds.includes(step.do))
  const isWhole = ways.some(({ way }) => way === 'atomic')
  const failover = { plain: 'paused', force: 'forced', takeover: 'unvoted' } as const
  const effects: readonly (ChangeEffect | false)[] = [
    // A node that joins by the same plan is asked for its way when its turn comes.
    moves.length > 0 && (!isWhole || ways.some(({ way }) => way === 'keys')) && 'asked',
    isWhole && 'whole',
    wanted.kind === 'failover' && failover[wanted.mode],
    wanted.kind !== 'failover' &&
      wanted.kind !== 'restart' &&
      does('failover') &&
      (wanted.kind === 'spread' ? 'paused' : 'forced'),
    does('restart') && 'restarted',
    does('replicate') && wanted.kind !== 'del-node' && wanted.kind !== 'shrink' && 'copied',
    does('reset', 'shutdown') && 'leaves',
    does('node-timeout') && 'patient',
  ]
  const noticed = effects.filter((effect) => effect !== false)
  return noticed.length === 0 && steps.length > 0 ? ['nothing'] : noticed
}

/** Whether a node that has keys may sync from another afterwards. */
export function mayReplaceData(wanted: WantedChange, { steps }: Pick<ChangePreview, 'steps'>): boolean {
  if (wanted.kind === 'failover') return wanted.mode !== 'plain'
  return steps.length > 0 && ['fix', 'spread', 'replicate'].includes(wanted.kind)
}

/** What can't be taken back. The button names it. */
export type GraveAction = 'takeover' | 'shutdown' | 'forget' | 'givesUpLost' | 'overwrite'

export function graveActionOf(wanted: WantedChange): GraveAction | undefined {
  switch (wanted.kind) {
    case 'failover':
      return wanted.mode === 'takeover' ? 'takeover' : undefined
    case 'forget':
      return 'forget'
    case 'del-node':
    case 'shrink':
      return wanted.shutdown === true ? 'shutdown' : undefined
    case 'fix':
      return wanted.givesUpLost === true ? 'givesUpLost' : undefined
    case 'restore':
      return wanted.replace === true ? 'overwrite' : undefined
    default:
      return undefined
  }
}
