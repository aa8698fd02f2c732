<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import { worstTone } from '../../features/topology/node-health.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { getApp } from '../app-state.svelte.ts'
  import RailEntry from './RailEntry.svelte'
  import { connectionMark } from './rail-marks.ts'

  const { connection }: { connection: ConnectionInfo } = $props()
  const app = getApp()
  const text = $derived(app.messages.rail)
  const topology = $derived(app.topologies.of(connection.connectionId))
  const environment = $derived(connection.environment)
  const tone = $derived(
    topology &&
      worstTone(
        topology.nodes.map((node) => node.health),
        app.diagnoses.of(connection.connectionId),
      ),
  )
  // If the name is already the address, show the kind and size of the cluster instead.
  const what = $derived(
    connection.name !== displayAddress(connection) || topology === undefined
      ? displayAddress(connection)
      : `${app.messages.connect.kind[topology.kind]} · ${text.nodes(topology.nodes.length)}`,
  )
  const note = $derived(
    connection.status === 'open'
      ? what
      : `${app.messages.connectionStatus[connection.status]} · ${displayAddress(connection)}`,
  )
</script>

<RailEntry
  name={connection.name}
  {note}
  mark={connectionMark(connection, topology, tone)}
  environmentColor={connection.color === undefined
    ? `var(--environment-${environment})`
    : `var(--shard-${connection.color})`}
  environmentName={environment === 'none' ? undefined : text.environments[environment]}
  selected={app.layout.showsConnection && app.connections.selectedId === connection.connectionId}
  testId="rail-connection"
  action={{
    icon: 'close',
    label: text.disconnect(connection.name),
    run: () => void app.disconnect(connection.connectionId),
  }}
  onselect={() => void app.showConnection(connection.connectionId)}
/>
