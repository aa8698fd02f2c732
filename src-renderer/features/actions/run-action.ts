import type { NodeAddress } from '../../../src-main/contract/model.ts'
import { faultText } from '../sandbox/faults/fault-words.ts'
import { parseAddressList } from '../connect/address-input.ts'
import { type Act, type Choice, type Action, type Joining, type Scene, sceneOf } from './action.ts'
import { displayAddress } from '../../../src-main/shared/address.ts'
import { formatSlotShare } from '../../ui/slot-ranges.ts'
import type { App } from '../../app/app-state.svelte.ts'
import type { PaletteCommand } from '../../app/palette/palette-command.ts'
import { showFindings } from '../doctor/show-findings.ts'
import { ACTION_ICONS } from './action-icons.ts'
import { actOnSandboxNode, addSandboxReplica, causeFaults, growSandbox } from '../sandbox/sandbox-actions.ts'

/** The selected cluster as it is now. Nothing can be changed while it is silent or while the page shows its past. */
export function sceneIn(app: App): Scene | undefined {
  const { topology, connections, timeLine, sandboxes } = app
  const connection = connections.selected
  if (topology === undefined || connection === undefined) return undefined
  const mayBreak = !connection.readOnly && timeLine.pictureOf(connection.connectionId) === undefined
  return sceneOf(
    topology,
    mayBreak && connection.status === 'open',
    sandboxes.ofConnection(connection.connectionId),
    mayBreak,
  )
}

/** Shows the plan of an action, after asking for what is missing, or does what changes no cluster. */
export function runAction(action: Action, app: App, title = app.messages.actions.commands[action.name]): void {
  if ('act' in action) run(action.act, app, title)
}

export function run(act: Act, app: App, title: string): void {
  switch (act.do) {
    case 'plan':
      return app.proposeChange(act.wanted)
    case 'choose':
      return askForNode(act.among(), app, title)
    case 'join':
      return askForAddress(act, app, title)
    case 'terminal':
      return talkTo(act, app)
    case 'sandbox':
      return actOnNode(act, app)
    case 'faults':
      return askAndCauseFaults(act, app)
    case 'ask-fault':
      return app.layout.askFault(act)
    case 'check':
      return check(app)
  }
}

function askForNode(choices: readonly Choice[], app: App, title: string): void {
  const text = app.messages.actions
  app.layout.ask({ title, placeholder: text.chooseNode, none: text.noNode, answers: answersFor(choices, app, title) })
}

function answersFor(choices: readonly Choice[], app: App, title: string): PaletteCommand[] {
  const scene = sceneIn(app)
  const words = app.messages.topology
  return choices.flatMap(({ nodeId, act }): PaletteCommand[] => {
    const node = scene?.nodes.get(nodeId)
    if (node === undefined) return []
    const shard = scene?.shardOf.get(nodeId)
    const isServing = shard?.primaryId === nodeId
    return [
      {
        name: displayAddress(node),
        icon: 'topology',
        shard: { letter: shard?.letter, colorIndex: shard?.colorIndex, hollow: !isServing },
        note:
          isServing && shard.slotCount > 0
            ? formatSlotShare(shard.slotCount)
            : isServing
              ? words.noSlots
              : words.role[node.role],
        words: shard === undefined ? [] : [app.messages.inspector.shard(shard.letter)],
        run: () => run(act, app, title),
      },
    ]
  })
}

function askForAddress(joining: Joining, app: App, title: string): void {
  const text = app.messages.actions
  app.layout.ask({
    title,
    placeholder: joining.isOne ? text.addresses : text.severalAddresses,
    none: text.addressUnknown,
    hint: text.addressHint,
    answers:
      joining.starter === undefined
        ? []
        : [
            {
              name: text.startNodes[joining.isOne ? 'replica' : 'shard'],
              icon: 'play',
              run: () => startNodes(joining, app),
            },
          ],
    read: (typed) => {
      const newcomers = newcomersIn(typed)
      if (newcomers === undefined || (joining.isOne && newcomers.length > 1)) return undefined
      return {
        name: text.add(newcomers.map(displayAddress).join(', ')),
        icon: ACTION_ICONS.grow,
        run: () => app.proposeChange(joining.wanted(newcomers)),
      }
    },
  })
}

function startNodes({ starter }: Joining, app: App): void {
  if (starter?.primaryId !== undefined) void addSandboxReplica(app, starter.sandboxId, starter.primaryId)
  else if (starter !== undefined) void growSandbox(app, starter.sandboxId)
}

/** The servers that a text names; undefined if it is something else. */
export function newcomersIn(text: string): NodeAddress[] | undefined {
  const addresses = parseAddressList(text)
  return addresses?.length === 0 ? undefined : addresses
}

function talkTo({ node, command }: Extract<Act, { do: 'terminal' }>, app: App): void {
  const connection = app.connections.selected
  if (connection === undefined) return
  if (command === undefined) app.openTerminal(connection, node)
  else app.typeAt(connection, node, command)
}

function actOnNode({ sandboxId, port, action }: Extract<Act, { do: 'sandbox' }>, app: App): void {
  const run = (): void => void actOnSandboxNode(app, sandboxId, port, action)
  if (action !== 'kill' || !killLosesKeys(sandboxId, app)) return run()
  const text = app.messages.nodeActions[action]
  app.layout.confirm({
    title: `${text}${app.messages.app.colon}${port}`,
    lead: app.messages.actions.losesKeys,
    action: text,
    run,
  })
}

function askAndCauseFaults({ sandboxId, faults }: Extract<Act, { do: 'faults' }>, app: App): void {
  const run = (): void => void causeFaults(app, sandboxId, faults)
  const grave = faults.find(
    ({ kind }) => kind === 'restart-empty' || (kind === 'kill' && killLosesKeys(sandboxId, app)),
  )
  if (grave === undefined) return run()
  const { actions, nodeActions, faults: text } = app.messages
  const words =
    grave.kind === 'kill'
      ? { lead: actions.losesKeys, action: nodeActions.kill }
      : { lead: text.emptyLead, action: nodeActions.restart }
  app.layout.confirm({ title: faultText(grave, app.messages), ...words, run })
}

/** A killed node loses what only it has, unless its sandbox keeps all data. The sandbox of a drill is there for that. */
function killLosesKeys(sandboxId: string, { sandboxes, drills }: App): boolean {
  return (
    sandboxes.list.find((each) => each.sandboxId === sandboxId)?.keepsData === false &&
    drills.runIn(sandboxId) === undefined
  )
}

/** The inspector shows what a check finds while nothing is selected. */
function check(app: App): void {
  const { connections, topology } = app
  if (connections.selectedId === undefined || topology === undefined) return
  showFindings(app)
  void app.checks.run(connections.selectedId, topology)
}
