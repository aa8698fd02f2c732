<script lang="ts">
  import type { OpenedValue } from '../../../../src-main/contract/values.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import EditDialog from './EditDialog.svelte'
  import { labelOf, type MemberPlace } from './member-form.ts'
  import type { OpenKey } from './open-key.svelte.ts'

  interface Props {
    open: OpenKey
    place: Exclude<MemberPlace, { type: 'array' | 'vectorset' }>
    seen: OpenedValue
    ondone?: () => void
    onclose: () => void
  }
  const { open, place, seen, ondone, onclose }: Props = $props()
  const i18n = getLanguage()
  const words = $derived(i18n.messages.values)
</script>

<EditDialog
  key={open.address.key}
  title={words.removeTitles[place.type]}
  lead={open.head.value?.length === 1 && place.type !== 'stream' ? words.removeLastLead : words.removeLead}
  action={words.remove}
  isGrave
  run={() => open.edit({ kind: 'remove', place, version: seen.version, seenScore: seen.score }, ondone)}
  {onclose}
>
  <p class="mono truncate">
    <bdi>{labelOf(place, words)}</bdi>{#if place.type === 'list' || place.type === 'hash'}{i18n.messages.app.colon}<bdi>
        {seen.text.slice(0, 100)}
      </bdi>{/if}
  </p>
</EditDialog>
