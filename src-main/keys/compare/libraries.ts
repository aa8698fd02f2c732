import { infoFields } from '../../client/replies/info.ts'
import { librariesIn } from '../../client/replies/libraries.ts'
import { formatAddress } from '../../shared/address.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import { ask } from '../bulk/ask.ts'
import { isUnknownCommand } from '../bulk/replies.ts'
import { reasonOf } from '../bulk/retrying-sender.ts'
import { sharedMessages } from '../../shared/messages.ts'
import { compareMessages } from '../messages/compare.ts'
import type { Finding } from './compare-data.ts'
import { inRounds } from './rounds.ts'
import type { RunContext } from './run-context.ts'
import type { Pair } from './sides.ts'

/** The libraries of each primary by its address, or those of a file. Primaries don't share them by themselves. */
export type LibraryHolders = ReadonlyMap<string, ReadonlyMap<Bytes, Bytes>>
/** @returns undefined after it has noted a gap */
export type ReadLibraries = () => Promise<LibraryHolders | undefined>

const FIRST_WITH_FUNCTIONS = 7

/** Each primary of the target must have each library of the source. @param readingCount how often a difference must be seen */
export async function compareLibraries(
  sides: Pair<ReadLibraries>,
  readingCount: number,
  { tally, signal, choices }: RunContext,
): Promise<void> {
  let findings: (readonly [Bytes, Finding | undefined])[] = []
  let leftCount = readingCount
  const read = async (): Promise<void> => {
    const [source, target] = await Promise.all([sides[0](), sides[1]()])
    findings = source && target ? namesIn(source, target).map((name) => [name, differenceOf(name, source, target)]) : []
    leftCount--
  }
  await read()
  await inRounds(choices.lagMs, signal, () => leftCount > 0 && findings.some(([, finding]) => finding), read)
  for (const [name, finding] of findings) {
    if (finding === undefined) tally.equalLibraryCount++
    else tally.add({ of: 'library', db: undefined, name: exactText(name), ...finding })
  }
}

/** A server before Redis 7 has none. A later one that doesn't know FUNCTION has had it renamed. */
export async function liveLibraries(
  name: string,
  cluster: ClusterConnections,
  { tally }: RunContext,
): Promise<LibraryHolders | undefined> {
  const holders = new Map<string, ReadonlyMap<Bytes, Bytes>>()
  for (const node of cluster.primaries) {
    const [reply, info] = await ask(cluster, node, [
      ['FUNCTION', 'LIST', 'WITHCODE'],
      ['INFO', 'server'],
    ])
    const isOld = Number.parseInt(infoFields(info).get('redis_version') ?? '', 10) < FIRST_WITH_FUNCTIONS
    const failure = reply === undefined ? compareMessages.noAnswer : reply.type === 'error' && reasonOf(reply)
    if (failure !== false && !(isOld && isUnknownCommand(failure)))
      return void tally.addGaps([
        sharedMessages.about(name, compareMessages.librariesUnknown(formatAddress(node), failure)),
      ])
    holders.set(formatAddress(node), librariesIn(reply!))
  }
  return holders
}

function namesIn(...sides: LibraryHolders[]): Bytes[] {
  return [...new Set(sides.flatMap((side) => [...side.values()].flatMap((each) => [...each.keys()])))].sort()
}

function differenceOf(name: Bytes, source: LibraryHolders, target: LibraryHolders): Finding | undefined {
  const codes = new Set([...source.values()].flatMap((each) => each.get(name) ?? []))
  const where = (test: (code: Bytes | undefined) => boolean): string =>
    [...target].flatMap(([holder, each]) => (test(each.get(name)) ? [holder] : [])).join(', ')
  if (codes.size === 0) return { kind: 'extra', detail: compareMessages.libraryOn(where((code) => code !== undefined)) }
  const [lacking, other] = [where((code) => code === undefined), where((code) => !codes.has(code!))]
  if (lacking !== '') return { kind: 'missing', detail: compareMessages.libraryNotOn(lacking) }
  if (codes.size > 1) return { kind: 'value', detail: compareMessages.sourceLibrariesDiffer }
  return other === '' ? undefined : { kind: 'value', detail: compareMessages.libraryDiffersOn(other) }
}
