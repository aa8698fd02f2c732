import dns from 'node:dns'
import { syncBuiltinESMExports } from 'node:module'

/* Once this is imported or preloaded, every host name leads to 127.0.0.1, so a test can type a provider's name without asking anybody for it. */

const LOOPBACK = { address: '127.0.0.1', family: 4 }

function lookup(_name: string, options: dns.LookupOptions, callback: (...results: unknown[]) => void): void {
  process.nextTick(() => (options.all ? callback(null, [LOOPBACK]) : callback(null, LOOPBACK.address, LOOPBACK.family)))
}

const real = { lookup: dns.lookup, promised: dns.promises.lookup }

/** For a test file that imports this. The next file in its worker must reach addresses other than 127.0.0.1. */
export function restoreNames(): void {
  Object.assign(dns, { lookup: real.lookup })
  Object.assign(dns.promises, { lookup: real.promised })
  syncBuiltinESMExports()
}

Object.assign(dns, { lookup })
Object.assign(dns.promises, {
  lookup: (_name: string, options?: dns.LookupOptions) => Promise.resolve(options?.all ? [LOOPBACK] : LOOPBACK),
})
syncBuiltinESMExports()
