import type { ReviewCode, ReviewFinding } from './review-data.ts'

type Wording = readonly [level: ReviewFinding['level'], words: (detail: string) => string]

const WORDINGS: Readonly<Record<ReviewCode, Wording>> = {
  'no-nodes': ['problem', () => 'No Redis or Valkey server was found in these files.'],
  'unreadable': ['problem', (why) => `This cannot be read: ${why}.`],
  'odd-blank': ['problem', (line) => `Line ${line} has a no-break or full-width space, as text from web pages often does. Only a plain space separates words.`],
  'missing-file': ['warning', (path) => `${path} is not among the files, so its settings are unknown. Open the whole folder.`],
  'unset-variable': ['warning', (name) => `The variable ${name} has no value in these files. Set it before you start, for example in .env.`],
  'cluster-off': ['problem', () => 'Cluster mode is off. Set cluster-enabled yes.'],
  'same-port': ['problem', (port) => `Port ${port} of the machine is taken twice, so the second node will not start.`],
  'same-address': ['problem', (address) => `Several nodes have the address ${address}. Each needs its own.`],
  'same-nodes-file': ['problem', (path) => `Several nodes keep their state in ${path}, so only the first will start. Give each its own dir or cluster-config-file.`],
  'bus-port-too-high': ['problem', (port) => `The cluster bus would need port ${port}. Choose a port of 55535 or less, or set cluster-port.`],
  'bus-not-published': ['problem', (port) => `The bus port ${port} is not published, but other nodes are sent to the host. Creating the cluster will wait for ever.`],
  'port-not-published': ['problem', (port) => `Port ${port} is not published, but clients and replicas are sent to the host.`],
  'announced-port': ['problem', (ports) => `The announced port is not the published one (${ports}). Set cluster-announce-port and cluster-announce-bus-port to the ports of the host.`],
  'inside-address': ['problem', (address) => `Redirects name ${address || 'the container\'s own address'}, which leads nowhere from outside Docker's network. Set cluster-announce-ip to an address of the host.`],
  'announces-loopback': ['problem', (host) => `The node announces ${host}, which for every other container is that container itself. Announce an address of the host.`],
  'binds-loopback': ['problem', (host) => `The node listens only on ${host}, where nobody else reaches it. Bind the address that it announces, or 0.0.0.0.`],
  'no-common-network': ['problem', () => 'These nodes share no network and announce no address of the host, so they cannot reach each other.'],
  'no-masterauth': ['problem', () => 'There is a password but no masterauth, so a replica cannot log in to its primary.'],
  'open-to-all': ['warning', () => 'There is no password, and anybody who reaches the machine can connect. Set requirepass and masterauth.'],
  'few-primaries': ['warning', (count) => `With ${count} primaries, no majority is left to replace one that fails. redis-cli wants at least 3.`],
  'unknown-member': ['problem', (address) => `The cluster is created with ${address}, but no node of these files is there.`],
  'not-created': ['warning', () => 'Nothing here creates the cluster. After the start, run slotscope trib create with the addresses of the nodes.'],
}

/** Collects findings. The same one about several nodes becomes one. */
export class Findings {
  readonly #found = new Map<string, { readonly code: ReviewCode; readonly detail: string; readonly names: Set<string> }>()

  add(code: ReviewCode, names: readonly string[], detail = ''): void {
    const key = `${code} ${detail}`
    if (!this.#found.has(key)) this.#found.set(key, { code, detail: printable(detail), names: new Set() })
    for (const name of names) this.#found.get(key)!.names.add(printable(name))
  }

  /** Problems first. */
  get all(): ReviewFinding[] {
    const all = [...this.#found.values()].map(({ code, detail, names }) => ({ code, detail, names: [...names], level: WORDINGS[code][0], text: WORDINGS[code][1](detail) }))
    return all.sort((a, b) => Number(a.level === 'warning') - Number(b.level === 'warning'))
  }
}

/** Text from a file must not control a terminal. */
export function printable(text: string): string {
  return text.slice(0, 300).replace(/\p{C}/gu, (char) => `\\u{${char.codePointAt(0)!.toString(16)}}`)
}
