import { isIP } from 'node:net'
import { posix } from 'node:path'
import { placeNamed } from '../checks/reach.ts'
import type { Machine, Programs } from '../machine.ts'
import { type Call, optionsOf, type Status } from '../shell/call.ts'
import { print, printUnknown } from '../shell/text-tools.ts'
import { isUnknown } from '../unknown.ts'
import { bitnamiRun } from './bitnami.ts'
import { followClient } from './client.ts'
import { allInOneEntrypoint, officialEntrypoint, stackEntrypoint, stackServer } from './image-scripts.ts'
import { startServer } from './server.ts'

type Follow = (machine: Machine, call: Call) => Status

/** A tool that looks a name up, and prints its address in this form. */
function lookUp(format: (ip: string, name: string) => string): Follow {
  return ({ setup }, call) => {
    const name = optionsOf(call.args, 'cwWt').operands.findLast((word) => !word.startsWith('+')) ?? ''
    const ip = isIP(name) === 0 ? placeNamed(setup.deployment, setup.place, name)?.ip : name
    return ip === undefined ? printUnknown(call) : print(call, `${format(ip, name)}\n`)
  }
}

const hostname: Follow = ({ setup }, call) => {
  if (setup.place.kind === 'host' && call.args.length > 0) return printUnknown(call)
  const { options } = optionsOf(call.args)
  const fullName =
    setup.place.kind === 'pod' && setup.place.names[0] !== undefined
      ? `${setup.place.names[0]}.${setup.place.namespace ?? 'default'}.svc.cluster.local`
      : setup.hostname
  return print(
    call,
    `${options.has('i') || options.has('I') ? setup.place.ip : options.has('f') ? fullName : setup.hostname}\n`,
  )
}

/** A short sleep ends, and the container with it. */
const sleep: Follow = (machine, { args }) => {
  if (!(Number(args[0]?.replace(/s$/, '')) < 600)) machine.keepsRunning()
  return true
}

const supervisord: Follow = (machine, call) => {
  const path = optionsOf(call.args, 'c').options.get('c')?.[0]
  const text = path === undefined ? undefined : call.files.read(posix.resolve(call.scope.folder, path))?.text
  if (text === undefined || isUnknown(text) || text.includes('%(')) return machine.otherProgram(call)
  for (const section of text.split(/^\[/m)) {
    const [command, folder = '.'] = ['command', 'directory'].map(
      (key) => new RegExp(`^${key} *= *(.*)`, 'm').exec(section)?.[1],
    )
    if (command !== undefined) machine.follow(['sh', '-c', `cd ${folder}; ${command}`], { ...call, isBackground: true })
  }
  machine.keepsRunning()
  return true
}

const EVERYWHERE: readonly (readonly [RegExp, Follow])[] = [
  [/^(redis|valkey)-(server|sentinel)$/, startServer],
  [/^((redis|valkey)-cli|redis-trib(\.rb)?|slotscope)$/, followClient],
  [
    /^ruby$/,
    (machine, call) =>
      /trib/.test(call.args[0] ?? '')
        ? followClient(machine, { ...call, program: 'redis-trib.rb', args: call.args.slice(1) })
        : machine.otherProgram(call),
  ],
  [/^redis-stack-server$/, stackServer],
  [/^hostname$/, hostname],
  [/^getent$/, lookUp((ip, name) => `${ip} ${name}`)],
  [/^dig$/, (machine, call) => (call.args.includes('+short') ? lookUp((ip) => ip)(machine, call) : printUnknown(call))],
  [/^ping$/, lookUp((ip, name) => `PING ${name} (${ip}) 56(84) bytes of data.`)],
  [/^(nslookup|host)$/, (_, call) => printUnknown(call)],
  [/^supervisord$/, supervisord],
  [/^sleep$/, sleep],
  [/^(wait|fg)$/, (machine) => (machine.keepsRunning(), true)],
]

/** The servers, their clients, the scripts of known images, and the tools that tell addresses. */
export const serverPrograms: Programs = (name, machine) => {
  const family = machine.setup.image?.family ?? ''
  if (
    family === 'official' &&
    machine.setup.image?.version?.server === 'redis' &&
    /^valkey-(server|sentinel|cli)$/.test(name)
  )
    machine.findings.add('missing-program', [machine.setup.name], name)
  const follow = scriptOfImage(name, family) ?? EVERYWHERE.find(([pattern]) => pattern.test(name))?.[1]
  return follow && ((call) => follow(machine, call))
}

function scriptOfImage(name: string, family: string): Follow | undefined {
  if (name === 'docker-entrypoint.sh') return { official: officialEntrypoint, grokzen: allInOneEntrypoint }[family]
  if (name === 'run.sh' && family.startsWith('bitnami')) return bitnamiRun
  return name === 'entrypoint.sh' && family === 'stack' ? stackEntrypoint : undefined
}
