import { posix } from 'node:path'
import { asciiLower } from '../../../shared/ascii.ts'
import type { DeployFile } from '../../deploy-data.ts'
import { openedPath } from '../opened-files.ts'
import { startServer } from '../programs/server.ts'
import { refusalOf } from '../settings/check-line.ts'
import { Scope } from '../shell/scope.ts'
import { topContext } from '../shell/call.ts'
import { hostMachine } from './host-scripts.ts'
import type { Docker } from './services.ts'

const OF_A_SERVER =
  /^[ \t]*(port[ \t\u00a0\u3000]+[^ =]|(tls-port|cluster-[a-z-]+|replicaof|slaveof|sentinel|requirepass|appendonly|maxmemory|daemonize|protected-mode)[ \t\u00a0\u3000]+[^ =]|include[ \t]+[^;\n]*$)/im
const IS_STATE = /^[0-9a-f]{40} /im

/** Whether the file has settings of a server, and is not a node's own state. */
export function isServerConf({ path, text }: DeployFile): boolean {
  return (
    /\.(conf(ig)?|cfg|cnf)(\.(?!bak|old|orig)\w+)?$|\.(tmpl|template|tpl)$/i.test(path) &&
    OF_A_SERVER.test(text) &&
    !IS_STATE.test(text) &&
    !/^[ \t]*(\[\w+\]|(server|http|frontend|global)\b[ \t{]*)\r?$/m.test(text)
  )
}

export function isTemplate({ path, text }: DeployFile): boolean {
  return (
    !/\.(conf(ig)?|cfg|cnf)$/i.test(path) ||
    /templ|tmpl|example|sample|default/i.test(posix.basename(path)) ||
    /^[ \t]*(?!requirepass|masterauth|proc-title|user|notify)[a-z][^#\n]*(\$\{?[A-Za-z_]|\{\{|<[A-Za-z_-]+>)|^port +[A-Z_%@{]/m.test(
      text,
    )
  )
}

/** A file that is all there is may belong to any program. It is a server's if its name says so, or if half of its lines are settings. */
function isMeantForServer(file: DeployFile): boolean {
  if (isServerConf(file) || /(redis|valkey|sentinel)[^/]*\.conf$/i.test(file.path)) return true
  const lines = file.text.split('\n').filter((line) => /^[ \t]*[^# \t\r]/.test(line))
  return !/\.acl$/i.test(file.path) && lines.filter(isSetting).length * 2 >= lines.length
}

function isSetting(line: string): boolean {
  const [name = '', ...words] = line.match(/[^ \t\r]+/g) ?? []
  return (
    OF_A_SERVER.test(line) ||
    refusalOf(asciiLower(name), words, { version: undefined, hasModules: false, answers: new Map() }) === undefined
  )
}

/**
 * Takes each file for a server, unless another includes it. A relative `dir` counts from where the server is started: that is not known,
 * but it is usually the file's folder or one place for all.
 */
export function followConfFiles(docker: Docker, files: readonly DeployFile[]): void {
  const included = new Set(
    files.flatMap(({ text }) =>
      [...text.matchAll(/^[ \t]*include[ \t]+["']?([^"'\r\n]*)/gim)].map(([, path]) =>
        posix.basename(path!).replace(/[ \t]+$/, ''),
      ),
    ),
  )
  const isIncluded = ({ path, text }: DeployFile): boolean =>
    included.has(posix.basename(path)) && !/^[ \t]*include/im.test(text)
  for (const file of files.filter(isMeantForServer).toSorted((a, b) => Number(isIncluded(a)) - Number(isIncluded(b)))) {
    if (docker.deployment.used.has(file.path)) continue
    const path = openedPath(file.path)
    const machine = hostMachine(docker, file.path, posix.dirname(path))
    const program = /^[ \t]*sentinel[ \t]/im.test(file.text) ? 'redis-sentinel' : 'redis-server'
    // Something that was not understood starts it, from any folder, and may give it more settings.
    const isStartedUnseen = docker.deployment.findings.has('no-server-found', 'unread-script', 'unknown-command')
    if (isStartedUnseen) machine.files.doubt('/')
    startServer(
      machine,
      {
        ...topContext(machine),
        program,
        args: [path],
        scope: new Scope(new Map(), posix.dirname(path), true),
        files: machine.files,
        depth: 0,
      },
      false,
    )
    if (isStartedUnseen) for (const server of machine.servers) Object.assign(server, { isWhole: false })
    machine.report()
  }
}
