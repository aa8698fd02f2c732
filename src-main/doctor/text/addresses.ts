import { isIP } from 'node:net'
import { formatAddress, isLoopback, type NodeAddress, parseAddress } from '../../shared/address.ts'
import { addressIn, mentionsBy } from '../replication-members.ts'
import type { Fields } from '../snapshot.ts'
import { mergeOutputs } from './merge-outputs.ts'
import { exactAddress, isDefaultPort, isMasked, type Origin } from './origin.ts'
import type { OutputGroup } from './output-group.ts'
import type { Output } from './output.ts'

/** The addresses that the outputs mention, to look up the servers that don't tell their own. */
export class AddressBook {
  readonly #addresses = new Map<string, Set<string>>()
  readonly #facts: ReadonlyMap<OutputGroup, Output['facts']>
  readonly #sharedPrompts = new Set<string | undefined>()
  #hasLoopback = false

  constructor(groups: readonly OutputGroup[]) {
    this.#facts = new Map(groups.map((group) => [group, mergeOutputs(group.outputs)]))
    for (const facts of this.#facts.values()) this.#learn(facts)
    for (const [address, same] of Map.groupBy(groups, promptAddress))
      if (address !== undefined && areSeveral(address, same)) this.#sharedPrompts.add(address)
  }

  /** The address that the server's own outputs and their headings give. */
  statedAddress(group: OutputGroup): string | undefined {
    const { nodeId, runId } = group.identity
    const asked = this.#sharedPrompts.has(promptAddress(group)) ? undefined : promptAddress(group)
    const own = this.#facts.get(group)?.view?.find(({ flags }) => flags.has('myself'))?.address
    const listed =
      own && isComplete(own) ? formatAddress(own) : (this.#only(`id ${nodeId}`) ?? this.#only(`id ${runId}`))
    if (asked === undefined) return listed
    const [host, origins] = [hostIn(asked), originsOf(group)]
    if (origins.some(({ isHostOfFile }) => isHostOfFile)) return asked
    // The user was on the server's machine or had forwarded a port, so the others know it by another address.
    if (isLoopback(host) && !this.#hasLoopback) return listed ?? this.inferredAddress(group) ?? asked
    const isSure = isIP(host) !== 0 && !origins.every(({ isTitle }) => isTitle)
    return isSure || listed === undefined || (isLoopback(hostIn(listed)) && !isLoopback(host)) ? asked : listed
  }

  /** The one mentioned address that fits the server. Other servers may fit it, too. */
  inferredAddress(group: OutputGroup): string | undefined {
    const { role, port, nodeId, isSentinel } = group.identity
    const { info, view, config } = this.#facts.get(group) ?? {}
    const origin = originsOf(group).at(-1)
    const announced =
      config?.get('announce-ip') || config?.get('replica-announce-ip') || config?.get('cluster-announce-ip')
    const host = origin?.host === undefined || isLoopback(origin.host) ? announced : origin.host
    if (host && port) return formatAddress({ host, port })
    if (view !== undefined && nodeId !== undefined) return undefined
    const peers = mentionsBy({ address: '', info }).map(({ address }) => address)
    // A primary lists only the replicas that have a link.
    const isListed = info?.has('master_replid') && info.get('master_link_status') !== 'down'
    return [
      this.addressAt({ host, port: port ?? origin?.port, machine: isSentinel ? undefined : origin?.machine }),
      isListed ? this.#only(`${role} ${info?.get('master_replid')}`) : undefined,
    ].find((address) => address !== undefined && !peers.includes(address))
  }

  addressAt({ host, port, machine }: Pick<Origin, 'host' | 'port' | 'machine'>): string | undefined {
    if (host !== undefined && !isLoopback(host))
      return port === undefined ? this.#only(`host ${host}`) : formatAddress({ host, port })
    if (port !== undefined && !isDefaultPort(port)) return this.#only(`port ${port}`)
    return port === 26379 ? undefined : this.#only(`host ${machine}`)
  }

  #only(key: string): string | undefined {
    const addresses = this.#addresses.get(key)
    return addresses?.size === 1 ? [...addresses][0] : undefined
  }

  #learn(facts: Output['facts']): void {
    for (const { nodeId, address, hostname } of facts.view ?? [])
      this.#add(formatAddress(address), `id ${nodeId}`, `host ${hostname.split('.')[0]}`)
    const rows = (facts.groups ?? []).flatMap(({ primary, replicas, sentinels }): Fields[] => [
      primary,
      ...replicas,
      ...sentinels,
    ])
    for (const row of rows) this.#add(addressIn(row), `id ${row.get('runid') ?? ''}`)
    for (const { address, primary } of mentionsBy({ address: '', info: facts.info }))
      this.#add(address, `${primary === undefined ? 'primary' : 'replica'} ${facts.info?.get('master_replid')}`)
  }

  #add(text: string, ...keys: string[]): void {
    const address = parseAddress(text)
    if (address === undefined || !isComplete(address) || isMasked(address.host)) return
    this.#hasLoopback ||= isLoopback(address.host)
    for (const key of [...keys, `port ${address.port}`, `host ${address.host}`, `host ${address.host.split('.')[0]}`])
      this.#addresses.set(key, (this.#addresses.get(key) ?? new Set<string>()).add(text))
  }
}

function hostIn(address: string): string {
  return address.slice(0, address.lastIndexOf(':'))
}

function isComplete({ host, port }: NodeAddress): boolean {
  return host !== '' && port !== 0
}

function originsOf({ outputs }: OutputGroup): Origin[] {
  return outputs.filter(({ isHeaded }) => isHeaded).map(({ origin }) => origin)
}

function promptAddress(group: OutputGroup): string | undefined {
  const addresses = originsOf(group).flatMap((origin) => exactAddress(origin) ?? [])
  const address = addresses.findLast(({ host }) => !isLoopback(host)) ?? addresses.at(-1)
  return address && formatAddress(address)
}

/** A load balancer's address leads to several servers, and so does a loopback address on several machines. */
function areSeveral(address: string, groups: readonly OutputGroup[]): boolean {
  const differ = (valueOf: (group: OutputGroup) => string | undefined): boolean =>
    new Set(groups.flatMap((group) => valueOf(group) ?? [])).size > 1
  if (differ(({ identity }) => identity.nodeId)) return true
  return (
    (isLoopback(hostIn(address)) || isIP(hostIn(address)) === 0) &&
    (differ(({ identity }) => identity.runId) ||
      differ((group) => originsOf(group)[0]?.machine) ||
      differ((group) => originsOf(group)[0]?.scope))
  )
}
