<script lang="ts">
  import { untrack } from 'svelte'
  import type { Result } from '../../../src-main/contract/errors.ts'
  import type { NamedPlaces, WhatIfTable } from '../../../src-main/contract/evidence.ts'
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import Dialog from '../../ui/Dialog.svelte'
  import Failure from '../../ui/Failure.svelte'
  import JobProgress from '../../ui/JobProgress.svelte'
  import { planHandlerOf } from '../doctor/live-plans.ts'
  import { recallPlaces, rememberPlaces, spreadPlan } from './places.ts'
  import WhatIf from './WhatIf.svelte'

  const { connection, onclose }: { connection: ConnectionInfo; onclose: () => void } = $props()
  const app = getApp()
  const text = $derived(app.messages.whatIf)
  const plans = $derived(connection.kind === 'cluster' ? planHandlerOf(connection, app) : undefined)
  let places = $state.raw(untrack(() => recallPlaces(connection)))
  let result = $state.raw<Result<WhatIfTable> | undefined>(undefined)

  $effect(() => {
    const { connectionId } = connection
    let isLatest = true
    // Each new diagnosis has new evidence.
    app.diagnoses.of(connectionId)
    void app.bridge.call('evidence.whatIf', { connectionId, places }).then((answer) => isLatest && (result = answer))
    return () => (isLatest = false)
  })

  function place(named: NamedPlaces) {
    places = named
    rememberPlaces(connection, named)
  }

  function spread({ nodes }: WhatIfTable) {
    const addresses = nodes.map(({ address }) => address)
    app.proposeChange(spreadPlan(places, addresses))
  }
</script>

<Dialog title={text.title} lead={text.lead} wide="all" testId="what-if-dialog" {onclose}>
  {#if result === undefined}
    <JobProgress label={app.messages.findings.checking} share={undefined} />
  {:else if !result.ok}
    <Failure failure={result} />
  {:else}
    {const table = $derived(result.value)}
    <WhatIf {table} {places} onplace={place} />
    {#if plans !== undefined && table.failures.some(({ outage }) => outage !== 'none')}
      {const whyNot = $derived(plans.whyNot ?? (table.failures.length < 2 ? text.oneHost : undefined))}
      <div class="flex-row">
        <p class="text-note flex-fill">{whyNot ?? text.spreadHint}</p>
        <button
          type="button"
          class="button primary"
          data-testid="what-if-spread"
          disabled={whyNot !== undefined}
          onclick={() => spread(table)}
        >
          {app.messages.findings.plans.spread}
        </button>
      </div>
    {/if}
  {/if}
</Dialog>
