import { createServer } from 'node:net'
import { reservePort } from './reserved-port.ts'

/**
 * `count` client ports on 127.0.0.1 whose bus ports (port + 10000) are free too.
 * Below the range the system hands out by itself, so that no client connection sits on one. Nobody else is given them while this test file runs.
 */
export async function freePorts(count: number): Promise<number[]> {
  const ports: number[] = []
  for (let tries = 0; ports.length < count && tries < 2000; tries++) {
    const port = 11000 + Math.floor(Math.random() * 10000)
    if (await take(port)) ports.push(port)
  }
  if (ports.length < count) throw new Error(`Found only ${ports.length} of ${count} free ports.`)
  return ports
}

/** The first of `count` such ports in a row. */
export async function freePortRow(count: number): Promise<number> {
  for (let tries = 0; tries < 2000; tries++) {
    const first = 11000 + Math.floor(Math.random() * 10000)
    let taken = 0
    while (taken < count && (await take(first + taken))) taken++
    if (taken === count) return first
  }
  throw new Error(`Found no ${count} free ports in a row.`)
}

async function take(port: number): Promise<boolean> {
  // Sandboxes that choose their own ports begin at 7000. Their bus ports lie here, and are theirs even while nothing listens.
  if (port >= 17000 && port < 18000) return false
  return (await isFree(port)) && (await isFree(port + 10000)) && (await reservePort(port))
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createServer()
    probe.once('error', () => resolve(false))
    probe.listen({ port, host: '127.0.0.1', exclusive: true }, () => probe.close(() => resolve(true)))
  })
}
