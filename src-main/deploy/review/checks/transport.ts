import { type Deployment, isOn, portsOf, type Server, type Transport, valueOf } from '../deployment.ts'
import { isUnknown } from '../unknown.ts'

/* Whether the two ends of a connection agree on TLS. */

export function needsCertificate(server: Server): boolean {
  return !/^(no|optional)$/i.test(valueOf(server, 'tls-auth-clients') ?? '')
}

function isTlsPort(server: Server, port: number): boolean {
  return Number(valueOf(server, 'tls-port')) === port
}

/** @param port one on which the server itself listens */
export function answersAt(server: Server, port: number, transport: Transport): boolean {
  if (!portsOf(server).clientPorts.includes(port)) return false
  return isTlsPort(server, port)
    ? transport === 'certified' || (transport === 'anonymous' && !needsCertificate(server))
    : transport === 'plain'
}

/** The server's own ports to which a port may lead: directly, published, or through a Service. */
export function portsBehind(server: Server, port: number): number[] {
  const { published, routes } = server.place
  const targets = [
    port,
    ...published.filter(({ hostPort }) => hostPort === port).map((each) => each.port),
    ...routes.filter((route) => route.port === port).map(({ targetPort }) => targetPort),
  ]
  return portsOf(server).clientPorts.filter((each) => targets.includes(each))
}

/** How a replica or sentinel connects; undefined if that is not known. With TLS it shows the server's certificate. */
export function transportOf(server: Server): Transport | undefined {
  if (!server.isWhole || isUnknown(valueOf(server, 'tls-replication') ?? '')) return undefined
  return isOn(server, 'tls-replication') ? 'certified' : 'plain'
}

/** The port that a replica or sentinel gives as its own. */
export function givenPort(server: Server, announced: string | undefined): number {
  return (
    Number(announced) ||
    (isOn(server, 'tls-replication') && Number(valueOf(server, 'tls-port'))) ||
    portsOf(server).port
  )
}

/** What keeps a client out; undefined if nothing does, or if a value that is not known has been reported. */
export function transportFault(
  server: Server,
  port: number,
  transport: Transport | undefined,
): 'tls-to-plain' | 'plain-to-tls' | 'no-certificate' | 'unsure' | undefined {
  if (
    transport === undefined ||
    !server.isWhole ||
    ['port', 'tls-port', 'tls-auth-clients'].some((name) => isUnknown(valueOf(server, name) ?? ''))
  )
    return undefined
  const ports = portsBehind(server, port)
  const refusing = ports.filter((each) => !answersAt(server, each, transport))
  if (refusing.length === 0) return undefined
  if (refusing.length < ports.length) return 'unsure'
  return transport === 'plain'
    ? 'plain-to-tls'
    : refusing.some((each) => isTlsPort(server, each))
      ? 'no-certificate'
      : 'tls-to-plain'
}

export function checkTransport(
  { findings }: Deployment,
  name: string,
  transport: Transport | undefined,
  server: Server,
  port: number,
): void {
  const fault = transportFault(server, port, transport)
  if (fault === 'unsure') findings.add('unread-part', [name], `TLS → ${server.name}`)
  else if (fault === 'no-certificate') findings.add('tls-incomplete', [name], '--cert FILE --key FILE')
  else if (fault !== undefined) findings.add(fault, [name], `${server.name}, ${port}`)
}
