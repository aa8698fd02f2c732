<script lang="ts">
  import { parseAddressList } from '../connect/address-input.ts'
  import { createOf } from './jobs.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { WantedChange } from './changes.svelte.ts'
  import NumberField from './NumberField.svelte'
  import TextField from './TextField.svelte'

  interface Props {
    wanted: Extract<WantedChange, { kind: 'create' }>
    problemOf: (field: 'nodes' | 'replicas') => string | undefined
    onchoose: (wanted: WantedChange) => void
  }
  const { wanted, problemOf, onchoose }: Props = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.jobs.create)
  const first = $derived(wanted.nodes[0]!)
  let isReplicasChosen = $state(false)

  /** People paste all their addresses, the one that they are connected to among them. */
  function takeOthers(typed: string) {
    const nodes = [
      first,
      ...(parseAddressList(typed) ?? []).filter((node) => displayAddress(node) !== displayAddress(first)),
    ]
    onchoose(isReplicasChosen ? { ...wanted, nodes } : createOf(nodes))
  }

  function takeReplicas(replicas = 0) {
    isReplicasChosen = true
    onchoose({ ...wanted, replicas })
  }
</script>

<TextField
  kind="lines"
  label={text.others(displayAddress(first))}
  value={wanted.nodes.slice(1).map(displayAddress).join('\n')}
  hint={text.othersHint}
  problem={problemOf('nodes')}
  judge={(typed) => (parseAddressList(typed) === undefined ? i18n.messages.actions.addressUnknown : undefined)}
  testId="change-nodes"
  onchoose={takeOthers}
/>
<NumberField
  label={text.replicas}
  value={wanted.replicas}
  least={0}
  most={100}
  problem={problemOf('replicas')}
  testId="change-replicas"
  onchoose={takeReplicas}
/>
