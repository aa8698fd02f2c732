import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse } from 'yaml'
import { type Finished, run, type Running, start } from '../../support/program.ts'
import { until } from '../../support/until.ts'

interface Service {
  readonly command: readonly string[]
  readonly environment: Readonly<Record<string, string>>
  readonly networks: Readonly<Record<string, { readonly ipv4_address?: string } | null>>
  readonly ports?: readonly string[]
  readonly volumes: readonly string[]
  readonly healthcheck?: { readonly test: readonly string[] }
}

interface Compose {
  readonly services: Readonly<Record<string, Service>>
  readonly networks: Readonly<Record<string, { readonly ipam: { readonly config: readonly { readonly gateway: string }[] } }>>
}

/** The addresses of the host and of a client's machine in their own network (RFC 5737). */
export const HOST_IP = '192.0.2.1'
const CLIENT_IP = '192.0.2.2'

/** As docker-proxy does it. */
const FORWARDER = `
const { connect, createServer } = require('node:net')
for (const [host, port, toHost, toPort] of JSON.parse(process.argv[1])) createServer((a) => {
  const b = connect(toPort, toHost)
  for (const [from, to] of [[a, b], [b, a]]) from.on('error', () => to.destroy()).pipe(to)
}).listen(port, host)
setImmediate(() => console.log('listening'))`

/**
 * A compose file without Docker, all of it in network namespaces of its own: one for the host with a bridge for each network, one for each
 * container, and one for a client outside. The host forwards no packets, so only published ports lead from one network into another.
 */
export class PaperDocker {
  readonly #prefix = `slotscope-${process.pid}-${Math.random().toString(36).slice(2, 6)}`
  readonly #folder = mkdtempSync(join(tmpdir(), 'slotscope-docker-'))
  readonly #namespaces: string[] = []
  readonly #processes: Running[] = []
  readonly #compose: Compose

  /** docker-compose itself reads the file, and puts in the variables. */
  constructor(file: string, env: Record<string, string>) {
    this.#compose = parse(execFileSync('docker-compose', ['-f', file, 'config'], { encoding: 'utf8', env: { ...process.env, ...env } }).replaceAll('$$', '$')) as Compose
  }

  /** Starts the services that have a health check, and waits until it passes. */
  async up(): Promise<void> {
    const { services, networks } = this.#compose
    this.#addNamespace('host')
    execFileSync('ip', ['netns', 'exec', this.#at('host'), 'sh', '-c', 'echo 0 > /proc/sys/net/ipv4/ip_forward'])
    for (const [name, gateway] of [...Object.entries(networks).map(([name, { ipam }]) => [name, ipam.config[0]!.gateway]), ['outside', HOST_IP]] as const) {
      this.#ip('host', `link add ${name} type bridge`, `addr add ${gateway}/24 dev ${name}`, `link set ${name} up`)
    }
    this.#plug('client', 'outside', CLIENT_IP, HOST_IP)
    const forwards = Object.entries(services).flatMap(([name, service]) => {
      const [network, place] = Object.entries(service.networks)[0]!
      const gateway = networks[network]!.ipam.config[0]!.gateway
      const address = place?.ipv4_address ?? gateway.replace(/\d+$/, '250')
      this.#plug(name, network, address, gateway)
      return (service.ports ?? []).map((port) => port.replace('/tcp', '').split(':')).map(([host, onHost, inside]) => [host, Number(onHost), address, Number(inside)])
    })
    const forwarder = this.#start('host', [process.execPath, '-e', FORWARDER, JSON.stringify(forwards)], {})
    await until('the ports are published', () => forwarder.output().includes('listening'))
    const checked = Object.entries(services).filter(([, { healthcheck }]) => healthcheck !== undefined)
    for (const [name, service] of checked) this.#start(name, this.#commandOf(service), service.environment)
    for (const [name, { healthcheck, environment }] of checked) await until(`${name} is healthy`, async () => (await this.runIn(name, ['sh', '-c', healthcheck!.test[1]!], environment)).code === 0)
  }

  runService(name: string): Promise<Finished> {
    const service = this.#compose.services[name]!
    return this.runIn(name, this.#commandOf(service), service.environment)
  }

  /** @param place `host`, `client` or a service */
  runIn(place: string, words: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<Finished> {
    return run('ip', ['netns', 'exec', this.#at(place), ...words], { env, timeoutMs: 100_000 })
  }

  async down(): Promise<void> {
    await Promise.all(this.#processes.map((each) => each.stop('SIGKILL')))
    for (const name of this.#namespaces) execFileSync('ip', ['netns', 'del', name])
    rmSync(this.#folder, { recursive: true })
  }

  /** There are no mounts: each file is copied, and each path inside the container is replaced by where it really is. */
  #commandOf({ command, volumes }: Service): string[] {
    const own = mkdtempSync(join(this.#folder, 'container-'))
    const mounts = volumes.map((volume) => volume.split(':') as [string, string])
    const places = new Map(mounts.map(([source, target], at) => [target, source.startsWith('/') ? join(own, `file-${at}`) : own]))
    for (const [source, target] of mounts) if (source.startsWith('/')) writeFileSync(places.get(target)!, readFileSync(source, 'utf8').replace('dir /data', `dir ${places.get('/data')}`))
    return command.map((word) => places.get(word) ?? word)
  }

  #start(place: string, words: readonly string[], env: Readonly<Record<string, string>>): Running {
    const running = start('ip', ['netns', 'exec', this.#at(place), ...words], { env })
    this.#processes.push(running)
    return running
  }

  #plug(place: string, bridge: string, address: string, gateway: string): void {
    this.#addNamespace(place)
    this.#ip('host', `link add v-${place} type veth peer name eth0 netns ${this.#at(place)}`, `link set v-${place} master ${bridge} up`)
    this.#ip(place, `addr add ${address}/24 dev eth0`, 'link set eth0 up', `route add default via ${gateway}`)
  }

  #addNamespace(place: string): void {
    execFileSync('ip', ['netns', 'add', this.#at(place)])
    this.#namespaces.push(this.#at(place))
    this.#ip(place, 'link set lo up')
  }

  #ip(place: string, ...commands: readonly string[]): void {
    execFileSync('ip', ['-n', this.#at(place), '-batch', '-'], { input: `${commands.join('\n')}\n` })
  }

  #at(place: string): string {
    return `${this.#prefix}-${place}`
  }
}
