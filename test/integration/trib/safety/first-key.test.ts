import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { dropEqualCopies } from '../../../../src-main/trib/import/equal-copies.ts'
import { sendFirstKey } from '../../../../src-main/trib/import/first-key.ts'
import { migrateCommand } from '../../../../src-main/trib/mover/migrate-command.ts'
import { TribNode } from '../../../../src-main/trib/trib-node.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'

for (const kind of ['redis-6.2', 'redis-8.8', 'valkey-9'] as const) {
  describe.skipIf(isKindMissing(kind, 'keys at both ends of an import'))(`between two servers of ${kind}`, () => {
    let from: TestNode
    let to: TestNode
    let other: TestNode
    let sender: TribNode
    let receiver: TribNode

    beforeAll(async () => {
      ;[from, to, other] = (await Promise.all(
        (await freePorts(3)).map((port) => startNode(kind, port, ['--save', ''])),
      )) as [TestNode, TestNode, TestNode]
      ;[sender, receiver] = (await Promise.all(
        [from, to].map(({ port }) => TribNode.connect({ host: '127.0.0.1', port }, {})),
      )) as [TribNode, TribNode]
    })
    afterAll(async () => {
      for (const node of [sender, receiver]) node.close()
      await Promise.all([from.stop(), to.stop(), other.stop()])
    })
    beforeEach(async () => {
      for (const node of [from, to]) await node.call('acl', 'setuser', 'default', '+@all')
      await Promise.all([from.call('set', 'key', 'first'), to.call('del', 'key'), other.call('del', 'key')])
    })

    /** @returns the values at the sender and the receiver */
    async function send(isCopied: boolean, afterCopy: () => Promise<unknown>): Promise<unknown[]> {
      await sendFirstKey({
        sender,
        receiver,
        key: 'key',
        isCopied,
        advice: '',
        onEvent: () => undefined,
        async migrate(how) {
          const reply = await sender.send(
            migrateCommand({ target: receiver.address, keys: ['key'], timeoutMs: 5000, ...how }),
          )
          if (how.copy === true) await afterCopy()
          return reply
        },
      })
      return Promise.all([from.call('get', 'key'), to.call('get', 'key')])
    }

    it.each([false, true])(
      'the first key keeps what a client writes at the receiver (copied: %s)',
      async (isCopied) => {
        expect(await send(isCopied, () => to.call('set', 'key', 'newer'))).toEqual([isCopied ? 'first' : null, 'newer'])
      },
    )

    it('the first key moves with what a client writes at the sender', async () => {
      expect(await send(false, () => from.call('set', 'key', 'newer'))).toEqual([null, 'newer'])
    })

    it.each(['-watch', '-multi', '-del'])('the first key moves for a user with %s', async (rule) => {
      await from.call('acl', 'setuser', 'default', rule)
      expect(await send(false, async () => undefined)).toEqual([null, 'first'])
    })

    it.each([
      ['+info', 'the receiver', undefined, true, ['first', 'old', null]],
      ['-info', 'the receiver', undefined, false, [null, 'first', null]],
      ['+info', 'another server', undefined, 'refused', ['first', 'old', 'first']],
      ['-info', 'another server', undefined, 'refused', ['first', 'old', 'first']],
      ['+info', 'another server', 'theirs', 'refused', ['first', 'old', 'theirs']],
      ['-info', 'another server', 'theirs', false, [null, 'first', 'theirs']],
    ])(
      'a key that the receiver has already is no proof of the route (%s, to %s, which has %s)',
      async (rule, route, theirs, isReached, values) => {
        await to.call('set', 'key', 'old')
        await to.call('acl', 'setuser', 'default', rule)
        if (theirs !== undefined) await other.call('set', 'key', theirs)
        const target = { host: '127.0.0.1', port: (route === 'the receiver' ? to : other).port }
        const migrate = (how: object) => sender.send(migrateCommand({ target, keys: ['key'], timeoutMs: 5000, ...how }))
        const outcome = await sendFirstKey({
          sender,
          receiver,
          key: 'key',
          isCopied: false,
          replaces: true,
          advice: '',
          onEvent: () => undefined,
          migrate,
        }).then(
          (first) => first.isReached,
          (error: Error) => (error.message.includes('reaches another server') ? 'refused' : error),
        )
        expect([outcome, await Promise.all([from, to, other].map((node) => node.call('get', 'key')))]).toEqual([
          isReached,
          values,
        ])
      },
    )

    it.runIf(kind === 'redis-8.8')('vector sets are equal if their elements, vectors and attributes are', async () => {
      const keys = ['same', 'vector', 'attribute']
      for (const key of keys)
        for (let i = 0; i < 30; i++)
          await from.call('vadd', key, 'values', 2, i + 1, 7, `element${i}`, 'setattr', `{"n":${i}}`)
      await from.call('migrate', '127.0.0.1', to.port, '', 0, 5000, 'copy', 'keys', ...keys)
      await from.call('vadd', 'vector', 'values', 2, -5, 3, 'element3')
      await from.call('vsetattr', 'attribute', 'element3', '{"n":99}')
      expect(await dropEqualCopies({ holder: sender, owner: receiver, keys, onEvent: () => undefined })).toEqual([
        'same',
      ])
    })

    it.runIf(kind !== 'redis-6.2')('hashes are equal only if their fields expire at the same times', async () => {
      const keys = ['kept', 'renewed']
      for (const key of keys) await from.call('hsetex', key, 'ex', 100, 'fields', 1, 'field', 'value')
      await from.call('migrate', '127.0.0.1', to.port, '', 0, 5000, 'copy', 'keys', ...keys)
      await from.call('hexpire', 'renewed', 9000, 'fields', 1, 'field')
      expect(await dropEqualCopies({ holder: sender, owner: receiver, keys, onEvent: () => undefined })).toEqual([
        'kept',
      ])
    })

    it('the longer life of two equal keys counts', async () => {
      await Promise.all([from.call('expire', 'key', 9000), to.call('set', 'key', 'first', 'ex', 100)])
      expect(
        await dropEqualCopies({ holder: sender, owner: receiver, keys: ['key'], onEvent: () => undefined }),
      ).toEqual(['key'])
      expect([await from.call('exists', 'key'), Number(await to.call('ttl', 'key')) > 8000]).toEqual([0, true])
    })
  })
}
