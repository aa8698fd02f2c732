import type { Alert, AlertKind } from './connection-alerts.ts'
import type { App } from '../../app/app-state.svelte.ts'
import type { MetricPage } from '../metrics/metrics.svelte.ts'

const METRIC_PAGES: Partial<Record<AlertKind, MetricPage>> = {
  memory: 'charts',
  evictions: 'charts',
  lag: 'charts',
  'save-failed': 'charts',
  clients: 'clients',
  rejected: 'clients',
}

/** Goes to the view that shows more of an alert. */
export function showAlert({ kind, node }: Alert, connectionId: string, app: App): void {
  const { layout, selection } = app
  void app.showConnection(connectionId)
  app.timeLine.goLive()
  const page = METRIC_PAGES[kind]
  if (page !== undefined) {
    app.metrics.page = page
    layout.view = 'figures'
  } else if (kind === 'slots-uncovered') {
    layout.view = 'slots'
  } else {
    layout.view = 'topology'
    if (kind === 'views-differ') layout.topologyMode = 'views'
    else if (layout.topologyMode !== 'table') layout.topologyMode = 'graph'
    if (node === undefined) return
    selection.node(node.nodeId)
    layout.showInspector(true)
  }
}
