import { searchWords } from '../../features/actions/action-search.ts'
import { anyNodeActions, clusterActions } from '../../features/actions/actions.ts'
import { displayAddress } from '../../../src-main/shared/address.ts'
import type { App } from '../app-state.svelte.ts'
import { ACTION_ICONS } from '../../features/actions/action-icons.ts'
import { runAction, sceneIn } from '../../features/actions/run-action.ts'
import { terminalCommands } from '../../features/terminal/terminal-commands.ts'
import type { PaletteCommand } from './palette-command.ts'
import { drillCommands, drillStepCommands } from './drill-commands.ts'
import { dataCommands, homeCommands, tourCommands } from './home-commands.ts'
import { lessonCommands, stepCommands } from './lesson-commands.ts'
import { lookUpKey, TERMINAL_KEYS, viewKeys } from './shortcuts.ts'
import { startSandbox } from '../../features/sandbox/sandbox-actions.ts'

/** The commands that are possible right now, the most useful first. */
export function paletteCommands(app: App): PaletteCommand[] {
  return [
    ...tourCommands(app),
    ...stepCommands(app),
    ...drillStepCommands(app),
    ...clusterCommands(app),
    ...placeCommands(app),
    ...actionCommands(app),
    ...terminalCommands(app),
    ...connectionCommands(app),
    ...savedCommands(app),
    ...homeCommands(app),
    ...dataCommands(app),
    ...lessonCommands(app),
    ...appearanceCommands(app),
  ]
}

function clusterCommands(app: App): PaletteCommand[] {
  const text = app.messages.palette
  const commands: PaletteCommand[] = [
    { name: text.startSandbox, icon: 'play', run: () => void startSandbox(app) },
    { name: text.startOptions, icon: 'options', run: () => (app.layout.dialog = 'start') },
    { name: text.connect, icon: 'plug', run: () => app.layout.openConnect() },
    { name: app.messages.saved.exchange, icon: 'exchange', run: () => (app.layout.dialog = 'exchange') },
  ]
  return app.sandboxes.starting ? commands.slice(2) : commands
}

/** What can be done to the selected cluster. A command that can't be done now would only say so. */
function actionCommands(app: App): PaletteCommand[] {
  const scene = sceneIn(app)
  if (scene === undefined) return []
  return [...clusterActions(scene), ...anyNodeActions(scene)]
    .filter((action) => 'act' in action)
    .map((action) => ({
      name: app.messages.actions.commands[action.name],
      icon: ACTION_ICONS[action.name],
      words: searchWords(action.name),
      run: () => runAction(action, app),
    }))
}

function wayCommands({ messages: { palette: text, evidence }, layout, lab, deploy }: App): PaletteCommand[] {
  const showSchemes = (): void => {
    layout.view = 'lookup'
    lab.page = 'schemes'
  }
  const showDeploy = (page: typeof deploy.page) => (): void => {
    layout.view = 'deploy'
    deploy.page = page
  }
  return [
    { name: text.showSchemes, icon: 'slots', run: showSchemes },
    { name: text.showProxy, icon: 'exchange', keys: viewKeys('proxy'), run: () => (layout.view = 'proxy') },
    { name: text.showExport, icon: 'box', run: showDeploy('export') },
    { name: text.showReview, icon: 'box', run: showDeploy('review') },
    {
      name: evidence.open,
      icon: 'heal',
      words: ['doctor', 'paste', '粘贴'],
      isAside: true,
      run: () => (layout.view = 'evidence'),
    },
  ]
}

function placeCommands(app: App): PaletteCommand[] {
  const text = app.messages.palette
  const { layout } = app
  const connection = app.connections.selected
  return [
    { name: text.showTopology, icon: 'topology', keys: viewKeys('topology'), run: () => (layout.view = 'topology') },
    { name: text.showSlots, icon: 'slots', keys: viewKeys('slots'), run: () => (layout.view = 'slots') },
    {
      name: text.showHealth,
      icon: 'heal',
      keys: viewKeys('health'),
      isAside: true,
      run: () => (layout.view = 'health'),
    },
    ...(connection === undefined
      ? []
      : (['views', 'history'] as const).map((mode) => ({
          name: mode === 'views' ? text.showViews : text.showHistory,
          icon: 'topology' as const,
          run: () => showMode(app, mode),
        }))),
    ...(connection === undefined || connection.kind === 'cluster'
      ? []
      : [{ name: app.messages.trials.offer, icon: 'play' as const, run: () => showTrials(app) }]),
    ...wayCommands(app),
    ...drillCommands(app),
    { name: text.lookUpKey, icon: 'key', keys: viewKeys('lookup'), run: () => lookUpKey(app) },
    {
      name: text.focusTerminal,
      icon: 'terminal',
      keys: TERMINAL_KEYS,
      run: () => app.enterTerminal(),
    },
    { name: text.showTraces, icon: 'trace', run: () => layout.showDock('trace') },
    ...(connection === undefined
      ? []
      : [{ name: text.newTerminal, icon: 'plus' as const, run: () => app.enterTerminal(true) }]),
  ]
}

function showMode(app: App, mode: 'views' | 'history'): void {
  app.layout.view = 'topology'
  app.layout.chooseTopologyMode(mode)
}

/** The inspector lists them while nothing is selected. */
function showTrials(app: App): void {
  app.layout.view = 'topology'
  app.selection.clear()
  app.layout.showInspector(true)
  app.layout.inspectorAsked = true
}

function connectionCommands(app: App): PaletteCommand[] {
  return app.connections.list.map((connection) => ({
    name: app.messages.palette.selectConnection(connection.name),
    icon: 'plug',
    run: () => void app.showConnection(connection.connectionId),
  }))
}

function savedCommands(app: App): PaletteCommand[] {
  return app.connections.resting.map((profile) => ({
    name: app.messages.saved.open(
      [profile.group ?? [], profile.name ?? displayAddress(profile.seeds[0]!)].flat().join(' › '),
    ),
    icon: 'plug',
    run: () => void app.openSaved(profile.profileId),
  }))
}

function appearanceCommands(app: App): PaletteCommand[] {
  const text = app.messages.palette
  const { themes } = app.messages.top
  return [
    ...(['system', 'light', 'dark'] as const).map((choice) => ({
      name: text.switchTheme(themes[choice]),
      icon: choice === 'light' ? ('sun' as const) : choice === 'dark' ? ('moon' as const) : ('display' as const),
      run: () => app.theme.choose(choice),
    })),
    { name: text.switchLanguage, icon: 'display', run: () => app.language.toggle() },
    { name: text.toggleInspector, icon: 'sidebar', run: () => app.layout.showInspector(!app.layout.inspectorShown) },
    { name: text.toggleDock, icon: 'dock', run: () => (app.layout.dockShown = !app.layout.dockShown) },
  ]
}
