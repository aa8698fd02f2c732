import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { loadPlan } from '../../../src-main/trib/command-line/plan-file.ts'
import { bytesFromText } from '../../../src-main/shared/text.ts'
import { ProfileStore } from '../../../src-main/profiles/profile-store.ts'
import { readProfiles } from '../../../src-main/profiles/profile-text.ts'
import { keysOfList } from '../../../src-main/lab/key-list.ts'
import { textOfBrowser, textOfFile } from '../../../src-main/shared/user-text.ts'
import type { Connections } from '../../../src-main/services/connections.ts'
import { LabBenches, labCalls } from '../../../src-main/services/lab.ts'

type Saving = (text: string) => Buffer
const utf16le: Saving = (text) => Buffer.from(text, 'utf16le')
const marked =
  (mark: readonly number[], save: Saving): Saving =>
  (text) =>
    Buffer.concat([Buffer.from(mark), save(text)])
const bigEndian: Saving = (text) => utf16le(text).swap16()

const SAVED: readonly (readonly [string, Saving])[] = [
  ['UTF-8', (text) => Buffer.from(text)],
  ['UTF-8 with a mark', marked([0xef, 0xbb, 0xbf], (text) => Buffer.from(text))],
  ['UTF-16 with a mark', marked([0xff, 0xfe], utf16le)],
  ['UTF-16 without one', utf16le],
  ['big-endian UTF-16 with a mark', marked([0xfe, 0xff], bigEndian)],
  ['big-endian UTF-16 without one', bigEndian],
]
const cp1252: Saving = (text) => Buffer.from(text, 'latin1')
/** As `File.text()` in a page gives it. */
const inBrowser = (bytes: Buffer): string => new TextDecoder().decode(bytes)

describe.each(SAVED)('a file in %s', (_, save) => {
  it('is read as it was meant', () => {
    expect(textOfFile(save('{"name":"café 键"}\r\n'))).toBe('{"name":"café 键"}\r\n')
  })

  it('is read as it was meant, or refused, where a browser took it for UTF-8', () => {
    expect(textOfBrowser(inBrowser(save('user:1\nuser:2\n')))).toBe('user:1\nuser:2\n')
    const accents = inBrowser(save('café:1\nuser:2\n'))
    if (accents.includes('\ufffd'))
      expect(() => textOfBrowser(accents)).toThrow(/not in UTF-8 but in UTF-16.*Save it as UTF-8/)
    else expect(textOfBrowser(accents)).toBe('café:1\nuser:2\n')
  })
})

describe('files of users', () => {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-texts-'))
  const file = join(folder, 'file.json')
  afterAll(() => rmSync(folder, { recursive: true, force: true }))
  const plan = {
    version: 1,
    kind: 'reshard',
    nodes: [],
    steps: [{ do: 'move-slots', sourceId: 'a', targetId: 'b', ranges: [[0, 9]] }],
  }
  const connections = {
    slotscopeConnections: 1,
    connections: [{ name: 'Café', environment: 'Production', seeds: [{ host: '127.0.0.1', port: 7000 }] }],
  }

  it.each(SAVED)('are a plan and a list of connections in %s', (_, save) => {
    writeFileSync(file, save(JSON.stringify(plan)))
    expect(loadPlan(file)).toEqual(plan)
    writeFileSync(file, save(JSON.stringify(connections)))
    expect(new ProfileStore(file).list()).toMatchObject([{ name: 'Café', environment: 'production' }])
  })

  it('are refused with the cause in a code page', () => {
    writeFileSync(file, cp1252(JSON.stringify(connections)))
    expect(() => new ProfileStore(file).list()).toThrow(/not in UTF-8/)
    expect(() => loadPlan(file)).toThrow(/Cannot read the plan .*not in UTF-8/)
    expect(() => textOfBrowser(inBrowser(cp1252('café:1\n')))).toThrow(/not in UTF-8, and some of its characters/)
    expect(() => readProfiles('{"slotscopeConnections":1,}')).toThrow(/no list of Slotscope connections.*double-quoted/)
  })
})

describe('a list of keys', () => {
  const keys = ['user:1', 'user:2', '{t}:3']
  it.each([
    ['one a line', 'user:1\nuser:2\n\n{t}:3'],
    ['with old line ends', 'user:1\ruser:2\r{t}:3\r'],
    ['in quotes', '"user:1"\r\n"user:2"\r\n"{t}:3"\r\n'],
    ['in one row', '"user:1","user:2","{t}:3"\n'],
    ['under a header', 'Key\nuser:1\nuser:2\n{t}:3\n'],
    ['under a title and a header', 'Keys of March\n""\nkey\nuser:1\nuser:2\n{t}:3\n'],
    ['under a title', 'Keys of March\n\nuser:1\nuser:2\n{t}:3\n'],
    ['in a column', 'key,type,ttl\nuser:1,hash,300\nuser:2,string,-1\n{t}:3,set,1\n'],
    ['in a later column', 'Report;;\n;;\nttl;type;Redis key\n300;hash;user:1\n1;hash;user:2\n1;hash;{t}:3\n'],
    ['with tabs', 'type\tkey\nhash\tuser:1\nhash\tuser:2\nhash\t{t}:3\n'],
    ['with the spreadsheet’s own line', 'sep=;\nkey;ttl\nuser:1;1\nuser:2;1\n{t}:3;1\n'],
  ])('%s', (_, text) => expect(keysOfList(text)).toEqual(keys))

  it('has separators as parts of keys where nothing says otherwise', () => {
    expect(keysOfList('geo:12.5,45.1\ngeo:13.5,44.2\n')).toEqual(['geo:12.5,45.1', 'geo:13.5,44.2'])
    expect(keysOfList('k1;k2\nk3;k4\n')).toEqual(['k1', 'k2', 'k3', 'k4'])
    expect(keysOfList('a b\nc \n')).toEqual(['a b', 'c '])
  })

  it('reads bytes as the terminal shows them', () => {
    expect(keysOfList(String.raw`"\xac\xed\x00"`).map(bytesFromText)).toEqual(['\xac\xed\x00'])
  })

  it('is counted so in the lab', async () => {
    const connections = {} as Connections
    const calls = labCalls(new LabBenches(connections, () => undefined), connections)
    const skewOf = async (text: string): Promise<unknown> =>
      calls['lab.skew']({ text }, { sessionId: '', emit: () => undefined })
    expect(await skewOf('key;type\r{t}:1;hash\r{t}:2;hash\r')).toMatchObject({
      keyCount: 2,
      slotCount: 1,
      taggedCount: 2,
    })
    await expect(skewOf('caf\ufffd:1')).rejects.toMatchObject({
      code: 'BAD_REQUEST',
      message: expect.stringContaining('not in UTF-8'),
    })
  })

  it('is refused where the keys may be in any column', () => {
    for (const text of ['user:1,hash\nuser:2,string\n', '"user:1","300"\n"user:2","1"\n', 'type,ttl\nhash,300\n'])
      expect(() => keysOfList(text), text).toThrow('none is called "key"')
  })
})
