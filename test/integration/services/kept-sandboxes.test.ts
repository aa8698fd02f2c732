import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startSandbox } from '../../../src-main/library.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { startSlotscope } from '../../tools/support/program.ts'
import { WorkbenchLab } from './workbench-lab.ts'

const POLL = { timeout: 60_000, interval: 100 }

describe('sandboxes of the page', () => {
  let lab: WorkbenchLab
  const named = async (name: string) =>
    (await lab.page.value('sandbox.list', {})).find((sandbox) => sandbox.name === name)
  /** What the page's terminal prints once a line is run. */
  const run = async (connectionId: string, line: string, expected: string): Promise<void> => {
    const { terminalId } = await lab.page.value('terminal.open', { connectionId, columns: 100 })
    await lab.page.value('terminal.input', { terminalId, data: `${line}\r` })
    await expect.poll(() => lab.page.printed(terminalId), POLL).toContain(expected)
    await lab.page.value('terminal.close', { terminalId })
  }

  beforeAll(async () => {
    lab = await WorkbenchLab.open({ name: 'first', replicas: 0 })
  })
  afterAll(() => lab.close())

  it('are stopped without losing a key, started again, and deleted only when asked', async () => {
    const kept = await lab.page.value('sandbox.up', {
      name: 'kept',
      replicas: 0,
      keep: true,
      port: await freePortRow(3),
    })
    await run(kept.connectionId!, 'set key:test:2 still-there', 'OK')
    const connectionId = kept.connectionId!
    const target = kept.nodes.find(({ port }) => port !== kept.nodes[1]!.port)!
    await lab.page.value('lab.migration.plan', { connectionId, slot: 9252, toNodeId: target.nodeId })
    await lab.page.value('lab.migration.step', { connectionId, step: 'open' })
    await lab.page.value('lab.migration.step', { connectionId, step: 'move-all' })
    await lab.page.value('sandbox.stop', { sandboxId: kept.sandboxId })
    const stopped = await named('kept')
    expect(stopped).toMatchObject({ origin: 'kept', status: 'stopped', nodes: [{ role: 'primary' }, {}, {}] })
    const again = await lab.page.value('sandbox.again', { sandboxId: stopped!.sandboxId })
    expect(again).toMatchObject({ name: 'kept', origin: 'app', status: 'ready', keepsData: true })
    await run(again.connectionId!, 'get key:test:2', '"still-there"')
    // Nor is the slot open any more that was on its way then.
    const { nodes } = await lab.page.value('topology.get', { connectionId: again.connectionId! })
    expect(nodes.flatMap(({ migrating, importing }) => [...migrating, ...importing])).toEqual([])
    expect(await lab.page.call('sandbox.remove', { sandboxId: again.sandboxId })).toMatchObject({ ok: false })
    await lab.page.value('sandbox.stop', { sandboxId: again.sandboxId })
    await lab.page.value('sandbox.remove', { sandboxId: (await named('kept'))!.sandboxId })
    expect(await named('kept')).toBeUndefined()
  })

  it('open with the TLS and password that they were given elsewhere', async () => {
    await (
      await startSandbox({
        name: 'secured',
        replicas: 0,
        keep: true,
        tls: true,
        password: 'sesame',
        port: await freePortRow(3),
      })
    ).stop()
    const again = await lab.page.value('sandbox.again', { sandboxId: (await named('secured'))!.sandboxId })
    await run(again.connectionId!, 'set key:test:2 value', 'OK')
    await lab.page.value('sandbox.stop', { sandboxId: again.sandboxId })
  })

  it('are refused with the field that is in the way', async () => {
    expect(await lab.page.call('sandbox.up', { name: 'first' })).toMatchObject({ ok: false, about: 'name' })
    expect(await lab.page.call('sandbox.up', { port: lab.sandbox.nodes[0]!.port })).toMatchObject({
      ok: false,
      about: 'port',
    })
  })

  it('take no command in the lab that answers for ever, and go on', async () => {
    const { connectionId } = lab
    expect(await lab.page.call('lab.send', { connectionId, line: 'subscribe news' })).toMatchObject({
      ok: false,
      code: 'REFUSED',
      message: expect.stringContaining('SUBSCRIBE'),
    })
    expect(await lab.page.value('lab.send', { connectionId, line: 'ping' })).toMatchObject({
      trace: { outcome: 'reply' },
    })
  })

  it('keep their prompt when they become read-only', async () => {
    const { connectionId } = lab
    const { terminalId } = await lab.page.value('terminal.open', { connectionId, columns: 100 })
    await expect.poll(() => lab.page.printed(terminalId), POLL).toMatch(/127\.0\.0\.1:\d+> /)
    await lab.page.value('connection.update', { connectionId, readOnly: true })
    await lab.page.value('terminal.input', { terminalId, data: 'set a 1\r' })
    await expect.poll(() => lab.page.printed(terminalId), POLL).toContain('was not sent')
    expect(lab.page.printed(terminalId)).not.toContain('not connected')
    await lab.page.value('connection.update', { connectionId, readOnly: false })
  })

  it('answer hundreds of calls that come at once', async () => {
    const answers = await Promise.all(Array.from({ length: 1500 }, () => lab.page.call('slot.lookup', { keys: ['a'] })))
    expect(answers.every(({ ok }) => ok)).toBe(true)
  })
})

describe('a sandbox that was started in a shell', () => {
  it('is listed, connected to and stopped from the page', async () => {
    const lab = await WorkbenchLab.open({ name: 'page', replicas: 0 })
    const port = await freePortRow(3)
    const shell = startSlotscope(['sandbox', 'up', '--name', 'beside', '--replicas', '0', '--port', String(port)], {
      env: { SLOTSCOPE_HOME: lab.home },
    })
    const listed = async () => (await lab.page.value('sandbox.list', {})).find(({ name }) => name === 'beside')
    await expect.poll(listed, POLL).toMatchObject({ origin: 'shell', status: 'ready', keepsData: false })
    await expect
      .poll(
        () =>
          lab.page
            .events('sandbox.changed')
            .at(-1)
            ?.sandboxes.map(({ name }) => name),
        POLL,
      )
      .toContain('beside')
    const { sandboxId } = (await listed())!
    const connection = await lab.page.value('sandbox.connect', { sandboxId })
    expect(connection).toMatchObject({ port, sandboxId })
    expect(await listed()).toMatchObject({ connectionId: connection.connectionId })
    await lab.page.value('sandbox.stop', { sandboxId })
    await expect.poll(listed, POLL).toBeUndefined()
    await expect.poll(async () => (await lab.page.value('connection.list', {})).length, POLL).toBe(1)
    await shell.stop()
    await lab.close()
  })
})
