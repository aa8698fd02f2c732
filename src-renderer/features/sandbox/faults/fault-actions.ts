import type { Fault, FaultKind, SandboxInfo } from '../../../../src-main/contract/model.ts'
import type { Act, Action, ActionName, Scene } from '../../actions/action.ts'
import { type NodeAction, nodeActions } from '../node-actions.ts'
import { isFaulty } from './standing-faults.ts'

/* The faults that a sandbox's nodes and links can be given. Nodes are named by their ports, because sentinels are no part of a topology. */

type Running = Exclude<NodeAction, 'remove'>
const RUNNING: readonly Running[] = ['resume', 'restart', 'shutdown', 'kill', 'pause']

/** The sandbox of a scene, if it may be broken now. */
export function breakable({ sandbox, mayBreak }: Scene): SandboxInfo | undefined {
  return mayBreak && sandbox?.status === 'ready' ? sandbox : undefined
}

/** Everything for a set of nodes. Stopping and starting applies to those of them for which it is possible. */
export function setActions(ports: readonly number[], scene: Scene): Action[] {
  const sandbox = breakable(scene)
  if (sandbox === undefined) return []
  const nodes = sandbox.nodes.filter(({ port }) => ports.includes(port))
  const running = RUNNING.flatMap((kind): Action[] => {
    const able = nodes.filter((node) => nodeActions(sandbox, node).includes(kind))
    const haveEnded = able.every(({ status }) => status !== 'running')
    return able.length === 0
      ? []
      : [
          {
            name: kind === 'restart' && haveEnded ? 'sandbox-start' : `sandbox-${kind}`,
            act: cause(sandbox, { kind, ports: able.map(({ port }) => port) }),
          },
        ]
  })
  return [...running, ...faultActions(ports, scene)]
}

/** What goes beyond stopping and starting. */
export function faultActions(wanted: readonly number[], scene: Scene): Action[] {
  const sandbox = breakable(scene)
  const ports = wanted.filter((port) => sandbox?.nodes.some((node) => node.port === port && node.status !== 'starting'))
  if (sandbox === undefined || ports.length === 0) return []
  const { sandboxId } = sandbox
  const { links, fullDisks, clocks } = sandbox.faults
  const faulty = new Set([
    ...links.flatMap(({ from, to }) => [from, to]),
    ...fullDisks,
    ...clocks.map(({ port }) => port),
  ])
  const hasOthers = ports.length < sandbox.nodes.length
  const needsHealing = ports.some((port) => faulty.has(port))
  return [
    unlessBarred('fault-restart-empty', 'restart-empty', sandbox, cause(sandbox, { kind: 'restart-empty', ports })),
    ...(hasOthers
      ? [
          unlessBarred('fault-cut', 'cut', sandbox, cause(sandbox, { kind: 'cut', ports })),
          unlessBarred('fault-links', 'slow', sandbox, { do: 'ask-fault', sandboxId, about: 'links', ports }),
        ]
      : []),
    unlessBarred('fault-disk-full', 'disk-full', sandbox, cause(sandbox, { kind: 'disk-full', ports })),
    unlessBarred('fault-clock-jump', 'clock-jump', sandbox, { do: 'ask-fault', sandboxId, about: 'clock', ports }),
    ...(needsHealing ? [{ name: 'fault-heal', act: cause(sandbox, { kind: 'heal', ports }) } as const] : []),
  ]
}

/** For the link between two nodes. */
export function linkActions(one: number, other: number, scene: Scene): Action[] {
  const sandbox = breakable(scene)
  if (sandbox === undefined) return []
  const ends = { ports: [one], others: [other] }
  const ways = sandbox.faults.links.filter(
    ({ from, to }) => (from === one && to === other) || (from === other && to === one),
  )
  return [
    ...(ways.filter(({ isCut }) => isCut).length === 2
      ? []
      : [unlessBarred('fault-cut-link', 'cut', sandbox, cause(sandbox, { kind: 'cut', ...ends }))]),
    unlessBarred('fault-links', 'slow', sandbox, {
      do: 'ask-fault',
      sandboxId: sandbox.sandboxId,
      about: 'links',
      ...ends,
    }),
    ...(ways.length === 0 ? [] : [{ name: 'fault-heal', act: cause(sandbox, { kind: 'heal', ...ends }) } as const]),
  ]
}

/** Ends all faults that last, which includes a pause. Undefined if there is none. */
export function healAll(scene: Scene): Action | undefined {
  const sandbox = breakable(scene)
  if (sandbox === undefined) return undefined
  const paused = sandbox.nodes.filter(({ status }) => status === 'paused').map(({ port }) => port)
  const cures: Fault[] = [
    ...(isFaulty(sandbox.faults) ? [{ kind: 'heal' } as const] : []),
    ...(paused.length === 0 ? [] : [{ kind: 'resume', ports: paused } as const]),
  ]
  return cures.length === 0 ? undefined : { name: 'heal-all', act: cause(sandbox, ...cures) }
}

function cause({ sandboxId }: SandboxInfo, ...faults: Fault[]): Act {
  return { do: 'faults', sandboxId, faults }
}

function unlessBarred(name: ActionName, kind: FaultKind, { barredFaults }: SandboxInfo, act: Act): Action {
  const whyNot = barredFaults[kind]
  return whyNot === undefined ? { name, act } : { name, whyNot }
}
