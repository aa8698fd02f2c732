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
  const listening = servers.flatMap(listeningPorts)
  // What is missing of the server's settings has been reported.
  if (listening.some(Number.isNaN) || servers.some(({ isWhole }) => !isWhole)) return
  prober.probed = servers
  const passes = prober.follow(words) === true && prober.findings.size === 0
  const isAlone = !setup.place.hasOthers && setup.place.kind !== 'host'
  const unanswered = isAlone ? prober.askedPorts.find((port) => !listening.includes(port) && !Number.isNaN(port)) : undefined
  if (unanswered !== undefined) findings.add('probe-port', [setup.name], unanswered)
  else if (!passes) findings.add('run-time-step', [setup.name], field)
}
