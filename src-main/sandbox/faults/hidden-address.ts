/*
 * Behind a relay, each server has a loopback address of its own that is made of its client port. It listens there and connects from there,
 * so the relay knows who calls without reading what is sent. That works with TLS, too.
 */

const NETWORK = '127.77.'

export function hiddenHostOf(port: number): string {
  return `${NETWORK}${port >> 8}.${port & 0xff}`
}

/** The client port of the server that connects from this address; undefined for a client. */
export function portOfHidden(host: string | undefined): number | undefined {
  if (host?.startsWith(NETWORK) !== true) return undefined
  const [high = 0, low = 0] = host.slice(NETWORK.length).split('.').map(Number)
  return (high << 8) | low
}
