import { isIP } from 'node:net'
import { isLoopback, type NodeAddress } from '../../shared/address.ts'
import { type Heading, headingOfPath, ownerOfPath } from './heading.ts'

/** Where a text was taken, as far as its file's name and the headings above it say. */
export interface Origin {
  /** Equal for texts that were taken at the same place. */
  readonly key: string
  /** For a server whose address stays unknown. */
  readonly name: string
  readonly machine?: string | undefined
  readonly scope?: string | undefined
  readonly host?: string | undefined
  readonly port?: number | undefined
  /** The file's name has the host, so the user knows the server by it, even if it is a loopback address. */
  readonly isHostOfFile: boolean
  /** A title may name the node that the text is about, rather than the one that was asked. */
  readonly isTitle: boolean
}

export function originOf(inputName: string, heading: Heading = {}, previous?: Origin): Origin {
  const file = headingOfPath(inputName)
  const machine =
    heading.machine ?? (heading.isPrompt ? previous?.machine : isIP(heading.host ?? '') ? heading.host : undefined)
  const scope = heading.machine === undefined && heading.isPrompt ? previous?.scope : heading.scope
  const hosts = [heading.host, isIP(machine ?? '') ? machine : undefined, file.host]
    .filter((host) => host !== undefined)
    .filter((host) => !isMasked(host))
  const host = hosts.find((each) => !isLoopback(each)) ?? hosts[0]?.replace(/^localhost$/, '127.0.0.1')
  const port = heading.port ?? file.port
  const isRemote = host !== undefined && !isLoopback(host)
  const path = heading.machine === undefined ? ownerOfPath(heading.path ?? '') : ''
  const place = isRemote ? host : [ownerOfPath(inputName), scope, machine, path].join('|')
  return {
    key: `${place}|${port ?? 6379}`,
    name: machine ?? heading.path ?? inputName,
    machine,
    scope,
    host,
    port,
    isHostOfFile: host !== undefined && host === file.host,
    isTitle: heading.host !== undefined && !heading.isPrompt && heading.path === undefined,
  }
}

/** Undefined for `127.0.0.1:6379`, which is the prompt in every pod. */
export function exactAddress({ host, port, isHostOfFile }: Origin): NodeAddress | undefined {
  if (host === undefined || port === undefined) return undefined
  return isLoopback(host) && isDefaultPort(port) && !isHostOfFile ? undefined : { host, port }
}

export function isDefaultPort(port: number): boolean {
  return port === 6379 || port === 26379
}

/** `10.0.x.x`, `***`, `<redacted>`: it may stand for several hosts. `x.x.x.12` still tells them apart. */
export function isMasked(host: string): boolean {
  return /(?:^|[.:])\d{0,2}[x*#?]+$|^[<[{]?(?:redacted|masked|hidden|ip|ip[_-]?addr(?:ess)?|host)[>\]}]?$/i.test(host)
}
