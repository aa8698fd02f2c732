import { chownSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Finished } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'
import { DONE, type ExportLab } from './export-lab.ts'
import { type MainProcess, PaperContainer } from './paper-container.ts'

const SERVER_UID = 103
const GATEWAY = '192.0.2.254'

/** Machines with these addresses, on which `systemctl` plays the installed units. Each has its folder of the export as /export. */
export function paperMachines(lab: ExportLab, hosts: readonly string[]): PaperMachine[] {
  lab.network.addBridge('machines', GATEWAY)
  const machines = hosts.map((host) => new PaperMachine(lab, host))
  lab.addProgram('sudo', '#!/bin/sh\nexec "$@"\n')
  lab.addProgram('systemctl', '#!/bin/sh\nexec systemctl-of "$MACHINE" "$@"\n')
  lab.addStandIn('systemctl-of', ([host, ...args]) => machines[hosts.indexOf(host!)]!.systemctl(args))
  return machines
}

export class PaperMachine {
  readonly #container: PaperContainer
  readonly #services = new Map<string, MainProcess>()

  constructor(lab: ExportLab, host: string) {
    lab.network.plug(host, 'machines', host, GATEWAY)
    this.#container = new PaperContainer(lab, {
      place: host,
      tools: 'machine',
      mounts: { '/export': join(lab.folder, host) },
      env: { MACHINE: host },
    })
    mkdirSync(this.#path('/etc/systemd/system'), { recursive: true })
    writeFileSync(this.#path('/etc/group'), `redis:x:${SERVER_UID}:\n`)
  }

  shell(commands: string): Promise<Finished> {
    return this.#container.run(['sh', '-ec', `cd /export\n${commands}`], 0)
  }

  async systemctl(args: readonly string[]): Promise<Finished> {
    const [verb, unit] = args.filter((arg) => arg !== '--now') as [string, string]
    if (verb === 'daemon-reload') return DONE
    if (!['enable', 'start', 'stop', 'restart'].includes(verb)) throw new Error(`not played: systemctl ${verb}`)
    if (this.#setting(unit, 'Type') === 'oneshot')
      return this.#container.run(this.#command(unit, 'ExecStart'), SERVER_UID)
    await Promise.all(
      (unit.endsWith('.target') ? this.#setting(unit, 'Wants')!.split(' ') : [unit]).map(async (service) => {
        if (verb === 'stop' || verb === 'restart') await this.#stop(service)
        if (verb !== 'stop') await this.#start(service)
      }),
    )
    return DONE
  }

  async #start(unit: string): Promise<void> {
    if (this.#services.get(unit)?.isRunning === true) return
    const state = this.#path(`/var/lib/${this.#setting(unit, 'StateDirectory')}`)
    mkdirSync(state, { recursive: true })
    chownSync(state, SERVER_UID, SERVER_UID)
    const main = this.#container.start(this.#command(unit, 'ExecStart'), SERVER_UID)
    this.#services.set(unit, main)
    await until(`${unit} has started`, () => !main.isRunning || /ready to accept connections/i.test(main.output()))
    if (!main.isRunning) throw new Error(main.output())
  }

  async #stop(unit: string): Promise<void> {
    await this.#container.run(this.#command(unit, 'ExecStop'), SERVER_UID)
    await this.#services.get(unit)!.stop('SIGTERM')
  }

  /** The lab's server stands in for the installed one. */
  #command(unit: string, name: string): string[] {
    return this.#setting(unit, name)!
      .replace(/^-/, '')
      .replace('/usr/bin/redis-server', '/lab/bin/redis-server')
      .split(' ')
  }

  #setting(unit: string, name: string): string | undefined {
    const text = readFileSync(this.#path(`/etc/systemd/system/${unit.replace(/@\w+/, '@')}`), 'utf8')
    return new RegExp(`^${name}=(.*)`, 'm').exec(text)?.[1]!.replaceAll('%i', /@(\w+)/.exec(unit)?.[1] ?? '')
  }

  #path(inside: string): string {
    return join(this.#container.root, inside)
  }
}
