import { fieldsOf } from '../../../../metrics/tables/survey.ts'
import { parseAddress } from '../../../../shared/address.ts'
import { majorityOf } from '../../../../trib/plan/placement/outage.ts'
import type { Deployment } from '../../../deployment.ts'
import { numberAt } from '../../../fields.ts'
import type { Problem } from '../../../finding.ts'
import { sentinelRuleMessages } from '../../../messages/sentinel.ts'
import { addressIn } from '../../../replication-members.ts'
import type { Fields, MonitoredGroup, ServerSnapshot } from '../../../snapshot.ts'
import { getsErrors, isDown } from './rows.ts'

/** What one sentinel says of one group. */
export interface GroupView extends MonitoredGroup {
  readonly sentinel: ServerSnapshot
  /** The sentinel's. */
  readonly address: string
  /** The sentinels that it counts, with itself. */
  readonly knownCount: number | undefined
  readonly quorum: number | undefined
}

export interface Group {
  readonly name: string
  readonly views: readonly GroupView[]
  /** The addresses of its primary and replicas. */
  readonly dataNodes: readonly string[]
  /** Undefined if no sentinel tells, as in a sentinel.conf. */
  readonly isPrimaryDown: boolean | undefined
  /** The server that a row is about, if it was asked. */
  readonly serverOf: (row: Fields) => ServerSnapshot | undefined
}

const FLAGS_BY_STATUS = new Map([
  ['sdown', 's_down,master'],
  ['odown', 's_down,o_down,master'],
])

export function groupsOf({ servers, sentinels }: Deployment): Group[] {
  if (sentinels.length === 0) return []
  const byAddress = new Map(servers.flatMap((each) => [each.address, ...(each.aliases ?? [])].map((at) => [at, each])))
  const serverOf = (row: Fields): ServerSnapshot | undefined => byAddress.get(addressIn(row))
  const isLost = (row: Fields): boolean => isDown(row) && !getsErrors(row) && serverOf(row)?.info === undefined
  return [...Map.groupBy(sentinels.flatMap(viewsOf), ({ primary }) => primary.get('name') ?? '')].map(
    ([name, views]) => {
      const rows = views.flatMap(({ primary, replicas }) => [primary, ...replicas]).filter((row) => row.has('ip'))
      const primaries = views.map(({ primary }) => primary).filter((row) => row.has('flags'))
      const dataNodes = [...new Set(rows.map((row) => serverOf(row)?.address ?? addressIn(row)))]
      return {
        name,
        views,
        dataNodes,
        serverOf,
        isPrimaryDown: primaries.length > 0 ? primaries.every(isLost) : undefined,
      }
    },
  )
}

export function isInTilt({ info }: ServerSnapshot): boolean {
  return info?.get('sentinel_tilt') === '1'
}

/** As SENTINEL CKQUORUM counts them. Undefined without the output of SENTINEL SENTINELS. */
export function votesOf({
  sentinels,
  knownCount,
  quorum = 1,
}: GroupView): { usable: number; needed: number } | undefined {
  if (knownCount !== sentinels.length + 1 || !sentinels.every((row) => row.has('flags'))) return undefined
  return { usable: knownCount - sentinels.filter(isDown).length, needed: Math.max(quorum, majorityOf(knownCount)) }
}

/** For a problem that prevents a failover. */
export function blocksFailover(
  isPrimaryDown: boolean | undefined,
  dataNodes: readonly string[],
): Pick<Problem, 'severity' | 'impact' | 'affected'> {
  return isPrimaryDown
    ? { severity: 'error', impact: sentinelRuleMessages.writesFail, affected: dataNodes }
    : { severity: 'warning', impact: sentinelRuleMessages.noFailover }
}

function viewsOf(sentinel: ServerSnapshot): GroupView[] {
  const inInfo = new Map(primariesIn(sentinel.info).map((row) => [row.get('name'), row]))
  const groups = sentinel.groups ?? [...inInfo.values()].map((primary) => ({ primary, replicas: [], sentinels: [] }))
  return groups.map((group) => {
    const primary = new Map([...(inInfo.get(group.primary.get('name')) ?? []), ...group.primary])
    const otherCount = numberAt(primary, 'num-other-sentinels') ?? (group.sentinels.length || undefined)
    const knownCount = otherCount === undefined ? undefined : otherCount + 1
    return { ...group, primary, sentinel, address: sentinel.address, knownCount, quorum: numberAt(primary, 'quorum') }
  })
}

/** The lines `master0:name=…` of INFO, as rows of SENTINEL MASTERS. */
function primariesIn(info: Fields | undefined): Fields[] {
  const lines = [...(info ?? [])].filter(([name]) => /^master\d+$/.test(name)).map(([, line]) => fieldsOf(line, ','))
  return lines.flatMap((line) => {
    const address = parseAddress(line.get('address') ?? '')
    const knownCount = numberAt(line, 'sentinels')
    if (address === undefined || knownCount === undefined) return []
    const row = {
      name: line.get('name') ?? '',
      ip: address.host,
      port: String(address.port),
      flags: FLAGS_BY_STATUS.get(line.get('status') ?? '') ?? 'master',
      'num-slaves': line.get('slaves') ?? '',
      'num-other-sentinels': String(knownCount - 1),
    }
    return [new Map(Object.entries(row))]
  })
}
