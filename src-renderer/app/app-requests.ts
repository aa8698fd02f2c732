import type { AppRequest } from '../../src-main/contract/app.ts'
import type { App } from './app-state.svelte.ts'
import { startTour } from '../features/learn/tour-actions.ts'
import { startSandbox } from '../features/sandbox/sandbox-actions.ts'

/** Does what the desktop around the page asks for: its menu, links and files that were opened with the app. */
export function runRequest(request: AppRequest, app: App): void {
  const { layout } = app
  if (['start-sandbox', 'home', 'tour'].includes(request.kind) && layout.isViewAsking()) return
  switch (request.kind) {
    case 'start-sandbox':
      return void startSandbox(app)
    case 'connect':
      return layout.openConnect()
    case 'exchange':
      layout.dialog = 'exchange'
      return
    case 'new-terminal':
      // Without a cluster there is nothing to talk to, and the page says how to get one.
      return app.enterTerminal(true)
    case 'home':
      layout.view = 'home'
      return
    case 'tour':
      return void startTour(app)
    case 'settings':
    case 'shortcuts':
    case 'glossary':
      return layout.openSheet(request.kind)
    case 'open-address':
      return layout.openConnect({ address: request.address })
    case 'remember':
      return app.rememberForGood()
    case 'import':
      return layout.previewImport([request.text])
  }
}
