import { appendFileSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { parentPort, workerData } from 'node:worker_threads'
import { Redis } from 'ioredis'

/**
 * The client of `client-between.ts`. At each message it writes a new key under one of the tags in BETWEEN_TAGS, and reads those it wrote
 * before. What it does not find goes to BETWEEN_FILE, a line each; BETWEEN_PORT is where it asks first.
 */
const tags = process.env['BETWEEN_TAGS']!.split(',')
const firstPort = Number(process.env['BETWEEN_PORT'])
const file = process.env['BETWEEN_FILE']!
/** The latest are those whose slot may have changed hands since. */
const REMEMBERED = 20
/** Nodes send a client in a circle until a packet between them has arrived. */
const QUICK_REDIRECTIONS = 4
const CIRCLE_PAUSE_MS = 10
const turn = workerData as Int32Array
const written: string[] = []
const connections = new Map<number, Redis>()

/** Follows MOVED and ASK, and keeps no map of the slots, as `redis-cli -c` does. Any other error is the reply. */
async function ask(port: number, name: string, ...args: string[]): Promise<{ reply: string; port: number }> {
  for (let redirections = 0, isAsking = false; ; redirections++) {
    if (!connections.has(port)) connections.set(port, new Redis(port, '127.0.0.1'))
    const redis = connections.get(port)!
    const sent = [...(isAsking ? [redis.call('asking')] : []), redis.call(name, ...args)]
    const reply = await Promise.all(sent).then((replies) => String(replies.at(-1)), String)
    const [, how, nextPort] = /\b(MOVED|ASK) \d+ \S*:(\d+)/.exec(reply) ?? []
    if (how === undefined) return { reply, port }
    ;[isAsking, port] = [how === 'ASK', Number(nextPort)]
    if (redirections >= QUICK_REDIRECTIONS) await delay(CIRCLE_PAUSE_MS)
  }
}

async function visit(command: string): Promise<void> {
  const tell = (what: string): void => appendFileSync(file, `${what}, before ${JSON.stringify(command)}\n`)
  const key = `{${tags[written.length % tags.length]!}}:between:${written.length}`
  written.push(key)
  const wrote = await ask(firstPort, 'set', key, 'there')
  if (wrote.reply !== 'OK') tell(`SET ${key}: ${wrote.reply}`)
  await Promise.all(
    written.slice(-REMEMBERED).map(async (one) => {
      const { reply } = await ask(wrote.port, 'get', one)
      if (reply !== 'there') tell(`GET ${one}: ${reply}`)
    }),
  )
  Atomics.store(turn, 0, 0)
  Atomics.notify(turn, 0)
}

parentPort!.on('message', (command: string) => void visit(command))
