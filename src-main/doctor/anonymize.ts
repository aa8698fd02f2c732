import { isIP, isIPv6 } from 'node:net'
import { OWN_SETTING } from '../shared/setting-kinds.ts'
import { isLoopback, parseAddress } from '../shared/address.ts'
import { refusalBy } from './refusal.ts'
import { mentionsBy } from './replication-members.ts'
import type { Fields, Sample, ServerSnapshot, Snapshot } from './snapshot.ts'

/** Names are replaced only where a host can stand: one called `master` must not change `role:master`. */
const HOST_FIELD =
  /^(ip|addr|name|master[-_]host|(slave|master|listener)\d+|executable|proc-title-template)$|file$|dir$|script$/
const HOST_SETTING = /announce-(ip|hostname|human-nodename|client-ipv[46])$|^bind/
const IPV4 = /(?<!\d)\d{1,3}(?:\.\d{1,3}){3}(?!\d)/g
const WILDCARD = /^(0\.0\.0\.0|::|(::)?\*|\?|)$/

/** Replaces IP addresses and host names, each always with the same one, so the findings stay. Ports and loopback addresses are kept. */
export function anonymize(snapshot: Snapshot): Snapshot {
  const hosts = new HostReplacer([...snapshot.servers.flatMap(hostsIn), ...(snapshot.hosts?.values() ?? [])])
  const replace = (text: string): string => hosts.inText(text)
  return {
    ...snapshot,
    servers: snapshot.servers.map((server) => anonymousServer(server, replace)),
    logs: [],
    isAnonymized: true,
    hosts: snapshot.hosts && new Map([...snapshot.hosts].map(([node, host]) => [replace(node), replace(host)])),
    zones: snapshot.zones && new Map([...snapshot.zones].map(([node, zone]) => [replace(node), zone])),
  }
}

function hostsIn(server: ServerSnapshot): string[] {
  const { address, aliases = [], view = [], earlier, config = [], groups = [], info = [] } = server
  const mentioned = [server, { address, ...earlier }].flatMap(mentionsBy).map((mention) => mention.address)
  const monitored = [...info].flatMap(([, value]) => /,address=([^,]+)/.exec(value)?.[1] ?? [])
  const rows = groups.flatMap(({ replicas, sentinels }) => [...replicas, ...sentinels])
  return [
    ...[address, server.localAddress ?? '', ...aliases, ...mentioned, ...monitored].map(
      (text) => parseAddress(text)?.host,
    ),
    server.hostIp,
    ...[...view, ...(earlier?.view ?? [])].flatMap((line) => [line.address.host, line.ip, line.hostname]),
    ...rows.flatMap((row) => [row.get('ip'), row.get('master-host')]),
    ...[...config].flatMap(([name, value]) => (HOST_SETTING.test(name) ? value.split(/(?:^| )-?/) : [])),
    ...['replicaof', 'slaveof'].map((name) => server.config?.get(name)?.split(' ')[0]),
  ].filter((host) => host !== undefined)
}

function anonymousServer(server: ServerSnapshot, replace: (text: string) => string): ServerSnapshot {
  const inFields = (fields: Fields): Fields =>
    new Map(
      [...fields].map(([name, value]) => [
        name,
        HOST_FIELD.test(name) || OWN_SETTING.test(name) ? replace(value) : value,
      ]),
    )
  const inSample = ({ info, view }: Sample): Sample => ({
    info: info && inFields(info),
    view: view?.map((line) => ({
      ...line,
      address: { ...line.address, host: replace(line.address.host) },
      ip: line.ip && replace(line.ip),
      hostname: replace(line.hostname),
    })),
  })
  const { failure, earlier, config } = server
  const address = replace(server.address)
  return {
    ...server,
    ...inSample(server),
    address,
    aliases: server.aliases?.map(replace),
    hostIp: server.hostIp && replace(server.hostIp),
    localAddress: server.localAddress && replace(server.localAddress),
    // Its text can name further hosts, such as those of a certificate.
    failure: failure && { reason: failure.reason, text: `${address}: ${refusalBy(server) ?? failure.reason}` },
    earlier: earlier && { ...earlier, ...inSample(earlier) },
    config: config && inFields(config),
    clients: server.clients?.map(inFields),
    groups: server.groups?.map(({ primary, replicas, sentinels }) => ({
      primary: inFields(primary),
      replicas: replicas.map(inFields),
      sentinels: sentinels.map(inFields),
    })),
  }
}

class HostReplacer {
  readonly #replacements = new Map<string, string>()
  readonly #pattern: RegExp

  constructor(hosts: readonly string[]) {
    const known = [...new Set(hosts)]
      .filter((host) => isIP(host) !== 4 && !WILDCARD.test(host))
      .toSorted((a, b) => b.length - a.length)
      .map((host) => `(?<![A-Za-z0-9])${host.replace(/[^\w]/g, '\\$&')}(?![A-Za-z0-9])`)
    this.#pattern = new RegExp([...known, IPV4.source, String.raw`(?<=\[)[0-9a-f:]+(?=\]:)`].join('|'), 'g')
  }

  inText(text: string): string {
    return text.replace(this.#pattern, (host) => {
      if (isLoopback(host) || WILDCARD.test(host)) return host
      if (!this.#replacements.has(host)) this.#replacements.set(host, reservedHost(host, this.#replacements.size + 1))
      return this.#replacements.get(host)!
    })
  }
}

/** From reserved ranges, so a remedy that is copied from such a report reaches no server. */
function reservedHost(like: string, number: number): string {
  if (isIPv6(like)) return `2001:db8::${number.toString(16)}`
  return isIP(like) === 4 ? `240.0.${number >> 8}.${number & 255}` : `host-${number}.invalid`
}
