import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'
import { keySlot } from '../../../src-main/shared/key-slot.ts'

/*
 * A program: `fill`, `count` or `traffic`, then HOST:PORT, and for TLS the folder with the certificates. It follows MOVED and never tries
 * again, so every error that an application could meet is counted.
 */

const KEYS = Array.from({ length: 1000 }, (_, index) => `key:${index}`)
const [task, seed, secrets] = process.argv.slice(2) as [string, string, string | undefined]
const file = (name: string): Buffer => readFileSync(`${secrets}/${name}`)
const tls =
  secrets === undefined
    ? {}
    : {
        tls: {
          ca: file('ca.crt'),
          cert: file('tls.crt'),
          key: file('tls.key'),
          ...(process.env['SERVER_NAME'] === undefined ? {} : { servername: process.env['SERVER_NAME'] }),
        },
      }
const owners = new Array<string>(16384).fill(seed)

/** Connections of its own, so that a write that waits holds up no read. */
function caller(): (command: string, key: string, ...args: string[]) => Promise<unknown> {
  const connections = new Map<string, Redis>()
  const connectionTo = (address: string): Redis => {
    if (connections.get(address)?.status !== 'ready') {
      const [host, port] = address.split(':')
      // A failure also rejects the command that it hits.
      connections.set(
        address,
        new Redis({
          host: host!,
          port: Number(port),
          password: process.env['PASSWORD']!,
          ...tls,
          retryStrategy: () => null,
          enableReadyCheck: false,
          commandTimeout: 25_000,
        }).on('error', () => undefined),
      )
    }
    return connections.get(address)!
  }
  return async (command, key, ...args) => {
    for (let hops = 0; ; hops++) {
      const owner = owners[keySlot(key)]!
      try {
        return await connectionTo(owner).call(command, key, ...args)
      } catch (error) {
        const target = /^MOVED \d+ (\S+)/.exec((error as Error).message)?.[1]
        if (target === undefined || hops === 16)
          throw new Error(`${command} at ${owner}, ${new Date().toISOString()}: ${String(error)}`, { cause: error })
        for (const [first, last, primary] of await connectionTo(target).cluster('SLOTS'))
          owners.fill(`${primary![0]}:${primary![1]}`, first, last + 1)
        owners[keySlot(key)] = target
        await sleep(hops * 10)
      }
    }
  }
}

async function traffic(): Promise<unknown> {
  const failures: string[] = []
  let isStopping = false
  process.on('SIGTERM', () => (isStopping = true))
  const repeat = async (step: (round: number) => Promise<void>): Promise<number> => {
    let round = 0
    for (; !isStopping; round++)
      await step(round)
        .catch((error: unknown) => failures.push(String(error)))
        .then(() => sleep(20))
    return round
  }
  const [read, write] = [caller(), caller()]
  const counts = new Map<string, number>()
  const [reads, writes] = await Promise.all([
    repeat(async (round) => {
      const key = KEYS[round % KEYS.length]!
      if ((await read('get', key)) !== key) throw new Error(`${key} is lost`)
      if (round === 0) process.stdout.write('running\n')
    }),
    repeat(async (round) => {
      const key = `counter:${round % 10}`
      const [count, before] = [Number(await write('incr', key)), counts.get(key)]
      counts.set(key, count)
      if (before !== undefined && count !== before + 1) throw new Error(`${key} went from ${before} to ${count}`)
    }),
  ])
  return { reads, writes, failures: failures.slice(0, 5) }
}

async function eachKey(): Promise<number> {
  const call = caller()
  let count = 0
  for (const key of KEYS)
    if (task === 'fill' ? (await call('set', key, key)) === 'OK' : (await call('get', key)) === key) count++
  return count
}

process.stdout.write(`${JSON.stringify(await (task === 'traffic' ? traffic() : eachKey()))}\n`, () => process.exit(0))
