import { beforeEach, describe, expect, it } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import type { NodeAddress } from '../../../src-main/shared/address.ts'
import type { PrimaryFinder } from '../../../src-main/topology/sentinel/primary-finder.ts'
import { SentinelLink } from '../../../src-main/terminal/sentinel-link.ts'
import type { OpenedLink, TerminalLink } from '../../../src-main/terminal/terminal-link.ts'
import { useStillTime } from '../../tools/support/still-time.ts'

const at = (port: number): NodeAddress => ({ host: '127.0.0.1', port })
const bulk = (bytes: string): RespValue => ({ type: 'bulk', bytes })
const error = (message: string): RespValue => ({ type: 'error', message })

/** A link to servers whose roles the test decides. Each answers a command with its port and database. */
class Servers {
  roles: Record<number, 'master' | 'slave' | 'down' | 'secretive'> = { 1: 'master', 2: 'master' }
  address = at(0)
  problems: string[] = []
  openCount = 0
  isOpen = true
  access = {}
  private db = 0

  async open(db: number, address = this.address): Promise<OpenedLink> {
    this.openCount++
    if (this.roles[address.port] === 'down') throw new Error('Connection refused')
    Object.assign(this, { db, address })
    return { db, problems: this.problems }
  }

  useDb(db: number): void {
    this.db = db
  }

  async ask([name]: readonly string[]): Promise<RespValue> {
    const role = this.roles[this.address.port]!
    return name !== 'ROLE' || role === 'secretive' ? error('NOPERM') : { type: 'array', items: [bulk(role)] }
  }

  async send([name]: readonly string[]): Promise<RespValue> {
    return name === 'SET' && this.roles[this.address.port] === 'slave'
      ? error('READONLY replica')
      : bulk(`${this.address.port}/${this.db}`)
  }
}

let servers: Servers
let link: SentinelLink
/** What the sentinels answer, one after the other. The last one stays. */
let named: number[]
let announce: (primary: NodeAddress) => void
let told: number[]
beforeEach(() => {
  useStillTime()
  ;[servers, named, told] = [new Servers(), [1], []]
  const finder = {
    find: async () => at(named.length > 1 ? named.shift()! : named[0]!),
    doubtAbout: () => undefined,
    onSwitch: (listener: typeof announce) => (announce = listener),
  }
  link = new SentinelLink(servers as unknown as TerminalLink, finder as unknown as PrimaryFinder)
  link.onMoved(({ port }) => told.push(port))
})

const send = (name: string): Promise<RespValue> => link.send([name], () => undefined)

describe('a link that sentinels lead, when it is opened', () => {
  it.each(['slave', 'down'] as const)('asks again while the server that they name is %s', async (role) => {
    servers.roles[1] = role
    named = [1, 1, 2]
    await Promise.all([link.open(0), link.open(0)])
    expect([link.address.port, servers.openCount, performance.now()]).toEqual([2, 3, 500])
  })

  it.each([
    ['slave', 'open'],
    ['down', 'Connection refused'],
  ] as const)('stops asking after six seconds: %s', async (role, end) => {
    servers.roles[1] = role
    expect([
      await link.open(0).then(
        () => 'open',
        ({ message }: Error) => message,
      ),
      performance.now(),
    ]).toEqual([end, 6250])
  })

  it.each([{ roles: { 1: 'secretive' } }, { roles: { 1: 'slave' }, problems: ['AUTH failed'] }])(
    'does not wait for what it may not find out: %j',
    async (state) => {
      Object.assign(servers, state)
      await link.open(0)
      expect(servers.openCount).toBe(1)
    },
  )
})

describe('a link that sentinels lead, after a failover', () => {
  beforeEach(async () => {
    await link.open(0)
    link.useDb(3)
    named = [2]
  })

  it('goes to the new primary once, in the same database', async () => {
    announce(at(1))
    announce(at(2))
    expect([await send('GET'), await send('GET'), told, servers.openCount]).toEqual([bulk('2/3'), bulk('2/3'), [2], 2])
  })

  it('sends a refused write again, but only if another server is the primary', async () => {
    servers.roles[1] = 'slave'
    named = [1, 2]
    expect([await send('SET'), await send('SET'), told]).toEqual([error('READONLY replica'), bulk('2/3'), [2]])
  })

  it.each(['EXEC', 'DISCARD', 'RESET'])('never splits a transaction between two servers: %s', async (end) => {
    await send('MULTI')
    servers.roles[1] = 'slave'
    announce(at(2))
    expect([await send('SET'), await send(end), await send('SET')]).toEqual([
      error('READONLY replica'),
      bulk('1/3'),
      bulk('2/3'),
    ])
  })

  it('counts as closed while a transaction is open at a replaced primary', async () => {
    await send('MULTI')
    expect(link.isOpen).toBe(true)
    announce(at(2))
    expect(link.isOpen).toBe(false)
  })

  it('stays at a server that the user has named', async () => {
    servers.roles[1] = 'slave'
    await link.open(0, at(1))
    announce(at(2))
    expect([await send('SET'), told]).toEqual([error('READONLY replica'), []])
  })
})
