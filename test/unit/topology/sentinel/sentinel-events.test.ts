import { describe, expect, it } from 'vitest'
import { parseSentinelEvent } from '../../../../src-main/topology/sentinel/sentinel-event.ts'
import { senderOfHello } from '../../../../src-main/topology/sentinel/sentinel-hello.ts'

const NOTHING = {
  group: undefined,
  about: undefined,
  successor: undefined,
  epoch: undefined,
  leader: undefined,
  detail: '',
}
const addressOf = (sentinelId: string): string | undefined =>
  sentinelId === '655ba576' ? '127.0.0.1:26380' : undefined

/** Messages as redis-server 7.0 sent them during a failover. */
describe('an event of a sentinel', () => {
  it.each([
    [
      '+sdown',
      'master mymaster 127.0.0.1 7000',
      { group: 'mymaster', about: { role: 'primary', address: '127.0.0.1:7000' } },
    ],
    [
      '+odown',
      'master mymaster 127.0.0.1 7000 #quorum 3/2',
      { group: 'mymaster', about: { role: 'primary', address: '127.0.0.1:7000' }, detail: '#quorum 3/2' },
    ],
    ['+new-epoch', '17', { epoch: 17 }],
    ['+vote-for-leader', '655ba576 17', { leader: '127.0.0.1:26380', epoch: 17 }],
    ['+vote-for-leader', '8dce34de 17', { leader: '8dce34de', epoch: 17 }],
    [
      '+selected-slave',
      'slave 127.0.0.1:7001 127.0.0.1 7001 @ mymaster 127.0.0.1 7000',
      { group: 'mymaster', about: { role: 'replica', address: '127.0.0.1:7001' } },
    ],
    [
      '-role-change',
      'slave ::1:7001 ::1 7001 @ mymaster ::1 7000 new reported role is master',
      { group: 'mymaster', about: { role: 'replica', address: '::1:7001' }, detail: 'new reported role is master' },
    ],
    [
      '+switch-master',
      'mymaster 127.0.0.1 7000 127.0.0.1 7001',
      { group: 'mymaster', about: { role: 'primary', address: '127.0.0.1:7000' }, successor: '127.0.0.1:7001' },
    ],
    ['+tilt', '#tilt mode entered', { detail: '#tilt mode entered' }],
    ['+new-epoch', '-17', {}],
    ['+new-epoch', '17th', {}],
    ['+sdown', 'master mymaster 127.0.0.1', { detail: 'master mymaster 127.0.0.1' }],
    ['+sdown', 'slave name 127.0.0.1 7001', { about: { role: 'replica', address: '127.0.0.1:7001' } }],
    ['-script-error', '/bin/notify 0 2 times', { detail: '/bin/notify 0 2 times' }],
    ['+switch-master', 'mymaster', { group: 'mymaster', about: { role: 'primary', address: ':' }, successor: ':' }],
    ['news', '', {}],
  ])('is understood: %s %s', (channel, message, parts) => {
    expect(parseSentinelEvent(channel, message, addressOf)).toEqual({ ...NOTHING, name: channel, ...parts })
  })

  it('can do nothing to whoever reads it', () => {
    const event = parseSentinelEvent('+sdown', `master \u202eevil 127.0.0.1 7000 ${'x'.repeat(9999)}`, addressOf)
    expect(event.group).toBe(String.raw`\u{202e}evil`)
    expect(event.detail.length).toBeLessThan(512)
    expect(parseSentinelEvent('x'.repeat(9999), '', addressOf).name).toHaveLength(512)
  })
})

describe('the hello of a sentinel', () => {
  it('names its address', () => {
    expect(
      senderOfHello('127.0.0.1,26379,655ba5767ad959f5c94843d33cd23b30f18495b1,0,mymaster,127.0.0.1,7000,0'),
    ).toEqual({
      host: '127.0.0.1',
      port: 26379,
    })
  })

  it.each([
    '',
    'hello',
    '127.0.0.1,26379',
    '127.0.0.1,0,id,0,mymaster,127.0.0.1,7000,0',
    ',26379,id,0,mymaster,127.0.0.1,7000,0',
  ])('is nothing else: %j', (text) => {
    expect(senderOfHello(text)).toBeUndefined()
  })
})
