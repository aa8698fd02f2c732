import { posix } from 'node:path'
import { isLoopback, parseAddress } from '../../explorer/address.ts'
import type { DeployFile } from '../deploy-data.ts'
import type { Review, ReviewedNode } from './review-data.ts'
import { announcedHost, checkNodes, machineOf } from './checks.ts'
import { readCompose } from './compose-nodes.ts'
import { shellWords } from './compose-values.ts'
import { Findings, printable } from './findings.ts'
import { type Directives, nearestFile, type NodeSetup, portsOf, readDirectives, valueOf } from './node-setup.ts'

/** Says what a compose file, or else some redis.conf files, would form, and what is wrong with them. Starts nothing and connects nowhere. */
export function reviewFiles(files: readonly DeployFile[]): Review {
  const findings = new Findings()
  const composeFile = composeFileIn(files)
  for (const file of files) if (file === composeFile || !/\.(ya?ml|sh)$/i.test(file.path)) findOddBlank(file, findings)
  const compose = composeFile && readCompose(composeFile, files, findings)
  const nodes = composeFile === undefined ? confNodes(files, findings) : (compose?.nodes ?? [])
  if (nodes.length === 0 && (composeFile === undefined || compose !== undefined)) findings.add('no-nodes', [])
  checkNodes(nodes, findings)
  const shape = nodes.length === 0 ? undefined : shapeOf([...(compose?.commands ?? []), ...files.filter(({ path }) => /\.sh$/i.test(path)).map(({ text }) => text)], nodes, findings)
  return { kind: composeFile === undefined ? 'redis-conf' : 'compose', nodes: nodes.map(shown), shape, findings: findings.all }
}

function findOddBlank({ path, text }: DeployFile, findings: Findings): void {
  const at = text.split(/\r\n|\r|\n/).findIndex((line) => /^[^#]*[\u00a0\u3000]/.test(line))
  if (at !== -1) findings.add('odd-blank', [path], String(at + 1))
}

/** The one with the usual name, else any that has services, else a YAML file that is all there is. */
function composeFileIn(files: readonly DeployFile[]): DeployFile | undefined {
  const yamls = files.filter(({ path }) => /\.ya?ml$/i.test(path)).sort((a, b) => a.path.length - b.path.length)
  return yamls.find(({ path }) => /(^|\/)(docker-)?compose\.ya?ml$/i.test(path)) ?? files.find(({ text }) => /^["']?services["']?:/m.test(text)) ?? (files.length === 1 ? yamls[0] : undefined)
}

/** Each file is a node, unless another includes it, or it is a sentinel's or a node's own state. */
function confNodes(files: readonly DeployFile[], findings: Findings): NodeSetup[] {
  const confs = files.filter(({ path, text }) => (files.length === 1 || /\.conf$/i.test(path)) && !/^(vars currentEpoch|[ \t]*sentinel )/im.test(text))
  const included = new Set<DeployFile | undefined>()
  const find = (path: string): DeployFile | undefined => {
    const file = nearestFile(files, path)
    included.add(file)
    return file
  }
  const nodes = confs.map((file) => {
    const directives: Directives = new Map()
    const isWhole = readDirectives(file, directives, find, findings)
    return { file, node: { name: file.path, directives, isWhole, container: undefined, nodesFile: undefined } satisfies NodeSetup }
  })
  return nodes.filter(({ file, node }) => !included.has(file) && ['port', 'tls-port', 'cluster-enabled'].some((name) => node.directives.has(name))).map(({ node }) => ({ ...node, nodesFile: nodesFileOf(node) }))
}

/** A relative `dir` counts from where the server is started. That is unknown, but usually the file's folder or one place for all. */
function nodesFileOf(node: NodeSetup): string {
  const [dir, file] = [valueOf(node, 'dir') ?? '.', valueOf(node, 'cluster-config-file') ?? 'nodes.conf']
  const path = posix.isAbsolute(file) ? file : posix.join(posix.isAbsolute(dir) ? '' : posix.dirname(node.name), dir, file)
  const machine = machineOf(node)
  return machine === '' || isLoopback(machine) ? path : `${machine}:${path}`
}

function shapeOf(scripts: readonly string[], nodes: readonly NodeSetup[], findings: Findings): Review['shape'] {
  const shape = scripts.map((script) => shapeByOwnScript(script) ?? shapeByRedisCli(script, nodes, findings)).find((found) => found !== undefined)
  if (shape === undefined) findings.add('not-created', [])
  else if (shape.primaries < 3) findings.add('few-primaries', [], String(shape.primaries))
  return shape
}

function shapeByOwnScript(script: string): Review['shape'] {
  const primaries = script.match(/^ +serve "/gm)?.length
  return primaries === undefined ? undefined : { primaries, replicas: script.match(/^follow "/gm)?.length ?? 0 }
}

function shapeByRedisCli(script: string, nodes: readonly NodeSetup[], findings: Findings): Review['shape'] {
  const line = /(?:--cluster|trib(?:\.rb)?) +create .*/.exec(script.replace(/\\\r?\n/g, ' '))?.[0]
  if (line === undefined) return undefined
  const words = shellWords(line)
  const members = words.filter((word) => /^[\w.-]+:\d+$/.test(word))
  for (const member of members) if (!nodes.some((node) => !node.isWhole || isAt(node, member))) findings.add('unknown-member', [], member)
  // A script may compute the addresses.
  const count = line.includes('$') || members.length === 0 ? nodes.length : members.length
  const primaries = Math.floor(count / (1 + Number(/--(?:cluster-)?replicas +(\d+)/.exec(line)?.[1] ?? 0)))
  return { primaries, replicas: count - primaries }
}

function isAt(node: NodeSetup, member: string): boolean {
  const { host = '', port = 0 } = parseAddress(member) ?? {}
  const { container } = node
  if (container === undefined) return port === portsOf(node).port
  const hasFixedAddress = [...container.networks.values()].some((ip) => ip !== undefined)
  const isInside = container.names.includes(host) || [...container.networks.values()].includes(host) || (!hasFixedAddress && /^[\d.]+$/.test(host))
  return (isInside && port === portsOf(node).port) || container.published.some(({ hostPort }) => hostPort === port)
}

function shown(node: NodeSetup): ReviewedNode {
  const { port, busPort, announcedPort } = portsOf(node)
  const { container } = node
  return { name: printable(node.name), port, busPort, announced: `${printable(announcedHost(node)) || '?'}:${announcedPort}`, published: container?.published.map(({ hostPort }) => hostPort).slice(0, 16), networks: [...(container?.networks.keys() ?? [])].map(printable) }
}
