import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { EmbeddedServer } from './embedded-server.ts'

const MEGABYTE = 1024 * 1024
const TIMES = 30
/** So many numbers take a megabyte. */
const ITEMS = 2 ** 16

/** A library whose functions hold a megabyte. */
function library(name: string, code: string): string {
  return `#!lua name=${name}\nlocal items = {} for i = 1, ${ITEMS} do items[i] = i end\nlocal function f() return #items end\n${code}`
}

const KEPT = library('kept', "redis.register_function('f', f)")

/** What is registered before the library is refused, and the refusal. */
const REFUSED: Readonly<Record<string, readonly [code: string, refusal: RegExp]>> = {
  'has a function that another library has, too': [
    "redis.register_function('f', f)",
    /^-ERR Function f already exists/,
  ],
  'fails after it has registered a function': [
    "redis.register_function('g', f) boom()",
    /nonexistent global variable 'boom'/,
  ],
  'names a function wrongly': ["redis.register_function('a-b', f)", /can only contain letters/],
  'registers a function twice': [
    "redis.register_function('g', f) redis.register_function('g', f)",
    /Function already exists in the library/,
  ],
  'names an argument that there is not': [
    "redis.register_function{callback=f, function_name='g', nosuch=1}",
    /unknown argument given/,
  ],
}

describe('the memory of functions does not grow with a library that', () => {
  let server: EmbeddedServer
  beforeEach(async () => {
    server = await EmbeddedServer.start()
    await server.call('FUNCTION', 'LOAD', KEPT)
  })
  afterEach(() => server.stop())

  const usedBytes = async (): Promise<number> =>
    Number(/used_memory_vm_functions:(\d+)/.exec(await server.call('INFO', 'memory'))![1])

  it.each(Object.entries(REFUSED))('%s', async (_what, [code, refusal]) => {
    for (let i = 0; i < TIMES; i++)
      expect(await server.call('FUNCTION', 'LOAD', library('refused', code))).toMatch(refusal)
    expect(await usedBytes()).toBeLessThan(10 * MEGABYTE)
    expect(await server.call('FCALL', 'f', '0')).toBe(`:${ITEMS}\r\n`)
  })

  it('is to be restored and exists', async () => {
    const dump = await server.call('FUNCTION', 'DUMP')
    const payload = dump.slice(dump.indexOf('\r\n') + 2, -2)
    for (let i = 0; i < TIMES; i++)
      expect(await server.call('FUNCTION', 'RESTORE', payload)).toBe('-ERR Library kept already exists\r\n')
    expect(await usedBytes()).toBeLessThan(10 * MEGABYTE)
    expect(await server.call('FCALL', 'f', '0')).toBe(`:${ITEMS}\r\n`)
  })
})
