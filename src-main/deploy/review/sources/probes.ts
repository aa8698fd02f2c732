import { listeningPorts } from '../deployment.ts'
import type { Machine } from '../machine.ts'

/** A command that asks whether a container is well, with the field that holds it. */
export interface Probe {
  readonly field: string
  readonly words: readonly string[]
}

/**
 * A probe is judged only if it surely passes once the server answers. One that waits for more may keep the server from ever being found.
 * @param prober a machine like the container's, whose findings don't count
 */
export function checkProbe({ field, words }: Probe, { servers, findings, setup }: Machine, prober: Machine): void {
  if (words.length === 0 || words[0] === 'NONE') return
  const listening = setup.deployment.servers.filter(({ place }) => place === setup.place).flatMap(listeningPorts)
  // What is missing of the server's settings has been reported.
  if (servers.flatMap(listeningPorts).some(Number.isNaN) || servers.some(({ isWhole }) => !isWhole)) return
  prober.probed = servers
  const isAlone = !setup.place.hasOthers && setup.place.kind !== 'host' && !listening.some(Number.isNaN)
  prober.openPorts = isAlone ? listening : undefined
  const status = prober.follow(words)
  const passes = prober.findings.size === 0 ? status : undefined
  const unanswered = isAlone
    ? prober.askedPorts.find((port) => !listening.includes(port) && !Number.isNaN(port))
    : undefined
  if (unanswered !== undefined)
    findings.add(passes === false ? 'probe-port' : 'probe-asks-nobody', [setup.name], unanswered)
  else if (passes !== true) findings.add('run-time-step', [setup.name], field)
}
