import { linkSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { ProfileStore } from '../../../src-main/profiles/profile-store.ts'
import { profileFor } from './profiles.ts'

let folder: string
let file: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-profile-file-'))
  file = join(folder, 'connections.json')
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

describe('the file of saved connections', () => {
  it('is replaced as a whole: the old one is never written to, so that a crash at any moment leaves one of the two', () => {
    const store = new ProfileStore(file)
    const first = store.save(profileFor(7000))
    const old = join(folder, 'old.json')
    for (const change of [
      () => store.save(profileFor(7001)),
      () => store.addAll([profileFor(7002)]),
      () => store.remove(first.profileId),
    ]) {
      linkSync(file, old)
      const before = readFileSync(file, 'utf8')
      change()
      expect(readFileSync(old, 'utf8')).toBe(before)
      expect(readFileSync(file, 'utf8')).not.toBe(before)
      rmSync(old)
    }
    expect(readdirSync(folder)).toEqual(['connections.json'])
  })

  it('is text that a person can read and mend, and ends with a line', () => {
    const { profileId } = new ProfileStore(file).save(profileFor(7000, { name: 'Bestellungen – Köln' }))
    const text = readFileSync(file, 'utf8')
    expect(JSON.parse(text)).toEqual({
      slotscopeConnections: 1,
      connections: [{ ...profileFor(7000), name: 'Bestellungen – Köln', profileId }],
    })
    expect(text).toMatch(/^\{\n {2}"slotscopeConnections": 1,\n/)
    expect(text.endsWith('}\n')).toBe(true)
  })

  it('lies in a folder that only its user can open', () => {
    const deep = join(folder, 'a', 'b')
    new ProfileStore(join(deep, 'connections.json')).save(profileFor(7000))
    expect(statSync(deep).mode & 0o777).toBe(0o700)
  })

  it('that cannot be opened is an error, and no empty list', () => {
    mkdirSync(file)
    expect(() => new ProfileStore(file).list()).toThrow('EISDIR')
  })

  it('may have been written by hand, without ids', () => {
    writeFileSync(
      file,
      JSON.stringify({
        slotscopeConnections: 1,
        connections: [profileFor(7000), { ...profileFor(7001), profileId: 'mine' }],
      }),
    )
    const store = new ProfileStore(file)
    const [first, second] = store.list()
    expect([first!.profileId, second!.profileId]).toEqual([expect.stringMatching(/^[0-9a-f-]{36}$/), 'mine'])
    expect(store.get(first!.profileId)).toBe(first)
    store.remove('nobody')
    expect(new ProfileStore(file).list()).toEqual([first, second])
  })
})

describe('connections that are taken over from a file', () => {
  it('come after the others, each with an id of its own, and all at once', () => {
    const store = new ProfileStore(file)
    const known = store.save(profileFor(7000))
    const added = store.addAll([profileFor(7001), profileFor(7001)])
    expect(new Set([known, ...added].map(({ profileId }) => profileId)).size).toBe(3)
    expect(added.map(({ seeds }) => seeds)).toEqual([profileFor(7001).seeds, profileFor(7001).seeds])
    expect([store.list(), new ProfileStore(file).list().length]).toEqual([[known, ...added], 3])
  })
})
