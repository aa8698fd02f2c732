import { execFile } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { NodeConnection } from '../../../src-main/client/node-connection.ts'
import { parseClusterNodes, type ClusterNodeLine } from '../../../src-main/client/replies/nodes.ts'
import { replyBytes } from '../../../src-main/resp/reply-value.ts'
import { freePorts } from './free-ports.ts'
import { run, start, type Running } from './program.ts'
import { serverProgram, type RealKind } from './server-kinds.ts'
import { until } from './until.ts'

/** All pods have the same. It is free on this machine too, where a loopback address in their views leads. */
export const [PORT] = await freePorts(1)
const SETTINGS =
  '--cluster-enabled yes --cluster-node-timeout 2000 --protected-mode no --repl-diskless-sync-delay 0 --cluster-allow-replica-migration no'
/** Their slots are in the first, second and last third. */
const TAGS = ['b', 'c', 'a']
export const KEYS_PER_SHARD = 5
let madeCount = 0

/** A server in a network namespace of its own, whose folder outlives it. */
export class Pod {
  readonly folder = mkdtempSync(join(tmpdir(), 'slotscope-pod-'))
  readonly namespace: string
  readonly #kind: RealKind
  #process: Running | undefined
  ip = ''
  id = ''

  constructor(kind: RealKind, namespace: string) {
    this.#kind = kind
    this.namespace = namespace
  }

  get address(): string {
    return `${this.ip}:${PORT}`
  }

  /** Since its last start. */
  get log(): string {
    return this.#process?.output() ?? ''
  }

  /** The MAC goes with the IP, so that no ARP cache is wrong. */
  async moveTo(newIp: string): Promise<void> {
    const mac = `02:00:00:00:00:${Number(newIp.split('.')[3]).toString(16)}`
    await ip(this.namespace, 'addr flush dev eth0', `link set eth0 address ${mac} up`, `addr add ${newIp}/24 dev eth0`)
    this.ip = newIp
  }

  async start(...extra: string[]): Promise<void> {
    await this.startAsOutsider(...extra)
    this.id = await this.call('CLUSTER', 'MYID')
  }

  /** It keeps the id that it had as a member. */
  async startAsOutsider(...extra: string[]): Promise<void> {
    this.#spawn(extra)
    await until(`${this.address} answers`, () => this.call('DBSIZE')).catch((error: Error) => {
      throw new Error(`${error.message}\nIts log:\n${this.log}`, { cause: error })
    })
  }

  /** It loads an append-only file for over 100 s, and answers after every 1,000 commands. */
  async startLoadingSlowly(): Promise<void> {
    writeFileSync(join(this.folder, 'appendonly.aof'), '*2\r\n$4\r\nINCR\r\n$1\r\na\r\n'.repeat(1_000_000))
    this.#spawn(['--appendonly', 'yes', '--key-load-delay', '100'])
    await until(`${this.address} loads`, async () => /^loading:1/m.test(await this.call('INFO', 'persistence')))
  }

  #spawn(extra: readonly string[]): void {
    const args = [serverProgram(this.#kind), ...SETTINGS.split(' '), '--port', String(PORT), '--save', '', ...extra]
    this.#process = start('ip', ['netns', 'exec', this.namespace, ...args], { cwd: this.folder })
  }

  async kill(...lostFiles: string[]): Promise<void> {
    await this.#process?.stop('SIGKILL')
    for (const file of lostFiles) rmSync(join(this.folder, file), { force: true })
  }

  async setBusBlocked(isBlocked: boolean, peerIp = 'all'): Promise<void> {
    const action = isBlocked ? 'add' : 'del'
    await ip(
      this.namespace,
      ...['sport', 'dport'].map((end) => `rule ${action} to ${peerIp} ${end} ${PORT + 10_000} blackhole`),
    )
  }

  async call(...args: string[]): Promise<string> {
    const connection = await NodeConnection.open({
      address: { host: this.ip, port: PORT },
      connectTimeoutMs: 20_000,
      commandTimeoutMs: 20_000,
    })
    const reply = await connection.send(args).finally(() => connection.close())
    if (reply.type === 'error') throw new Error(reply.message)
    return replyBytes(reply) ?? ''
  }

  async view(): Promise<ClusterNodeLine[]> {
    return parseClusterNodes(await this.call('CLUSTER', 'NODES'))
  }
}

/** Pods on a bridge that the test's own process reaches. They have no route to anywhere else. */
export class PodCluster {
  readonly pods: Pod[] = []
  readonly #bridge = `slotscope-pods-${process.pid}-${madeCount++}`
  readonly #kind: RealKind
  #subnet = 0
  #lastHost = 15

  constructor(kind: RealKind) {
    this.#kind = kind
  }

  async #addBridge(): Promise<void> {
    await ip(undefined, `netns add ${this.#bridge}`)
    this.#subnet = await claimSubnet(this.#bridge)
    await ip(
      this.#bridge,
      'link add pods type bridge ageing_time 0',
      'link set pods up',
      'link set uplink master pods up',
    )
    // A local route in place of an address: when an address comes or goes, Chromium aborts the requests of browser tests.
    const [cable, subnet] = [`slotpods${this.#subnet}`, `198.19.${this.#subnet}`]
    await ip(
      undefined,
      ...(existsSync('/proc/net/if_inet6') ? [`link set ${cable} addrgenmode none`] : []),
      `link set ${cable} up`,
      `route add local ${subnet}.1 dev ${cable}`,
      `route add ${subnet}.0/24 dev ${cable} src ${subnet}.1`,
    )
  }

  /** Set aside for measuring networks (RFC 2544). */
  newIp(): string {
    return `198.19.${this.#subnet}.${++this.#lastHost}`
  }

  async add(): Promise<Pod> {
    const cable = `pod${this.pods.length}`
    const pod = new Pod(this.#kind, `${this.#bridge}-${cable}`)
    this.pods.push(pod)
    await ip(undefined, `netns add ${pod.namespace}`)
    await ip(
      this.#bridge,
      `link add ${cable} type veth peer name eth0 netns ${pod.namespace}`,
      `link set ${cable} master pods up`,
    )
    await ip(pod.namespace, 'link set lo up')
    await pod.moveTo(this.newIp())
    await pod.start()
    return pod
  }

  /** Three primaries and a replica of the third, which has the greatest epoch. All have saved their keys. */
  async create(): Promise<Pod[]> {
    await this.#addBridge()
    const pods = await Promise.all([0, 1, 2, 3].map(() => this.add()))
    for (const [i, pod] of pods.slice(0, 3).entries()) {
      const slots = Array.from({ length: i === 2 ? 5462 : 5461 }, (_, n) => String(i * 5461 + n))
      await pod.call('CLUSTER', 'ADDSLOTS', ...slots)
      await pod.call('CLUSTER', 'SET-CONFIG-EPOCH', String(i + 1))
    }
    for (const pod of pods)
      for (const other of pods) if (other !== pod) await pod.call('CLUSTER', 'MEET', other.ip, String(PORT))
    await until('the replica knows its primary', () => pods[3].call('CLUSTER', 'REPLICATE', pods[2].id))
    for (const [i, tag] of TAGS.entries()) {
      const pairs = Array.from({ length: KEYS_PER_SHARD }, (_, n) => [`{${tag}}${n}`, 'value'])
      await until('keys are accepted', () => pods[i].call('MSET', ...pairs.flat()))
    }
    await untilHealthy(pods)
    for (const pod of pods) await pod.call('SAVE')
    return pods
  }

  async close(): Promise<void> {
    await Promise.all(this.pods.map((pod) => pod.kill()))
    for (const { folder } of this.pods) rmSync(folder, { recursive: true, force: true, maxRetries: 3 })
    await ip(undefined, ...this.pods.map(({ namespace }) => `netns del ${namespace}`), `netns del ${this.#bridge}`)
  }
}

/** Each lists exactly these pods where they are, has its shard's keys, and serves or replicates them. */
export async function untilHealthy(pods: readonly Pod[]): Promise<void> {
  const wanted = String(pods.map(({ id, ip }) => `${id} ${ip}`).sort())
  for (const pod of pods)
    await until(`${pod.address} is healthy`, async () => {
      const commands = [['CLUSTER', 'NODES'], ['CLUSTER', 'INFO'], ['INFO', 'replication'], ['DBSIZE']]
      const [nodes, ...rest] = await Promise.all(commands.map((args) => pod.call(...args)))
      const lines = parseClusterNodes(nodes)
      const isWell =
        String(lines.map(({ nodeId, address }) => `${nodeId} ${address.host}`).sort()) === wanted &&
        lines.filter(({ role }) => role === 'primary').length === TAGS.length &&
        !/fail|disconnected/.test(nodes) &&
        !/cluster_state:fail|link_status:down/.test(rest.join()) &&
        rest[2] === String(KEYS_PER_SHARD)
      if (!isWell) throw new Error([nodes, ...rest].join('\n'))
      return true
    })
}

/** The name of the cable is the lock, so test files that run in parallel get different subnets. */
async function claimSubnet(bridge: string): Promise<number> {
  for (let i = 0; i < 256; i++) {
    const subnet = (process.pid + madeCount + i) % 256
    const add = `link add slotpods${subnet} type veth peer name uplink netns ${bridge}`
    if ((await run('ip', add.split(' '))).code === 0) return subnet
  }
  throw new Error('No subnet for pods is free')
}

/** Not synchronous: on a busy machine that would let the connections of concurrent tests time out. */
async function ip(namespace: string | undefined, ...commands: string[]): Promise<void> {
  const running = promisify(execFile)('ip', [...(namespace ? ['-n', namespace] : []), '-batch', '-'])
  running.child.stdin!.end(`${commands.join('\n')}\n`)
  await running
}
