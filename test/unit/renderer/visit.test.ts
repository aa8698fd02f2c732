import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import {
  keepVisit,
  recallLastUse,
  recallVisit,
  Screens,
  type Visit,
  withNewIds,
} from '../../../src-renderer/app/visit.ts'

describe('what is kept of a terminal for a reload', () => {
  it('is what was said, without passwords that were typed and without the last prompt', () => {
    const screens = new Screens()
    const said = ['(error) NOAUTH Authentication required.', '127.0.0.1:7000> GET a', '(nil)']
    const secret = [
      'AUTH hunter2',
      'auth "hunter2',
      'ACL SETUSER me >hunter2',
      'CONFIG SET requirepass hunter2',
      'HELLO 3 AUTH me hunter2',
      'trib check -a hunter2',
    ].map((line) => `127.0.0.1:7000> ${line}`)
    const forget = screens.add(1, {
      lines: () => [...said, ...secret, 'not connected> AUTH hunter2', '127.0.0.1:7000> '],
    })
    expect(screens.linesOf(1)).toEqual(said)
    forget()
    expect(screens.linesOf(1)).toEqual([])
  })
})

describe('what is kept for the next start', () => {
  const tab = {
    connectionId: 'old',
    label: 'shop',
    node: undefined,
    follows: undefined,
    lines: ['127.0.0.1:7000> GET card:1', '"4111 1111"'],
    isActive: true,
  }
  const visit: Visit = {
    connections: [{ connectionId: 'old', name: 'shop', profileId: 'p1' }],
    connectionId: 'old',
    view: 'slots',
    dockTab: 'trace',
    tabs: [tab],
  }
  const storage = (): Pick<Storage, 'getItem' | 'setItem'> => {
    const kept = new Map<string, string>()
    return { getItem: (name) => kept.get(name) ?? null, setItem: (name, value) => void kept.set(name, value) }
  }

  beforeEach(() => {
    vi.stubGlobal('localStorage', storage())
    vi.stubGlobal('sessionStorage', storage())
  })
  afterEach(() => vi.unstubAllGlobals())

  it('is what was open, without the text of the screens, which may be anybody’s data', () => {
    keepVisit(visit)
    expect(recallVisit()?.tabs[0]?.lines).toEqual(tab.lines)
    expect(recallLastUse()).toMatchObject({ ...visit, tabs: [{ ...tab, lines: [] }] })
  })

  it('is nothing when nothing was open, or what is stored is no visit', () => {
    keepVisit({ ...visit, connections: [] })
    expect(recallLastUse()).toBeUndefined()
    for (const text of ['{', 'null', '[]', '{"connections":"x"}', '{"connections":[{"name":1}]}']) {
      localStorage.setItem('slotscope.visit', text)
      expect(recallLastUse()).toBeUndefined()
    }
  })

  it('finds its way to connections that were opened anew', () => {
    const other = { ...tab, connectionId: 'gone' }
    expect(
      withNewIds(
        { ...visit, tabs: [tab, other, { ...tab, node: { host: 'old', port: 1 } }] },
        { old: 'new', gone: undefined },
      ),
    ).toMatchObject({
      connectionId: 'new',
      tabs: [{ connectionId: 'new', label: 'shop' }],
    })
  })
})
