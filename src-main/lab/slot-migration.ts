import { setTimeout as delay } from 'node:timers/promises'
import { infoFields } from '../client/replies/info.ts'
import type { Bytes } from '../shared/bytes.ts'
import { replyBytes, replyItems } from '../resp/reply-value.ts'
import { formatAddress, type NodeAddress } from '../shared/address.ts'
import type { ClusterClient } from '../client/router/cluster-client.ts'
import { AppError } from '../shared/error.ts'
import type { MigrationCommand, MigrationSnapshot, MigrationStep } from './lab-data.ts'
import type { Topology, TopologyNode } from '../topology/topology.ts'
import { labMessages } from './messages.ts'

/** Says why a step is not possible, in a message for the user. */
export class MigrationRefusal extends AppError {
  override readonly name = 'MigrationRefusal'
}

const BATCH_KEYS = 100
/** The lab shows how a slot moves. For moving large slots there is `trib reshard`. */
const MAX_KEYS = 10_000
const MIGRATE_TIMEOUT_MS = 5000
const SENT_KEPT = 200
/** 50 looks, 100 ms apart, make 5 s. Gossip needs a second or two. */
const EPOCH_LOOKS = 50
const EPOCH_PAUSE_MS = 100

type End = MigrationSnapshot['from'] & Pick<TopologyNode, 'ip'>

/** Migrates one slot step by step, and can undo it, with the commands that `redis-cli --cluster` would send. */
export class SlotMigration {
  readonly #client: ClusterClient
  readonly #topology: () => Topology | undefined
  readonly #slot: number
  readonly #from: End
  readonly #to: End
  readonly #sent: MigrationCommand[] = []
  #phase: MigrationSnapshot['phase'] = 'planned'

  /** @throws MigrationRefusal when the slot has no owner or is already open, or when the target is not another primary */
  constructor(slot: number, toNodeId: string, client: ClusterClient, topology: () => Topology | undefined) {
    this.#client = client
    this.#topology = topology
    this.#slot = slot
    const known = topology()
    const owner = known?.shards.find(({ slotRanges }) =>
      slotRanges.some(([first, last]) => first <= slot && slot <= last),
    )
    if (known === undefined || owner === undefined) throw new MigrationRefusal(labMessages.slotNotServed(slot))
    this.#from = endOf(known, owner.primaryId)
    this.#to = endOf(known, toNodeId)
    if (this.#from.nodeId === this.#to.nodeId)
      throw new MigrationRefusal(labMessages.ownsSlotAlready(formatAddress(this.#to), slot))
    if (isOpen(known, slot)) throw new MigrationRefusal(labMessages.slotOpen(slot))
  }

  /** Whether the slot is open, and so still has to be finished or undone. */
  get isOpen(): boolean {
    return this.#phase === 'open'
  }

  async picture(): Promise<MigrationSnapshot> {
    const [keysAtSource, keysAtTarget] = await Promise.all([this.#countKeys(this.#from), this.#countKeys(this.#to)])
    const next = this.#possible(keysAtSource).map((step) => ({ step, commands: this.#preview(step) }))
    return {
      slot: this.#slot,
      from: this.#from,
      to: this.#to,
      phase: this.#phase,
      keysAtSource,
      keysAtTarget,
      next,
      sent: this.#sent,
    }
  }

  /** Takes one step. @throws MigrationRefusal when it is not possible now or a node refuses; ConnectFailure */
  async take(step: MigrationStep): Promise<MigrationSnapshot> {
    const isPossible = step === 'open' ? this.#phase === 'planned' : this.#phase === 'open'
    if (!isPossible) throw new MigrationRefusal(labMessages.wrongPhase(this.#phase))
    if (step === 'open') await this.#open()
    else if (step === 'move-one') await this.#moveSome(this.#from, this.#to, 1)
    else if (step === 'move-all') await this.#moveAll(this.#from, this.#to)
    else if (step === 'finish') await this.#finish()
    else await this.#undo()
    return this.picture()
  }

  #possible(keysAtSource: number): MigrationStep[] {
    if (this.#phase === 'planned') return ['open']
    if (this.#phase !== 'open') return []
    return [...(keysAtSource > 0 ? (['move-one', 'move-all'] as const) : []), 'finish', 'undo']
  }

  #preview(step: MigrationStep): MigrationCommand[] {
    switch (step) {
      case 'open':
        return this.#openCommands().map(asShown)
      case 'move-one':
      case 'move-all':
        return [this.#moveShown(this.#from, this.#to)]
      case 'finish':
        return [this.#moveShown(this.#from, this.#to), ...this.#assignCommands().map(asShown)]
      case 'undo':
        return this.#undoShown()
    }
  }

  async #open(): Promise<void> {
    const keys = await this.#countKeys(this.#from)
    if (keys > MAX_KEYS) throw new MigrationRefusal(labMessages.tooManyKeys(this.#slot, keys, MAX_KEYS))
    const [importing, migrating] = this.#openCommands()
    await this.#send(importing!)
    // Set before the source is asked: if it refuses, the target's importing state still has to be undone.
    this.#phase = 'open'
    await this.#send(migrating!)
  }

  async #finish(): Promise<void> {
    await this.#moveAll(this.#from, this.#to)
    await this.#untilEpochIsKnown()
    for (const command of this.#assignCommands()) await this.#send(command)
    this.#phase = 'finished'
  }

  /**
   * Waits until the target has heard of the source's epoch. Only then can it take a greater one. With an equal epoch the source might
   * win the slot back, and the target would delete the keys.
   */
  async #untilEpochIsKnown(): Promise<void> {
    for (let look = 0; look < EPOCH_LOOKS; look++) {
      const [source, target] = await Promise.all(
        [this.#from, this.#to].map(async (end) => infoFields(await this.#ask(end, ['CLUSTER', 'INFO']))),
      )
      if (BigInt(target!.get('cluster_current_epoch') ?? 0) >= BigInt(source!.get('cluster_my_epoch') ?? 0)) return
      await delay(EPOCH_PAUSE_MS)
    }
    throw new MigrationRefusal(labMessages.epochUnknown(formatAddress(this.#to), formatAddress(this.#from)))
  }

  /**
   * Closes the slot at the source first: while migrating, it answers ASK for every missing key, even to RESTORE-ASKING
   * (getNodeByQuery), so no key could move back. The target closes last, since it can only send the keys back while it is importing.
   */
  async #undo(): Promise<void> {
    const [closeSource, closeTarget] = this.#closeCommands()
    await this.#send(closeSource!)
    await this.#moveAll(this.#to, this.#from)
    await this.#send(closeTarget!)
    this.#phase = 'undone'
  }

  /** Without a limit: clients may add keys while the slot is open, and any key left behind when it closes would be unreachable. */
  async #moveAll(from: End, to: End): Promise<void> {
    while (await this.#moveSome(from, to, BATCH_KEYS));
  }

  /** Moves up to `count` keys. @returns false when there was none */
  async #moveSome(from: End, to: End, count: number): Promise<boolean> {
    const reply = await this.#ask(from, ['CLUSTER', 'GETKEYSINSLOT', String(this.#slot), String(count)])
    const keys = (replyItems(reply) ?? []).map(replyBytes).filter((key) => key !== undefined)
    if (keys.length === 0) return false
    await this.#send({
      node: from,
      args: ['MIGRATE', to.ip ?? to.host, String(to.port), '', '0', String(MIGRATE_TIMEOUT_MS), 'KEYS', ...keys],
    })
    return true
  }

  /** IMPORTING comes first: once the source is migrating it redirects clients, and the target must be ready (clusterManagerMigrateSlot). */
  #openCommands(): OutgoingCommand[] {
    return [
      { node: this.#to, args: ['CLUSTER', 'SETSLOT', String(this.#slot), 'IMPORTING', this.#from.nodeId] },
      { node: this.#from, args: ['CLUSTER', 'SETSLOT', String(this.#slot), 'MIGRATING', this.#to.nodeId] },
    ]
  }

  #closeCommands(): OutgoingCommand[] {
    return [this.#from, this.#to].map((node) => ({ node, args: ['CLUSTER', 'SETSLOT', String(this.#slot), 'STABLE'] }))
  }

  #undoShown(): MigrationCommand[] {
    const [closeSource, closeTarget] = this.#closeCommands()
    return [asShown(closeSource!), this.#moveShown(this.#to, this.#from), asShown(closeTarget!)]
  }

  /** The target first, so that some node always considers itself the owner. Then the others, so that they need not wait for gossip. */
  #assignCommands(): OutgoingCommand[] {
    const others = (this.#topology()?.nodes ?? []).filter(
      ({ role, nodeId, health }) =>
        role === 'primary' && health === 'ok' && nodeId !== this.#to.nodeId && nodeId !== this.#from.nodeId,
    )
    return [this.#to, this.#from, ...others].map((node) => ({
      node,
      args: ['CLUSTER', 'SETSLOT', String(this.#slot), 'NODE', this.#to.nodeId],
    }))
  }

  #moveShown(from: End, to: End): MigrationCommand {
    return asShown({
      node: from,
      args: ['MIGRATE', to.ip ?? to.host, String(to.port), '""', '0', String(MIGRATE_TIMEOUT_MS), 'KEYS', '…'],
    })
  }

  async #countKeys(end: End): Promise<number> {
    const reply = await this.#ask(end, ['CLUSTER', 'COUNTKEYSINSLOT', String(this.#slot)])
    return reply.type === 'integer' ? Number(reply.value) : 0
  }

  async #ask(node: NodeAddress, args: readonly Bytes[]): Promise<Awaited<ReturnType<ClusterClient['sendTo']>>> {
    const reply = await this.#client.sendTo(node, args)
    if (reply.type === 'error') throw new MigrationRefusal(`${formatAddress(node)}: ${reply.message}`)
    return reply
  }

  async #send(command: OutgoingCommand): Promise<void> {
    await this.#ask(command.node, command.args)
    this.#sent.push(asShown(command))
    if (this.#sent.length > SENT_KEPT) this.#sent.shift()
  }
}

interface OutgoingCommand {
  readonly node: NodeAddress
  readonly args: readonly Bytes[]
}

const SHOWN_KEYS = 3

function asShown({ node, args }: OutgoingCommand): MigrationCommand {
  const at = args.indexOf('KEYS')
  const hidden = at === -1 ? 0 : args.length - at - 1 - SHOWN_KEYS
  const shown = hidden > 0 ? [...args.slice(0, at + 1 + SHOWN_KEYS), `(+${hidden})`] : args
  const command = shown.map((arg) => (arg === '' ? '""' : arg.replaceAll(/[^ -~…]/g, '?'))).join(' ')
  return { node: { host: node.host, port: node.port }, command }
}

function endOf(topology: Topology, nodeId: string): End {
  const node: TopologyNode | undefined = topology.nodes.find((candidate) => candidate.nodeId === nodeId)
  const shard = topology.shards.find(({ primaryId }) => primaryId === nodeId)
  if (node === undefined || shard === undefined) throw new MigrationRefusal(labMessages.noPrimary)
  return { host: node.host, port: node.port, nodeId, shard: shard.letter, ip: node.ip }
}

function isOpen(topology: Topology, slot: number): boolean {
  return topology.nodes.some(
    ({ migrating, importing }) =>
      migrating.some((move) => move.slot === slot) || importing.some((move) => move.slot === slot),
  )
}
