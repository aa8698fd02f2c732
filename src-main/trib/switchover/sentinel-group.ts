import { fieldMap } from '../../client/commands/key-spec.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { formatAddress, sameAddress, type NodeAddress } from '../../shared/address.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import { addressOf } from '../../topology/replication/server-report.ts'
import { switchoverMessages } from '../messages/switchover.ts'
import { tribMessages } from '../messages/trib.ts'
import { TribRefusal } from '../refusal.ts'
import type { Server } from './replication-group.ts'
import type { Servers } from './servers.ts'

/** A row of SENTINEL MASTERS, SLAVES or SENTINELS. */
export interface SentinelRow {
  readonly address: NodeAddress
  readonly name: Bytes
  readonly runId: string
  readonly flags: readonly string[]
  readonly priority: number
  /** Of a primary. */
  readonly replicaCount: number
}

/** The sentinels of one primary. The one that the user named carries out the failover. */
export class SentinelGroup {
  readonly #servers: Servers
  readonly #leader: NodeAddress
  readonly #name: Bytes
  readonly #peers: readonly SentinelRow[]

  private constructor(servers: Servers, leader: NodeAddress, name: Bytes, peers: readonly SentinelRow[]) {
    this.#servers = servers
    this.#leader = leader
    this.#name = name
    this.#peers = peers
  }

  /** @throws TribRefusal unless exactly one group of that sentinel has this server; ConnectFailure */
  static async of(member: Server, sentinel: NodeAddress, servers: Servers): Promise<SentinelGroup> {
    const names: Bytes[] = []
    for (const primary of await rowsAt(servers, sentinel, 'MASTERS')) {
      const rows = [primary, ...(await rowsAt(servers, sentinel, 'SLAVES', primary.name))]
      if (rows.some((row) => describes(row, member))) names.push(primary.name)
    }
    if (names.length !== 1)
      throw new TribRefusal('UNKNOWN_NODE', [
        switchoverMessages.groupCount(formatAddress(sentinel), member.name, names.length),
      ])
    return new SentinelGroup(servers, sentinel, names[0]!, await rowsAt(servers, sentinel, 'SENTINELS', names[0]!))
  }

  /** Those that the leader counts as down are not asked. */
  get downNames(): string[] {
    return this.#peers.filter(isDown).map(({ address }) => formatAddress(address))
  }

  get #running(): NodeAddress[] {
    return [this.#leader, ...this.#peers.filter((row) => !isDown(row)).map(({ address }) => address)]
  }

  get hasMajority(): boolean {
    return this.#running.length * 2 > this.#peers.length + 1
  }

  /** @throws TribRefusal, ConnectFailure */
  replicas(): Promise<SentinelRow[]> {
    return rowsAt(this.#servers, this.#leader, 'SLAVES', this.#name)
  }

  /** A replica with `replica-announced no` is only counted, and can be promoted all the same. @throws TribRefusal, ConnectFailure */
  async unlistedCount(): Promise<number> {
    const primary = (await rowsAt(this.#servers, this.#leader, 'MASTERS')).find(({ name }) => name === this.#name)
    return (primary?.replicaCount ?? 0) - (await this.replicas()).length
  }

  /** Undefined if every sentinel has this server as its working primary, and no failover is under way. @throws TribRefusal, ConnectFailure */
  async unsettled(primary: Server): Promise<Message | undefined> {
    for (const sentinel of this.#running) {
      const rows = await rowsAt(this.#servers, sentinel, 'MASTERS')
      const row = rows.find(({ name }) => name === this.#name)
      if (row === undefined || !describes(row, primary) || row.flags.join() !== 'master')
        return switchoverMessages.unsettled(formatAddress(sentinel), primary.name)
    }
    return undefined
  }

  /** The primary that clients are told, once all sentinels name the same. @throws ConnectFailure */
  async announced(): Promise<NodeAddress | undefined> {
    const [first, ...others] = await Promise.all(
      this.#running.map(async (address) => {
        const sentinel = await this.#servers.at(address)
        const named = replyItems(await sentinel.send(['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', this.#name])) ?? []
        return addressOf(replyBytes(named[0]), replyBytes(named[1]))
      }),
    )
    return first && others.every((other) => other && sameAddress(other, first)) ? first : undefined
  }

  /** @throws TribRefusal, ConnectFailure */
  async failOver(): Promise<void> {
    await (await this.#servers.at(this.#leader)).run(['SENTINEL', 'FAILOVER', this.#name])
  }
}

/** A sentinel knows no run id for a server until it has read its INFO. */
export function describes({ runId, address }: SentinelRow, server: Server): boolean {
  return runId === '' ? sameAddress(address, server.address) : runId === server.info.get('run_id')
}

export function isDown({ flags }: SentinelRow): boolean {
  return flags.includes('s_down')
}

async function rowsAt(servers: Servers, address: NodeAddress, ...question: Bytes[]): Promise<SentinelRow[]> {
  const sentinel = await servers.at(address)
  const reply = await sentinel.send(['SENTINEL', ...question])
  if (reply.type === 'error')
    throw new TribRefusal('COMMAND_FAILED', [
      tribMessages.replied(sentinel.name, `SENTINEL ${question[0]}`, reply.message),
    ])
  return (replyItems(reply) ?? []).flatMap((row) => rowOf(row) ?? [])
}

function rowOf(reply: RespValue): SentinelRow | undefined {
  const fields = fieldMap(reply)
  const field = (name: string): string => replyBytes(fields.get(name)) ?? ''
  const address = addressOf(field('ip'), field('port'))
  return (
    address && {
      address,
      name: field('name'),
      runId: field('runid'),
      flags: field('flags').split(','),
      priority: Number(field('slave-priority')),
      replicaCount: Number(field('num-slaves')),
    }
  )
}
