import { bytesFromText, textFromBytes } from '../../../shared/text.ts'
import { isLoopback, sameAddress, type NodeAddress, formatAddress } from '../../../shared/address.ts'
import { withTimeout } from '../../../shared/timeout.ts'
import { ConnectFailure, failureOfDoubt } from '../../../client/connect-failure.ts'
import { NetworkPath } from '../../../client/transport/network-path.ts'
import { checkedServerOf } from '../../../client/checked-server.ts'
import { infoFields } from '../../../client/replies/info.ts'
import { replyBytes } from '../../../resp/reply-value.ts'
import { addressesIn, isOtherSentinel, sentinelsIn } from '../../../topology/sentinel/listed-addresses.ts'
import { evidenceOn, type NamedPrimary } from '../../../topology/sentinel/named-primary.ts'
import type { OtherSentinel } from '../../../topology/sentinel/sentinel-report.ts'
import { PrimaryFinder } from '../../../topology/sentinel/primary-finder.ts'
import { SENTINEL_SECRETS } from '../../command-line/options.ts'
import { refusalOfFailure, TribRefusal } from '../../refusal.ts'
import { TribNode } from '../../trib-node.ts'
import type { NodeAccess } from '../../../client/target.ts'
import { importMessages } from '../../messages/import.ts'
import { unlessGone } from '../../verify/holders.ts'
import { logInAtSource } from '../import-source.ts'
import { roleOf } from '../source-role.ts'
import { sentinelAnswers } from './sentinel-answers.ts'
import { chooseName, watchedNames } from './sentinel-words.ts'
import type { SourcePlace } from '../../plan/step.ts'

const SLOW_ANSWER_MS = 10_000
const ID_WITHIN_MS = 3000

/** How to log in at the source's servers, and at the sentinels that watch them. */
export interface SourceAccess {
  readonly servers: NodeAccess
  readonly sentinels: NodeAccess
}

export interface WantedSource {
  /** A server or a sentinel. */
  readonly address: NodeAddress
  readonly isSentinel: boolean
  /** The name by which sentinels know the primary; by default that of the only one. */
  readonly name?: string | undefined
  readonly db: number
}

/**
 * Finds out where the primary is, and who will know after a failover.
 * @throws TribRefusal, ConnectFailure
 */
export async function findSource(
  { address, isSentinel, name, db }: WantedSource,
  access: SourceAccess,
): Promise<SourcePlace> {
  if (!isSentinel && !(await isSentinelAt(address, access))) {
    if (name !== undefined)
      throw new TribRefusal('BAD_ARGUMENT', [importMessages.noSentinelForName(formatAddress(address))])
    return { ...address, db }
  }
  const { chosen, others } = await askSentinel(address, name, access.sentinels)
  const { pods } = access.sentinels.path ?? {}
  const inPods = pods?.sentinelsBeside(address) ?? []
  const isInPods = (one: NodeAddress): boolean => inPods.some(({ host }) => host === pods?.placeAt(one)?.name)
  const sentinels = { name: chosen, addresses: [...inPods, ...[address, ...others].filter((one) => !isInPods(one))] }
  const primary = await findPrimary(sentinels, access.sentinels)
  await refuseUnrelated(primary, sentinels, access)
  return { ...primary, db, sentinels }
}

/**
 * The sentinel's address for the primary may lead to another server from here.
 * @returns the access by which only the checked server is reached there
 * @throws ConnectFailure
 */
export async function refuseUnrelated(
  primary: NodeAddress,
  sentinels: NonNullable<SourcePlace['sentinels']>,
  access: SourceAccess,
): Promise<NodeAccess> {
  const namedWithin = async (timeoutMs?: number): Promise<NamedPrimary | undefined> => {
    const answers = (await sentinelAnswers(sentinels, access.sentinels, timeoutMs)).filter((answer) =>
      sameAddress(answer.primary, primary),
    )
    return (
      answers.find(({ members }) => members.some(({ address, runId }) => runId && sameAddress(address, primary))) ??
      answers[0]
    )
  }
  const named = (await namedWithin()) ?? (await namedWithin(SLOW_ANSWER_MS))
  if (named === undefined) throw failureOfDoubt('unproven', primary)
  const node = await logInAtSource({ ...primary, db: 0 }, access.servers)
  const info = infoFields(await node.send(['INFO']).finally(() => node.close()))
  const evidence = await evidenceOn(named, info, access.servers)
  if (evidence === 'other' || evidence === 'unproven') throw failureOfDoubt(evidence, primary)
  if (evidence === undefined && viewFrom(sentinels.addresses.slice(0, 1), access.servers).isLoopbackElsewhere(primary))
    throw failureOfDoubt('unproven', primary)
  return { ...access.servers, checkedServer: checkedServerOf(primary, info.get('run_id')) }
}

/** The primary's address, according to the sentinel that knows of the latest failover. @throws ConnectFailure */
export async function findPrimary(
  { name, addresses }: NonNullable<SourcePlace['sentinels']>,
  access: NodeAccess,
): Promise<NodeAddress> {
  const { credentials, path, tls } = access
  // In Kubernetes the finder asks all pods. Elsewhere it waits longer, and says why nobody answers.
  const [latest] = path?.pods === undefined ? await sentinelAnswers({ name, addresses }, access) : []
  const primary =
    latest?.primary ??
    (await new PrimaryFinder({
      name,
      sentinels: addresses,
      credentials,
      path: path ?? new NetworkPath({ tls }),
    }).find())
  refuseForeign(addresses.slice(0, 1), primary, access)
  return primary
}

/**
 * The password must not go to a machine that the user never named: see `NetworkPath.isForeign`.
 * @throws ConnectFailure
 */
export function refuseForeign(named: readonly NodeAddress[], address: NodeAddress, access: NodeAccess = {}): void {
  if (viewFrom(named, access).isForeign(address))
    throw new ConnectFailure('foreign', address, importMessages.foreignMachine)
}

/** A saved connection knows what the user has named, trusted and mapped. */
export function viewFrom(
  named: readonly NodeAddress[],
  { path }: NodeAccess,
): Pick<NetworkPath, 'isForeign' | 'isLoopbackElsewhere'> {
  return path?.hasSeeds ? path : new NetworkPath({ seeds: named })
}

/** Whether it is one shows only after the login, and sentinels may have their own. */
async function isSentinelAt(address: NodeAddress, { servers, sentinels }: SourceAccess): Promise<boolean> {
  const isSentinelFor = async (access: NodeAccess): Promise<boolean> => {
    const node = await logInAtSource({ ...address, db: 0 }, access)
    return (await roleOf(node).finally(() => node.close())).isSentinel
  }
  try {
    return await isSentinelFor(servers)
  } catch (error) {
    const hasOwnLogin = error instanceof TribRefusal && sentinels.credentials !== servers.credentials
    if (hasOwnLogin && (await unlessGone(() => isSentinelFor(sentinels)))) return true
    throw error
  }
}

async function askSentinel(
  address: NodeAddress,
  wanted: string | undefined,
  access: NodeAccess,
): Promise<{ chosen: string; others: NodeAddress[] }> {
  const sentinel = await connectSentinel(address, access)
  try {
    const masters = await sentinel.send(['SENTINEL', 'MASTERS'])
    const needsNoList = masters.type === 'error' && masters.message.startsWith('NOPERM') && wanted !== undefined
    if (masters.type === 'error' && !needsNoList)
      throw new TribRefusal('BAD_ARGUMENT', [importMessages.noSentinel(sentinel.name, masters.message)])
    const chosen = chooseName(
      sentinel.name,
      needsNoList ? [bytesFromText(wanted)] : watchedNames(masters),
      wanted === undefined ? undefined : bytesFromText(wanted),
    )
    const listed = sentinelsIn(await sentinel.send(['SENTINEL', 'SENTINELS', chosen]))
    const view = viewFrom([address], access)
    return {
      chosen: textFromBytes(chosen),
      others: await withoutStrangers(
        listed.filter((other) => !view.isForeign(other.address)),
        access,
      ),
    }
  } finally {
    sentinel.close()
  }
}

async function withoutStrangers(listed: readonly OtherSentinel[], access: NodeAccess): Promise<NodeAddress[]> {
  const idAt = async (address: NodeAddress): Promise<string | undefined> => {
    if (!isLoopback(address.host)) return undefined
    const sentinel = await TribNode.connect(address, access)
    return replyBytes(await sentinel.send(['SENTINEL', 'MYID']).finally(() => sentinel.close()))
  }
  const ids = await Promise.all(
    listed.map(({ address }) =>
      withTimeout(
        unlessGone(() => idAt(address)),
        ID_WITHIN_MS,
      ),
    ),
  )
  return listed.filter((each, at) => !isOtherSentinel(each, ids[at])).map(({ address }) => address)
}

/**
 * The replicas that the sentinels know. Unlike a primary, they also name those that are down, and a primary that they have replaced.
 * @returns undefined if none lists them
 */
export async function watchedReplicas(
  { name, addresses }: NonNullable<SourcePlace['sentinels']>,
  access: NodeAccess,
): Promise<NodeAddress[] | undefined> {
  const questions = ['REPLICAS', 'SLAVES'].map((word) => ['SENTINEL', word, bytesFromText(name)])
  const answers = await Promise.all(
    addresses.map((address) =>
      unlessGone(async () => {
        const sentinel = await connectSentinel(address, access)
        return (await sentinel.sendAll(questions).finally(() => sentinel.close())).find(({ type }) => type !== 'error')
      }),
    ),
  )
  return answers.some((rows) => rows !== undefined) ? answers.flatMap(addressesIn) : undefined
}

async function connectSentinel(address: NodeAddress, access: NodeAccess): Promise<TribNode> {
  try {
    const sentinel = await TribNode.connect(address, access)
    const reply = await sentinel.send(['PING'])
    if (reply.type !== 'error' || !reply.message.startsWith('NOAUTH')) return sentinel
    sentinel.close()
    throw new ConnectFailure('no-auth', address, reply.message)
  } catch (error) {
    if (!(error instanceof ConnectFailure) || !['no-auth', 'wrong-password'].includes(error.reason)) throw error
    const { code, parts } = refusalOfFailure(error)
    throw new TribRefusal(code, [...parts, importMessages.sentinelNeedsPassword(SENTINEL_SECRETS)])
  }
}
