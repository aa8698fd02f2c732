import { readSetup } from '../../metrics/tables/node-setup.ts'
import { fieldsOf, itemsOf, numberOf, timeOf } from '../../metrics/tables/survey.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { formatAddress } from '../../shared/address.ts'
import { asciiUpper } from '../../shared/ascii.ts'
import { textFromBytes } from '../../shared/text.ts'
import { localAddressIn } from '../../topology/moved-nodes.ts'
import { lackingCommands } from '../../trib/command-calls.ts'
import { runningImports } from '../../trib/running-imports.ts'
import { numberAt } from '../fields.ts'
import type { SecretLabels } from '../secrets.ts'
import { PROMOTION_COMMANDS, type Fields, type Sample, type ServerSnapshot, type SlowEvent } from '../snapshot.ts'
import { textOf } from './read-sample.ts'
import type { ServerAsker } from './server-asker.ts'

const SLOW_LOG_ENTRIES = 128
/** CLIENT LIST blocks a server for longer the more clients it has. Above this, only replicas are listed. */
const MAX_LISTED_CLIENTS = 5000
const WANTED_CLIENT = / flags=[A-Za-z]*S| name=slotscope-trib:| cmd=(migrate|restore|cluster\|(setslot|getkeysinslot))/
const CLIENT_FIELDS = new Set(['addr', 'age', 'idle', 'flags', 'omem', 'cmd', 'user'])

/** What is asked only once. @throws ConnectFailure */
export async function readDetails(
  asker: ServerAsker,
  { info, view }: Sample,
  secrets: SecretLabels,
): Promise<Partial<ServerSnapshot>> {
  const hasFewClients = (numberAt(info, 'connected_clients') ?? Infinity) <= MAX_LISTED_CLIENTS
  const [setup, slowLog, latency, clients, imports, ownClient, renamedCommands] = await Promise.all([
    readSetup(asker),
    asker.ask('SLOWLOG', 'GET', String(SLOW_LOG_ENTRIES)),
    asker.ask('LATENCY', 'LATEST'),
    asker.ask('CLIENT', 'LIST', ...(hasFewClients ? [] : ['TYPE', 'slave'])),
    view && runningImports(asker),
    view && asker.ask('CLIENT', 'INFO'),
    view ? undefined : lackingCommands(asker, PROMOTION_COMMANDS),
  ])
  const localAddress = localAddressIn(textOf(ownClient))
  const labelled = (hashes: string): string => hashes.replace(/[^ ]+/g, (word) => secrets.ofHash(word.slice(1)))
  return {
    config: asText(setup.config && secrets.inSettings(setup.config)),
    renamedCommands,
    users: asText(setup.user),
    passwords: asText(setup.password, labelled),
    functions: asText(setup.function),
    modules: asText(setup.module),
    slowCommands: slowLog && slowCommandsIn(slowLog, info),
    latencyEvents: latency && itemsOf(latency).map(latencyEventOf),
    clients: clients && clientsIn(textOf(clients)),
    localAddress: localAddress && formatAddress(localAddress),
    migrationCount: imports?.length,
  }
}

function asText(fields: Fields | undefined, valueOf = textFromBytes): Fields | undefined {
  return fields && new Map([...fields].map(([name, value]) => [textFromBytes(name), valueOf(value)]))
}

/** The new name of a renamed command is a secret. INFO counts such a command under its usual name. */
function slowCommandsIn(slowLog: RespValue, info: Fields | undefined): SlowEvent[] {
  const counted = new Set([...(info?.keys() ?? [])].map((field) => asciiUpper(/^cmdstat_([^|]+)/.exec(field)?.[1])))
  return itemsOf(slowLog).map((entry) => {
    const [, at, durationUs, args] = itemsOf(entry)
    const name = asciiUpper(textOf(itemsOf(args)[0]))
    return {
      name: counted.has(name) ? name : '?',
      atMs: timeOf(at) ?? 0,
      durationMs: (numberOf(durationUs) ?? 0) / 1000,
    }
  })
}

function latencyEventOf(entry: RespValue): SlowEvent {
  const [name, at, , worstMs] = itemsOf(entry)
  return { name: textOf(name), atMs: timeOf(at) ?? 0, durationMs: numberOf(worstMs) ?? 0 }
}

/** The rows of CLIENT LIST that rules read. */
export function clientsIn(list: string): Fields[] {
  const isKept = ([name, value]: [string, string]): boolean =>
    CLIENT_FIELDS.has(name) || (name === 'name' && value.startsWith('slotscope-trib:'))
  return list
    .split('\n')
    .filter((line) => WANTED_CLIENT.test(line))
    .map((line) => new Map([...fieldsOf(line, ' ')].filter(isKept)))
}
