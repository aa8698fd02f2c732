import type { NodeAccess } from '../../../client/target.ts'
import { formatAddress, type NodeAddress } from '../../../shared/address.ts'
import { errorText } from '../../../shared/error.ts'
import type { Message } from '../../../shared/message.ts'
import { sharedMessages } from '../../../shared/messages.ts'
import { importMessages } from '../../messages/import.ts'
import { tribMessages } from '../../messages/trib.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import { TribRefusal } from '../../refusal.ts'
import { TribNode } from '../../trib-node.ts'
import { unlessGone } from '../../verify/holders.ts'
import { isClusterNode } from '../refuse-cluster-node.ts'
import { replicaAddresses } from '../source-replicas.ts'
import type { CopyRecord } from './copy-record.ts'
import { refuseForeign } from './find-source.ts'
import { markOf, ranBeside, type ServerMark } from './server-mark.ts'
import {
  byServer,
  hasForeignSetting,
  isReliedOn,
  mayBeAnother,
  MIN_REPLICAS,
  type OldSetting,
  restoreSettings,
  unlockFile,
} from './source-lock.ts'

type Purpose = 'resume' | 'rollback'
type SourceKind = 'server' | 'cluster'

/** Gives all servers their old settings back, so that they take writes again. @throws TribRefusal that names those that can't be reached */
export function unlockSource(
  record: CopyRecord,
  purpose: Purpose,
  access: NodeAccess,
  context: StepContext,
  kind: SourceKind = 'server',
): Promise<void> {
  return new Unlocking(record, purpose, access, context, kind).all()
}

class Unlocking {
  readonly #record: CopyRecord
  readonly #purpose: Purpose
  readonly #kind: SourceKind
  readonly #access: NodeAccess
  readonly #context: StepContext
  readonly #stillLocked: string[] = []
  readonly #unseen: OldSetting[] = []
  /** Who has answered, by the recorded address. */
  readonly #marks = new Map<string, ServerMark>()

  constructor(record: CopyRecord, purpose: Purpose, access: NodeAccess, context: StepContext, kind: SourceKind) {
    this.#kind = kind
    this.#record = record
    this.#purpose = purpose
    this.#access = access
    this.#context = context
  }

  async all(): Promise<void> {
    const missed: Message[] = []
    const servers = byServer(this.#record.oldSettings)
    for (const [address, settings] of servers)
      await this.#withNode(address, async (node) => {
        const mark = await markOf(node)
        this.#marks.set(node.name, mark)
        await this.#unlock(node, mark, settings)
      }).catch((error: unknown) =>
        missed.push(tribMessages.item(sharedMessages.about(`- ${formatAddress(address)}`, errorText(error)))),
      )
    if (missed.length > 0)
      throw new TribRefusal('UNREACHABLE', [importMessages.stillLocked, ...missed, importMessages.startAndRetry])
    for (const [address, settings] of servers)
      if (this.#isDisplaced(address, settings)) await this.#unlockDisplaced(address, settings)
    if (this.#stillLocked.length > 0) this.#warn(importMessages.lockedForOtherImport(this.#stillLocked.join(', ')))
    else if (servers.length > 0) this.#record.opened()
    // If the rollback stops, the next one may find the right server there.
    if (this.#purpose === 'rollback') for (const setting of this.#unseen) this.#record.locking(setting)
  }

  async #unlock(node: TribNode, mark: ServerMark, settings: readonly OldSetting[]): Promise<void> {
    const wasKept = this.#record.isSwitched || settings.some(({ isKept }) => isKept)
    if (this.#kind === 'server' && (await isClusterNode(node)))
      return this.#warn(importMessages.clusterNodeNow(node.name))
    if (await hasForeignSetting(node, settings))
      return this.#warn(importMessages.foreignSetting(node.name, MIN_REPLICAS))
    if (await mayBeAnother(node, mark, settings)) {
      this.#unseen.push(...settings.map((setting) => ({ ...setting, isKept: wasKept || undefined })))
      return this.#warn(importMessages.notLockedNow(node.name, MIN_REPLICAS))
    }
    if (await isReliedOn(node, settings)) {
      if (this.#purpose === 'resume') return void this.#stillLocked.push(node.name)
      this.#warn(importMessages.unlocksOtherImport(node.name))
    }
    await restoreSettings(node, settings)
    const warning = wasKept ? await unlockFile(node) : undefined
    if (warning !== undefined) this.#warn(warning)
    else this.#context.onEvent({ kind: 'ok', text: importMessages.settingsBack(node.name) })
  }

  /** After a failover, a virtual IP or a DNS name leads to another of the locked servers, and none of the addresses to this one. */
  #isDisplaced(address: NodeAddress, settings: readonly OldSetting[]): boolean {
    const [before, now] = [settings.at(-1)!.server, this.#marks.get(formatAddress(address))!]
    if (before?.runId === undefined || now.runId === undefined) return false
    if ([...this.#marks.values()].some(({ runId }) => runId === before.runId)) return false
    return ranBeside(before, now) || this.#record.oldSettings.some(({ server }) => server?.runId === now.runId)
  }

  /** It has usually become a replica of the one that has its address. */
  async #unlockDisplaced(address: NodeAddress, settings: readonly OldSetting[]): Promise<void> {
    for (const replica of await this.#withNode(address, replicaAddresses)) {
      const isFound = await unlessGone(async () => {
        refuseForeign([address], replica, this.#access)
        return this.#withNode(replica, async (node) => {
          const mark = await markOf(node)
          return mark.runId === settings.at(-1)!.server!.runId && this.#unlock(node, mark, settings).then(() => true)
        })
      })
      if (isFound) return
    }
    this.#context.verification?.doubt(importMessages.displacedStaysLocked(formatAddress(address), MIN_REPLICAS))
  }

  #warn(text: Message): void {
    this.#context.onEvent({ kind: 'warning', text })
  }

  async #withNode<T>(address: NodeAddress, act: (node: TribNode) => Promise<T>): Promise<T> {
    const node = await TribNode.connect(address, this.#access)
    return act(node).finally(() => node.close())
  }
}
