<script lang="ts" module>
  /** What the user has asked for. The dialog adds what is typed. */
  export type StreamAction =
    | { readonly kind: 'trim' }
    | { readonly kind: 'createGroup' }
    | { readonly kind: 'acknowledge'; readonly group: string; readonly id: string; readonly seenConsumer: string }
    | { readonly kind: 'moveGroup'; readonly group: string }
    | { readonly kind: 'destroyGroup'; readonly group: string }
    | { readonly kind: 'removeConsumer'; readonly group: string; readonly consumer: string }
    | {
        readonly kind: 'claim'
        readonly group: string
        readonly id: string
        readonly seenIdleMs: number
        readonly seenConsumer: string
      }
</script>

<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import type { KeyHead, StreamEdit, StreamGroups } from '../../../../src-main/contract/values.ts'
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import { selectText } from '../../../ui/select-text.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import Failure from '../../../ui/Failure.svelte'
  import TypedName from '../../../ui/TypedName.svelte'
  import EditDialog from './EditDialog.svelte'
  import { timeOfEntry } from './member-form.ts'
  import NamePreview from './NamePreview.svelte'
  import { Latest, type OpenKey } from './open-key.svelte.ts'
  import { getValues } from './values.svelte.ts'

  const { open, action, onclose }: { open: OpenKey; action: StreamAction; onclose: () => void } = $props()
  const ID = String.raw`\d{1,20}(-\d{1,20})?`
  const RECOUNT_MS = 1000
  const MAX_NAME_CHARS = 200
  const i18n = getLanguage()
  const { bridge, connections } = getValues().around
  const words = $derived(i18n.messages.values)
  const { title, lead, action: label } = $derived(words.streams[action.kind])
  let name = $state('')
  let id = $state(untrack(() => (action.kind === 'moveGroup' ? '' : '$')))
  let by = $state<'MAXLEN' | 'MINID'>('MAXLEN')
  let threshold = $state('')
  const isGrave = $derived(['trim', 'destroyGroup', 'moveGroup'].includes(action.kind))
  const connection = $derived(connections.list.find((each) => each.connectionId === open.address.connectionId))
  let isNamed = $state(false)
  // What would be lost is counted anew, since the stream may have been opened long ago.
  const [head, groups] = [new Latest<KeyHead>(), new Latest<StreamGroups>()]
  const length = $derived(head.value?.length)
  const group = $derived(groups.value?.groups.find((each) => 'group' in action && each.name === action.group))
  const pendingCount = $derived(group?.pendingCount)
  /** The last read ID when the dialog opened, or was last confirmed. */
  let seenId = $state<string>()
  $effect(() => void (seenId ??= group?.lastDeliveredId))
  const counted = $derived(
    action.kind === 'trim' ? head : ['destroyGroup', 'moveGroup'].includes(action.kind) ? groups : undefined,
  )
  const isCounted = $derived(counted === undefined || (counted.value !== undefined && counted.failure === undefined))
  const trimNote = $derived.by(() => {
    if (by === 'MINID') return timeOfEntry(threshold)
    if (length === undefined || !/^\d+$/.test(threshold)) return undefined
    return words.trimCount(formatCount(Math.max(0, length - Number(threshold))), formatCount(length))
  })

  onMount(() => {
    recount()
    const timer = setInterval(recount, RECOUNT_MS)
    return () => clearInterval(timer)
  })

  function recount() {
    if (counted?.isLoading !== false) return
    if (counted === head) void head.take(bridge.call('values.head', open.address))
    else void groups.take(bridge.call('values.groups', open.address))
  }

  function editOf(): StreamEdit {
    if (action.kind === 'trim') return { ...action, by, threshold, seenLength: length }
    if (action.kind === 'destroyGroup') return { ...action, seenPendingCount: pendingCount ?? 0 }
    if (action.kind === 'createGroup') return { ...action, group: name, id }
    if (action.kind === 'claim') return { ...action, consumer: name }
    return action.kind === 'moveGroup' ? { ...action, id, seenId: seenId ?? '0-0' } : (action as StreamEdit)
  }
</script>

<EditDialog
  key={open.address.key}
  {title}
  {lead}
  action={label}
  {isGrave}
  isReady={isCounted && (isNamed || !isGrave)}
  run={() => open.edit(editOf()).finally(() => (seenId = undefined))}
  {onclose}
>
  <p class="mono wrap-anywhere">
    <bdi>{open.address.key.slice(0, MAX_NAME_CHARS)}</bdi>
    {#if 'group' in action}› <bdi>{action.group}</bdi>{/if}
    {#if action.kind === 'removeConsumer'}› <bdi>
        {action.consumer}
      </bdi>{:else if action.kind === 'claim' || action.kind === 'acknowledge'}› {action.id}{/if}
  </p>
  {#if action.kind === 'moveGroup'}<p>
      {words.lastDelivered}{i18n.messages.app.colon}{group?.lastDeliveredId ?? '…'}
    </p>{/if}
  {#if action.kind === 'destroyGroup'}<p>
      {words.pendingEntries}{i18n.messages.app.colon}{pendingCount === undefined ? '…' : formatCount(pendingCount)}
    </p>{/if}
  {#if action.kind === 'createGroup' || action.kind === 'claim'}
    <!-- svelte-ignore a11y_autofocus -->
    <label class="field">
      <span>{action.kind === 'claim' ? words.consumer : words.name}</span>
      <input
        class="input mono"
        name="name"
        bind:value={name}
        required
        autofocus
        {@attach selectText}
        autocomplete="off"
        spellcheck="false"
      />
    </label>
    <NamePreview typed={name} />
  {/if}
  {#if action.kind === 'createGroup' || action.kind === 'moveGroup'}
    <label class="field">
      <span>{words.readAfter}</span>
      <!-- svelte-ignore a11y_autofocus -->
      <input
        class="input mono"
        name="id"
        bind:value={id}
        pattern="\$|{ID}"
        required
        autofocus={action.kind === 'moveGroup'}
        {@attach action.kind === 'moveGroup' && selectText}
        autocomplete="off"
      />
    </label>
  {:else if action.kind === 'trim'}
    <div class="form-row">
      <select class="input" name="by" aria-label={words.trimBy} bind:value={by} onchange={() => (threshold = '')}>
        {#each ['MAXLEN', 'MINID'] as const as each (each)}<option value={each}>{words.trims[each]}</option>{/each}
      </select>
      <!-- svelte-ignore a11y_autofocus -->
      <input
        class="input mono"
        name="threshold"
        aria-label={words.trims[by]}
        bind:value={threshold}
        pattern={by === 'MINID' ? ID : String.raw`\d{1,18}`}
        required
        autofocus
        {@attach selectText}
        autocomplete="off"
      />
    </div>
    <p class="value-faint" role="status" data-testid="trim-note">{trimNote ?? '\u00a0'}</p>
  {/if}
  {#if counted?.failure}<Failure failure={counted.failure} />{/if}
  {#if isGrave && connection !== undefined}
    <TypedName {connection} testId="stream-typed-name" onjudged={(isRight) => (isNamed = isRight)} />
  {/if}
</EditDialog>
