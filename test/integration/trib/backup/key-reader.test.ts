import { afterEach, describe, expect, it } from 'vitest'
import { readKeys } from '../../../../src-main/trib/backup/key-reader.ts'
import { scanKeys } from '../../../../src-main/trib/key-scan.ts'
import type { TribNode } from '../../../../src-main/trib/trib-node.ts'
import { ScriptedServer } from './scripted-server.ts'

let server: ScriptedServer
let node: TribNode

/** Each command has its answers, the last for ever. */
async function answering(answers: Readonly<Record<string, readonly string[]>>): Promise<void> {
  const asked = new Map<string, number>()
  server = await ScriptedServer.start(([name = '']) => {
    const count = asked.get(name) ?? 0
    asked.set(name, count + 1)
    const own = answers[name] ?? ['-ERR unknown command\r\n']
    return own[Math.min(count, own.length - 1)]!
  })
  node = await server.connect()
}

afterEach(() => {
  node.close()
  server.stop()
})

const VALUE = '$5\r\nvalue\r\n'

describe('reading keys for a backup', () => {
  it('does not make a key live for ever that has less than a millisecond', async () => {
    await answering({ PTTL: [':0\r\n'], DUMP: [VALUE] })
    const { stored } = await readKeys(node, ['k'], new Set())
    expect(stored).toMatchObject([{ key: 'k', ttlMs: 1 }])
    expect(stored[0]!.endsAtMs).toBeGreaterThan(0)
  })

  it('reads again what was made anew between the questions', async () => {
    await answering({ PTTL: [':-2\r\n', ':5000\r\n'], DUMP: [VALUE] })
    expect((await readKeys(node, ['k'], new Set())).stored).toMatchObject([{ ttlMs: 5000 }])
  })

  it('leaves out what has expired, and keeps what never does', async () => {
    await answering({ PTTL: [':-2\r\n', ':-2\r\n', ':-1\r\n'], DUMP: ['$-1\r\n', VALUE] })
    expect((await readKeys(node, ['gone', 'there'], new Set())).stored).toEqual([
      { key: 'there', dump: 'value', ttlMs: 0 },
    ])
  })

  it('takes an error for an error', async () => {
    await answering({ PTTL: [':-1\r\n'], DUMP: ["-NOPERM User u has no permissions to access the 'k' key\r\n"] })
    await expect(readKeys(node, ['k'], new Set())).rejects.toThrow('did not return key k: NOPERM')
  })
})

describe('the keys of a node', () => {
  const drain = async (): Promise<string[]> => {
    const keys: string[] = []
    for await (const some of scanKeys(node)) keys.push(...some)
    return keys
  }
  const ONE_KEY = '*2\r\n$1\r\n0\r\n*1\r\n$1\r\nk\r\n'
  const changes = (count: number): string => {
    const text = `# Persistence\r\nrdb_changes_since_last_save:${count}\r\n`
    return `$${text.length}\r\n${text}\r\n`
  }

  it('are refused when SCAN names fewer than there are', async () => {
    await answering({ SCAN: [ONE_KEY], DBSIZE: [':3\r\n'], INFO: [changes(7)] })
    await expect(drain()).rejects.toThrow('has 3 keys, but SCAN names only 1 to this user')
  })

  it('may be fewer where as many have come or gone', async () => {
    await answering({ SCAN: [ONE_KEY], DBSIZE: [':3\r\n'], INFO: [changes(7), changes(9)] })
    expect(await drain()).toEqual(['k'])
  })

  it('are not taken for none when SCAN is refused', async () => {
    await answering({ SCAN: ['-NOPERM no scan\r\n'], DBSIZE: [':3\r\n'], INFO: [changes(7)] })
    await expect(drain()).rejects.toThrow('replied to SCAN: NOPERM no scan')
  })
})
