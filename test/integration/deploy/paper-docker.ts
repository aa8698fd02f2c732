import { execFileSync } from 'node:child_process'
import { chownSync, mkdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { parse } from 'yaml'
import type { Finished } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'
import { DONE, type ExportLab } from './export-lab.ts'
import { INIT, type MainProcess, PaperContainer, type Tools } from './paper-container.ts'
import type { Env } from './paper-network.ts'

interface Service {
  readonly user: string
  readonly init?: boolean
  readonly entrypoint?: readonly string[]
  readonly command: readonly string[]
  readonly environment: Env
  readonly networks: Readonly<Record<string, { readonly ipv4_address?: string } | null>>
  readonly ports?: readonly string[]
  readonly volumes: readonly string[]
  readonly secrets?: readonly { readonly source: string }[]
  readonly healthcheck?: { readonly test: readonly string[] }
}

interface Compose {
  readonly services: Readonly<Record<string, Service>>
  readonly networks: Readonly<
    Record<string, { readonly ipam: { readonly config: readonly { readonly gateway: string }[] } }>
  >
  readonly secrets?: Readonly<Record<string, { readonly file: string }>>
}

/** The addresses of the host and of a client's machine in their own network (RFC 5737). */
export const HOST_IP = '192.0.2.1'
const CLIENT_IP = '192.0.2.2'
/** Docker gives a new volume the owner that its folder has in the image. */
const DATA_UID = 999

/** As docker-proxy does it. */
const FORWARDER = `
const { connect, createServer } = require('node:net')
for (const [host, port, toHost, toPort] of JSON.parse(process.argv[1])) createServer({ noDelay: true }, (a) => {
  const b = connect({ port: toPort, host: toHost, noDelay: true })
  for (const [from, to] of [[a, b], [b, a]]) from.on('error', () => to.destroy()).pipe(to)
}).listen(port, host)
setImmediate(() => console.log('listening'))`

/** Plays `docker compose` for the lab's export. Only published ports lead from one network into another, or in from the place `client`. */
export class PaperDocker {
  readonly #lab: ExportLab
  readonly #tools: Tools
  readonly #containers = new Map<string, { readonly container: PaperContainer; readonly main: MainProcess }>()
  #compose: Compose | undefined

  constructor(lab: ExportLab, tools: Tools) {
    this.#lab = lab
    this.#tools = tools
    lab.addStandIn('docker', (args) => this.#command(args))
  }

  exec(name: string, words: readonly string[]): Promise<Finished> {
    const { container, main } = this.#containers.get(name)!
    return container.runBeside(main, words, parseInt(this.#compose!.services[name]!.user))
  }

  async isHealthy(name: string): Promise<boolean> {
    return (await this.exec(name, this.#compose!.services[name]!.healthcheck!.test.slice(1))).code === 0
  }

  mainOf(name: string): MainProcess {
    return this.#containers.get(name)!.main
  }

  async #command(args: readonly string[]): Promise<Finished> {
    const line = args.join(' ')
    if (line.startsWith('compose exec ')) {
      const [name, ...words] = args.slice(args[2] === '-T' ? 3 : 2)
      return this.exec(name!, words)
    }
    if (line === 'compose up -d --no-recreate') await this.#up()
    else if (line === 'compose down')
      await Promise.all([...this.#containers.values()].map(({ main }) => main.stop('SIGTERM')))
    else if (line.startsWith('compose up -d --no-deps --force-recreate '))
      await this.mainOf(args[5]!)
        .stop('SIGTERM')
        .then(() => this.#start(args[5]!))
    else throw new Error(`not played: docker ${line}`)
    return DONE
  }

  /** docker-compose itself reads the file, and puts in the variables. */
  async #up(): Promise<void> {
    const isFirst = this.#compose === undefined
    this.#compose = parse(
      execFileSync('docker-compose', ['config'], { encoding: 'utf8', cwd: this.#lab.folder }).replaceAll('$$', '$'),
    ) as Compose
    if (isFirst) await this.#connect(this.#compose)
    for (const name of Object.keys(this.#compose.services))
      if (this.#containers.get(name)?.main.isRunning !== true) this.#start(name)
  }

  async #connect({ services, networks }: Compose): Promise<void> {
    const { network } = this.#lab
    for (const [name, { ipam }] of Object.entries(networks)) network.addBridge(name, ipam.config[0]!.gateway)
    network.addBridge('outside', HOST_IP)
    network.plug('client', 'outside', CLIENT_IP, HOST_IP)
    const forwards = Object.entries(services).flatMap(([name, service]) => {
      const [bridge, place] = Object.entries(service.networks)[0]!
      const gateway = networks[bridge]!.ipam.config[0]!.gateway
      const address = place?.ipv4_address ?? gateway.replace(/\d+$/, '250')
      network.plug(name, bridge, address, gateway)
      return (service.ports ?? [])
        .map((port) => port.replace('/tcp', '').split(':'))
        .map(([host, onHost, inside]) => [host, Number(onHost), address, Number(inside)])
    })
    const forwarder = network.start('host', [process.execPath, '-e', FORWARDER, JSON.stringify(forwards)])
    await until('the ports are published', () => forwarder.output().includes('listening'))
  }

  #start(name: string): void {
    const { user, init, entrypoint = [], command, environment, volumes, secrets = [] } = this.#compose!.services[name]!
    const mounts = Object.fromEntries([
      ...volumes
        .map((volume) => volume.split(':'))
        .map(([source, target]) => [target!, source!.startsWith('/') ? source! : this.#volume(source!)] as const),
      ...secrets.map(
        ({ source }) =>
          [`/run/secrets/${source}`, resolve(this.#lab.folder, this.#compose!.secrets![source]!.file)] as const,
      ),
    ])
    // The containers share this machine's /usr, so they can't have mounts inside it.
    const moved = (path: string): string => path.replace(/^\/usr\/local\/etc\//, '/etc/')
    const container = new PaperContainer(this.#lab, {
      place: name,
      tools: this.#tools,
      env: environment,
      mounts: Object.fromEntries(Object.entries(mounts).map(([target, source]) => [moved(target), source])),
    })
    this.#containers.set(name, {
      container,
      main: container.start([...(init === true ? INIT : []), ...entrypoint, ...command.map(moved)], parseInt(user)),
    })
  }

  #volume(name: string): string {
    const folder = join(this.#lab.parent, 'volumes', name)
    mkdirSync(folder, { recursive: true })
    chownSync(folder, DATA_UID, DATA_UID)
    return folder
  }
}
