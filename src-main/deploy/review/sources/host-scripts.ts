import { posix } from 'node:path'
import type { DeployFile } from '../../deploy-data.ts'
import { type Deployment, isClustered, isOn, listeningPorts, valueOf } from '../deployment.ts'
import { FileTree, isWithin } from '../file-tree.ts'
import { Machine } from '../machine.ts'
import { OPENED, openedPath, shownPath } from '../opened-files.ts'
import { shellNamedBy } from '../shell/shells.ts'
import { unknown } from '../unknown.ts'
import { MAKES_CLUSTER, STARTS_SERVER } from './container.ts'
import { hostPrograms } from './docker-commands.ts'
import { UNIT_KEY } from './known-fields.ts'
import { type Recipe, recipesOf } from './makefile.ts'
import { Docker } from './services.ts'

/* Scripts, Makefiles, Procfiles and systemd units: what the user runs on the machine itself. */

const MAKEFILE = /(^|\/)(GNU)?makefile$/i
const PROCFILE = /(^|\/)Procfile$/

export function isScript({ path, text }: DeployFile): boolean {
  return /\.(ba)?sh$/i.test(path) || MAKEFILE.test(path) || PROCFILE.test(path) || /^#!.*\b(ba)?sh\b/.test(text)
}

/** Its commands, without comments and messages. */
function commandsOf({ text }: DeployFile): string {
  return text.replace(/^[ \t]*(#.*|@?(echo|printf) [^|>\n]*)$/gm, '')
}

export function startsServers(file: DeployFile): boolean {
  return STARTS_SERVER.test(
    commandsOf(file).replace(
      /^.*\b(which|command -v|pgrep|pkill|killall|grep|install|cp|ln|systemctl|service) .*$/gm,
      '',
    ),
  )
}

export function makesCluster(file: DeployFile): boolean {
  return MAKES_CLUSTER.test(commandsOf(file))
}

function calls(caller: DeployFile, { path }: DeployFile): boolean {
  return (
    caller.path !== path &&
    caller.text.includes(posix.basename(path)) &&
    commandsOf(caller).includes(posix.basename(path))
  )
}

/** These scripts, and those that run them or read them in. */
export function withCallers(scripts: readonly DeployFile[], called: readonly DeployFile[]): DeployFile[] {
  return scripts.filter((script) => called.some((each) => each === script || calls(script, each)))
}

export function hostMachine(
  docker: Docker,
  name: string,
  folder: string,
  environment: ReadonlyMap<string, string> = new Map(),
): Machine {
  const { deployment } = docker
  deployment.opened.near = posix.dirname(openedPath(name))
  return new Machine({
    name,
    deployment,
    folder,
    environment,
    place: deployment.host,
    files: new FileTree(deployment.opened),
    image: undefined,
    hostname: unknown('hostname'),
    hasOtherVariables: true,
    isInteractive: true,
    programs: hostPrograms(docker),
  })
}

/** The ports of the machine that a recipe takes by itself, and whether it starts more than a lone server. */
function trialOf(
  { deployment }: Docker,
  { path }: DeployFile,
  recipe: Recipe,
): Recipe & { readonly ports: number[]; readonly isGroup: boolean } {
  const scratch = deployment.scratch(deployment.opened.copy())
  hostMachine(new Docker(scratch), path, posix.dirname(openedPath(path))).follow(['sh', '-c', recipe.script])
  const ports = [
    ...scratch.places.flatMap(({ published }) => published.map(({ hostPort }) => hostPort)),
    ...scratch.servers.filter(({ place }) => place.kind === 'host').flatMap(listeningPorts),
  ]
  return {
    ...recipe,
    ports: ports.filter((port) => port > 0),
    isGroup: scratch.servers.length > 1 || scratch.servers.some(isClustered),
  }
}

/** The recipes that start, create or write something. Targets that need the same port, and that no target makes together, are different ways to start. */
function scriptsOfMakefile(docker: Docker, file: DeployFile, { findings }: Machine): string[] {
  const recipes = recipesOf(file.text).filter(
    ({ script }) => STARTS_SERVER.test(script) || MAKES_CLUSTER.test(script) || />.*\.conf/.test(script),
  )
  for (const { target, unread } of recipes)
    if (unread !== undefined) findings.add('unread-part', [`${file.path}: ${target}`], unread)
  const trials = recipes.filter(({ unread }) => unread === undefined).map((recipe) => trialOf(docker, file, recipe))
  const chosen: typeof trials = []
  for (const trial of trials.toSorted((a, b) => Number(b.isGroup) - Number(a.isGroup))) {
    const isOtherWay = chosen.some(
      ({ ports, madeBy }) =>
        ports.some((port) => trial.ports.includes(port)) && ![...madeBy].some((target) => trial.madeBy.has(target)),
    )
    if (isOtherWay) findings.add('unread-part', [file.path], `make ${trial.target}`)
    else chosen.push(trial)
  }
  return trials.filter((trial) => chosen.includes(trial)).map(({ script }) => script)
}

/** The processes of a Procfile run side by side. */
function processesOf(text: string): string[] {
  return [...text.matchAll(/^[\w-]+:[ \t]*(.+)/gm)].map(([, command]) => `(${command}\n) &`)
}

/** Make runs recipes with sh unless it is told otherwise. A script without `#!` is run by the user's own shell. */
function shellOf({ text }: DeployFile, hasRecipes: boolean): string {
  if (!hasRecipes) return shellNamedBy(text) ?? 'bash'
  return /^SHELL\b.*bash/m.test(text) ? 'bash' : 'sh'
}

function follow(docker: Docker, file: DeployFile): Machine {
  const path = openedPath(file.path)
  const machine = hostMachine(docker, file.path, posix.dirname(path))
  const hadOthers = docker.deployment.host.hasOthers
  const parts = MAKEFILE.test(path)
    ? scriptsOfMakefile(docker, file, machine)
    : PROCFILE.test(path)
      ? processesOf(file.text)
      : undefined
  const shell = shellOf(file, parts !== undefined)
  for (const words of parts?.map((part) => [shell, '-c', part]) ?? [[shell, path, unknown('arguments')]]) {
    machine.isBlocked = false
    machine.follow(words)
  }
  if (!startsServers(file)) docker.deployment.host.hasOthers = hadOthers
  return machine
}

/** Adds the configuration files that scripts would write, and that are not there yet. */
export function addMadeFiles(deployment: Deployment, scripts: readonly DeployFile[]): void {
  for (const script of scripts.filter(({ text }) => /\.conf|\.acl/.test(text) && />|\b(cp|sed|tee) /.test(text))) {
    const scratch = deployment.scratch(deployment.opened.copy())
    const machine = follow(new Docker(scratch), script)
    const made = [...scratch.opened.files].filter(
      ([path]) => /\.(conf|acl)$/.test(path) && isWithin(path, OPENED) && !deployment.opened.files.has(path),
    )
    // A script that starts the servers itself makes its files when it is followed.
    if (scratch.servers.length === 0)
      for (const [path, { text }] of made)
        deployment.opened.put(path, { text, origin: shownPath(path), madeBy: script.path })
    const templates = machine.files.reads
      .map(({ file }) => ({ path: file.origin ?? '', text: file.text }))
      .filter((file) => !isScript(file) && deployment.opened.files.has(openedPath(file.path)))
    if (made.length > 0) for (const { path } of templates) deployment.used.add(path)
  }
}

/** Follows the scripts that no container and no other script runs. One in which nothing is found is not judged. */
export function followScripts(docker: Docker, scripts: readonly DeployFile[]): void {
  const { deployment } = docker
  const called = new Set(scripts.filter((script) => scripts.some((other) => calls(other, script))))
  const isCalled = (script: DeployFile): number => Number(called.has(script))
  for (const script of scripts.toSorted(
    (a, b) => isCalled(a) - isCalled(b) || Number(startsServers(b)) - Number(startsServers(a)),
  )) {
    if (deployment.used.has(script.path)) continue
    const machine = follow(docker, script)
    if (!machine.isInvolved && !startsServers(script) && !makesCluster(script)) continue
    if (!machine.isInvolved && machine.findings.all.length === 0) machine.findings.add('no-server-found', [script.path])
    deployment.used.add(script.path)
    machine.report()
  }
}

function instancesIn(files: readonly DeployFile[], prefix: string): Set<string> {
  const words = files.flatMap(({ text }) => text.split(/[^\w@.-]+/)).filter((word) => word.startsWith(prefix))
  return new Set(
    words.map((word) => word.slice(prefix.length).replace(/\.service$/, '')).filter((instance) => /^\w/.test(instance)),
  )
}

/** Hooks and sandbox settings are not followed, and a server must tell systemd of its start in the way that the unit's type expects. */
function checkUnit({ findings, servers, setup }: Machine, { text }: DeployFile, type: string): void {
  for (const [, key] of text.matchAll(/^(\w+) *=/gm))
    if (!UNIT_KEY.test(key!)) findings.add('run-time-step', [setup.name], key)
  for (const server of servers.filter(({ isWhole }) => isWhole)) {
    const types = /^(systemd|auto)$/.test(valueOf(server, 'supervised') ?? '')
      ? /^(notify|simple|exec)$/
      : isOn(server, 'daemonize')
        ? /^forking$/
        : /^(simple|exec)$/
    if (!types.test(type)) findings.add('unread-part', [setup.name], `Type=${type}`)
  }
}

/** Follows the services of systemd. The instances of a template are those that any of the files names. */
export function followUnits(docker: Docker, files: readonly DeployFile[]): void {
  for (const unit of files
    .filter(({ path }) => path.endsWith('.service'))
    .toSorted((a, b) => Number(startsServers(b)) - Number(startsServers(a)))) {
    const values = (key: string): string[] =>
      [...unit.text.replace(/\\\r?\n/g, ' ').matchAll(new RegExp(`^${key}=[-+!@]*(.*?)\\r?$`, 'gm'))].map(
        ([, value]) => value!,
      )
    const prefix = /([^/]*@)\.service$/.exec(unit.path)?.[1]
    const beside = files.filter(({ path }) => posix.dirname(path) === posix.dirname(unit.path))
    for (const instance of prefix === undefined
      ? ['']
      : ([beside, files].map((some) => instancesIn(some, prefix)).find(({ size }) => size > 0) ?? [])) {
      const filled = (text: string): string =>
        text
          .replace(/%[iI]/g, instance)
          .replaceAll('%d', '/run/credentials')
          .replaceAll('%S', '/var/lib')
          .replaceAll('$$', '$')
      const environment = new Map(
        values('Environment').flatMap((line) =>
          [...filled(line).matchAll(/(\w+)=([^ "]*)/g)].map(([, name, value]) => [name!, value!] as const),
        ),
      )
      const machine = hostMachine(
        docker,
        unit.path.replace('@', `@${instance}`),
        posix.resolve('/', filled(values('WorkingDirectory')[0] ?? '')),
        environment,
      )
      for (const command of [...values('ExecStartPre'), ...values('ExecStart')])
        machine.follow(['sh', '-c', filled(command.replace(/(?<= )\$\{\w+\}(?= |$)/g, '"$&"'))])
      checkUnit(machine, unit, values('Type').at(-1) ?? 'simple')
      if (machine.isInvolved) docker.deployment.used.add(unit.path)
      if (machine.isInvolved) machine.report()
      else if (startsServers(unit)) docker.deployment.findings.add('no-server-found', [unit.path])
    }
  }
}
