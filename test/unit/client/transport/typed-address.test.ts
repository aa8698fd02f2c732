import { describe, expect, it } from 'vitest'
import { parseCliOptions } from '../../../../src-main/cli/cli-options.ts'
import { readProfiles } from '../../../../src-main/profiles/profile-text.ts'
import { hostForm, readTypedAddress } from '../../../../src-main/client/transport/typed-address.ts'

describe('an address as people type it', () => {
  it.each([
    ['127.0.0.1:7000', '127.0.0.1', 7000],
    ['[::1]:7000', '::1', 7000],
    ['::1:7000', '::1', 7000],
    ['Node-1.Example:7000', 'node-1.example', 7000],
    ['10.0.0.1:7000@17000', '10.0.0.1', 7000],
    ['2001:DB8::7:7000@17000,name,shard-id=ab', '2001:db8::7', 7000],
    [':7000', '', 7000],
  ])('%s is read', (text, host, port) => expect(readTypedAddress(text)).toEqual({ host, port }))

  it.each(['::1', 'fe80::7000', '2001:db8:0:0:0:0:0:1', '7000', 'host', 'host:0', 'host:70000', 'a:b:7000'])(
    '%s names no port of a host',
    (text) => expect(readTypedAddress(text)).toBeUndefined(),
  )

  it('is the same host however it is spelled', () => {
    for (const host of ['::1', '[::1]', '0:0:0:0:0:0:0:1', '0::0001']) expect(hostForm(host), host).toBe('::1')
    expect(hostForm('::FFFF:127.0.0.1')).toBe('127.0.0.1')
    expect(hostForm('Node-1')).toBe('node-1')
  })

  it('may have its brackets in -h and in a file of connections', () => {
    expect(parseCliOptions(['-h', '[::1]', '-p', '7000'], {})).toMatchObject({ options: { host: '::1', port: 7000 } })
    const file = JSON.stringify({ slotscopeConnections: 1, connections: [{ seeds: [{ host: '[::1]', port: 7000 }] }] })
    expect(readProfiles(file).profiles[0]?.seeds).toEqual([{ host: '::1', port: 7000 }])
  })
})
