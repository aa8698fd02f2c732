import { parseAddress } from '../../shared/address.ts'
import { asciiLower } from '../../shared/ascii.ts'

/** What a prompt, a title or a file's name says of the text after it. */
export interface Heading {
  readonly isPrompt?: boolean
  readonly host?: string | undefined
  readonly port?: number | undefined
  /** The pod, container or machine, or what a title calls the node. */
  readonly machine?: string | undefined
  /** The host or namespace within which that name is unique. */
  readonly scope?: string | undefined
  readonly path?: string | undefined
}

const MAX_HEADING_CHARS = 600
const CLI_PROMPT = /^(?:redis |valkey |\d{1,2}> ?)?([^ ]+:\d{1,5})(?:\[\d+\])?(?:\(TX\))?>/
const SHELL_PROMPT =
  /^(?:\[?(?:I have no name!|[\w.-]+)@([\w.-]+)[^$#%]*[$#%]|PS [^>]*>|[A-Z]:\\[^>]*>|[^ ]* ?[$#%❯➜+](?= )) ?/
const PROGRAM =
  /^(?:sudo |for .*? do )?(?:[^ ]*[/\\])?(?:(?:redis|valkey)-cli|kubectl|oc|k|docker|podman|ssh|cat|tail|head|grep)(?:-compose|\.exe)? /
const BARE_COMMAND =
  /^(?:cluster (?:nodes|info|shards)|info(?: \w+)?|(?:config|slowlog) get\b.*|sentinel (?:masters|(?:master|replicas|slaves|sentinels) [^ ]+)):?$/i
const OPTION_WITH_VALUE = /^(?:-[nceuwpl]|--(?:namespace|container|context|tail|since|user))$/
const SCOPE_OPTION = / (?:-[nH]|--(?:namespace|context|kubeconfig|host|project-name))[ =](?!\d+(?: |$))([^ ]+)/g
const SSH_OPTION_WITH_VALUE = /^-[BDEFIJLORSWbceilmopw]$/
const IPV4 = /^\d{1,3}(?:\.\d{1,3}){3}$/
/** Words in titles and file names that say what the text is, and not whose. */
const FILLER =
  /^(?:on|from|of|for|at|in|and|the|here|is|output|out|redis|valkey|cluster|nodes?|shards|info|all|replication|memory|conf|config|get|logs?|txt|json|md|gz|server|host|pod|port|view|masters|replicas|slaves|sentinels|before|after|)$/i
const ROLE = /^(?:master|primary|slave|replica|sentinel)$/i

export function headingIn(text: string): Heading | undefined {
  if (text === '' || text.length > MAX_HEADING_CHARS) return undefined
  const prompt = CLI_PROMPT.exec(text)
  if (prompt) return { isPrompt: true, ...parseAddress(prompt[1]!) }
  if (BARE_COMMAND.test(text.replace(/^(?:redis|valkey)> /, ''))) return { isPrompt: true }
  const path = /^==> (.+) <==$/.exec(text)?.[1]
  return path === undefined ? (shellHeading(text) ?? title(text)) : headingOfPath(path)
}

/** `10.0.0.1_6379.log`, `10.0.0.1/7000/nodes.conf`, `redis-7000.log` */
export function headingOfPath(path: string): Heading {
  const tail = path.slice(-MAX_HEADING_CHARS).split(/[/\\]/).slice(-3)
  const host = tail
    .join('/')
    .match(/(?<![\d.])\d{1,3}(?:\.\d{1,3}){3}(?!\d)|localhost/g)
    ?.at(-1)
  const name = tail
    .slice(-2)
    .join('/')
    .replace(/20\d\d-\d\d(?:-\d\d)?/g, '')
  const port = Number(name.match(/(?<=^|[/_:.-]|redis|node|sentinel)[1-9]\d{3,4}(?![^/_.-])/g)?.at(-1))
  return { path, host, port: port < 65_536 ? port : undefined }
}

/** The same for `node1-info.txt` and `node1/nodes.conf`. */
export function ownerOfPath(path: string): string {
  return asciiLower(path)
    .replace(/\.log[.-]\d+/, '')
    .split(/[/\\ ._:-]/)
    .filter((word) => !FILLER.test(word))
    .join('-')
}

function shellHeading(text: string): Heading | undefined {
  const [prompt = '', promptHost] = SHELL_PROMPT.exec(text) ?? []
  const command = text.slice(prompt.length)
  if (promptHost === undefined && !PROGRAM.test(`${command} `)) return undefined
  const words = command.replace(/["']/g, '').split(' ')
  const machine = remoteIn(words) ?? promptHost
  const cliAt = words.findIndex((word) => /-cli(?:\.exe)?$/.test(word))
  const scope = scopeIn(words.slice(0, cliAt === -1 ? undefined : cliAt).join(' '), promptHost)
  if (cliAt !== -1) return { isPrompt: true, machine, scope, ...cliTarget(words.slice(cliAt)) }
  const path = words.find((word) => /\.(?:conf|log|txt)$/.test(word))
  return { isPrompt: true, machine, scope, ...(path === undefined ? {} : headingOfPath(path)) }
}

function scopeIn(command: string, promptHost: string | undefined): string {
  const options = /\b(?:kubectl|oc|k|docker|podman)\b/.test(command) ? [...command.matchAll(SCOPE_OPTION)] : []
  const host = /\b(?:docker|podman)\b.* (?:exec|logs) /.test(command) ? promptHost : undefined
  // After `ssh`, the machine is the host, which may have several containers.
  const container = /\bssh\b/.test(command) ? remoteIn(command.split(' ').filter((word) => word !== 'ssh')) : undefined
  return [host, container, ...options.map(([, value]) => value).sort()].filter(Boolean).join()
}

function remoteIn(words: readonly string[]): string | undefined {
  const verbAt = words.findIndex((word) => /^(?:exec|logs|rsh|ssh)$/.test(word))
  if (verbAt === -1) return undefined
  const withValue = words[verbAt] === 'ssh' ? SSH_OPTION_WITH_VALUE : OPTION_WITH_VALUE
  const name = words.find((word, at) => at > verbAt && !word.startsWith('-') && !withValue.test(words[at - 1]!))
  return literal(name?.replace(/^pods?\/|^.*@/, ''))
}

function cliTarget(words: readonly string[]): Heading {
  const option = (name: string): string | undefined =>
    words.includes(name) ? words[words.indexOf(name) + 1] : undefined
  if (words.includes('-s')) return {}
  const authority = option('-u')?.replace(/^.*(?:@|\/\/)|\/\d*$/g, '')
  const inUrl = parseAddress(authority ?? '')
  const host = literal(inUrl?.host ?? authority ?? option('-h') ?? '127.0.0.1')
  const port = inUrl?.port ?? parseAddress(`:${option('-p') ?? 6379}`)?.port
  return port === undefined ? {} : { host, port }
}

/** Undefined for a variable of the shell. */
function literal(word: string | undefined): string | undefined {
  return word !== undefined && /^[\w.:-]+$/.test(word) ? word : undefined
}

/** `### Node 2`, `On 10.0.0.1:6379 (replica):`. A sentence that only mentions a node doesn't say whose output follows. */
function title(text: string): Heading | undefined {
  if (text.length > 100) return undefined
  const bare = text
    .replace(/^[#*=_ -]+|[#*=_ :：-]+$/g, '')
    .replace(/\b(node|server|master|primary|slave|replica|sentinel) (\d{1,2}|[a-f])(?= |$)/i, '$1-$2')
  if (/\b(?:master|primary|slave|replica|sentinel)s? (?:of|for) (?:\d+\.|[^ ]+:\d)/i.test(bare))
    return { machine: bare }
  const words = bare.split(/[ (),`]/).filter((word) => !FILLER.test(word))
  const [name, ...others] = words.length === 1 ? words : words.filter((word) => !ROLE.test(word))
  if (name === undefined || others.length > 0) return undefined
  if (/\.(?:conf|log)$/.test(name)) return headingOfPath(name)
  if (/^(?:localhost|[\w-]+\.[\w.-]+|\[[\da-f:]+\]):\d{2,5}$/.test(name)) return parseAddress(name)
  if (IPV4.test(name)) return { host: name }
  if (name !== text && /^\d{4,5}$/.test(name)) return { port: parseAddress(`:${name}`)?.port }
  const isName = /^[\w-]*(?:redis|valkey|node|server|master|primary|slave|replica|sentinel)[\w-]*(?:\d|-[a-f])$/i.test(
    name,
  )
  return isName || (ROLE.test(name) && text.endsWith(':')) ? { machine: name } : undefined
}
