import { execFileSync } from 'node:child_process'
import { type Finished, run, type Running, start } from '../../tools/support/program.ts'

export type Env = Readonly<Record<string, string>>

/** Network namespaces that have no way out: `host`, which has the bridges and forwards no packets, and one for each machine or container. */
export class PaperNetwork {
  readonly #prefix = `slotscope-${process.pid}-${Math.random().toString(36).slice(2, 6)}`
  readonly #places = new Set<string>()
  readonly #processes: Running[] = []
  #cableCount = 0

  constructor() {
    this.#add('host')
    execFileSync('ip', this.#inside('host', ['sh', '-c', 'echo 0 > /proc/sys/net/ipv4/ip_forward']))
  }

  addBridge(name: string, gateway: string): void {
    this.#ip(
      'host',
      `link add ${name} type bridge`,
      `link set ${name} address ${macOf(gateway)}`,
      `addr add ${gateway}/24 dev ${name}`,
      `link set ${name} up`,
    )
  }

  plug(place: string, bridge: string, address: string, gateway: string): void {
    const cable = `cable${this.#cableCount++}`
    this.#add(place)
    this.#ip(
      'host',
      `link add ${cable} type veth peer name eth0 netns ${this.#at(place)}`,
      `link set ${cable} master ${bridge} up`,
    )
    this.#ip(
      place,
      `link set eth0 address ${macOf(address)}`,
      `addr add ${address}/24 dev eth0`,
      'link set eth0 up',
      `route add default via ${gateway}`,
    )
  }

  unplug(place: string): void {
    this.#ip(place, 'link del eth0')
  }

  run(place: string, words: readonly string[], env: Env = {}): Promise<Finished> {
    return run('ip', this.#inside(place, words), { env, timeoutMs: 400_000 })
  }

  start(place: string, words: readonly string[], env: Env = {}): Running {
    const running = start('ip', this.#inside(place, words), { env })
    this.#processes.push(running)
    return running
  }

  /** Also ends the daemons that scripts have started in these namespaces. */
  async close(): Promise<void> {
    for (const place of this.#places) {
      for (const pid of execFileSync('ip', ['netns', 'pids', this.#at(place)], { encoding: 'utf8' })
        .split('\n')
        .filter(Boolean))
        signal(Number(pid), 'SIGKILL')
      execFileSync('ip', ['netns', 'del', this.#at(place)])
    }
    await Promise.all(this.#processes.map((each) => each.stop('SIGKILL')))
  }

  #inside(place: string, words: readonly string[]): string[] {
    return ['netns', 'exec', this.#at(place), ...words]
  }

  #add(place: string): void {
    execFileSync('ip', ['netns', 'add', this.#at(place)])
    this.#places.add(place)
    this.#ip(place, 'link set lo up')
  }

  #ip(place: string, ...commands: readonly string[]): void {
    execFileSync('ip', ['-n', this.#at(place), '-batch', '-'], { input: `${commands.join('\n')}\n` })
  }

  #at(place: string): string {
    return `${this.#prefix}-${place}`
  }
}

/** The process may have ended meanwhile. */
export function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
  }
}

/** An address that is used again keeps its MAC, so that no neighbour's ARP cache is wrong. */
function macOf(address: string): string {
  return `02:00:${address
    .split('.')
    .map((part) => Number(part).toString(16).padStart(2, '0'))
    .join(':')}`
}
