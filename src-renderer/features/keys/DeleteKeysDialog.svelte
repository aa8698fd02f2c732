<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import { mapConcurrently } from '../../../src-main/shared/concurrency.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import TypedName from '../../ui/TypedName.svelte'
  import type { KeyResults } from './key-results.svelte.ts'
  import EditDialog from './values/EditDialog.svelte'
  import type { EditResult } from './values/values.svelte.ts'

  const props: { connection: ConnectionInfo; results: KeyResults; names: readonly string[] } = $props()
  const app = getApp()
  const KEYS_AT_ONCE = 10
  /** Of a long name, so many at each end. */
  const SHOWN_CHARS = 100
  const MAX_PROBLEMS = 4
  /** After a failure, those that are still to be deleted. */
  let left = $state.raw(untrack(() => props.names))
  const total = untrack(() => props.names.length)
  const isOne = total === 1
  let isNamed = $state(isOne)
  let isClosed = false
  onDestroy(() => (isClosed = true))
  const { keys: text, values: words } = $derived(app.messages)

  async function deleteAll(): Promise<EditResult> {
    const [{ results }, { deletedAlready, notFound, notFoundHint, problemOfSome }] = [props, text]
    let goneCount = 0
    const outcomes = await mapConcurrently(left, KEYS_AT_ONCE, async (key) => {
      if (isClosed) return { key, result: undefined }
      const address = { ...results.address, key }
      const result = await app.values.edit(address, { kind: 'delete' })
      if (result.outcome !== 'done' && result.outcome !== 'gone') return { key, result }
      // It stays in the list, since it may be at a node that does not own its slot.
      if (result.outcome === 'gone') return void (goneCount++, results.selected.delete(key))
      if (!isClosed) app.values.dropDrafts(address)
      if (app.values.hasDraft(address)) app.keys.reopenCount++
      else if (results === app.keys.results && app.keys.opened === key) app.keys.opened = undefined
      await results.note({ removed: key })
      return undefined
    })
    const failed = outcomes.filter((each) => each !== undefined)
    left = failed.map(({ key }) => key)
    if (isClosed && !isOne) app.notices.tell(deletedAlready(total - failed.length - goneCount), '', 'warn')
    if (goneCount > 0) app.notices.tell(notFound(goneCount), notFoundHint, 'warn')
    const problems = failed.flatMap(({ result }) => result ?? [])
    if (isOne || problems.length === 0) return problems[0] ?? { outcome: 'done' }
    const kinds = [...Map.groupBy(problems, (result) => app.values.problemOf(result)!)]
    // That a key may be gone matters more than that another one was refused.
    kinds.sort(([, [one]], [, [other]]) => Number(one!.outcome === 'refused') - Number(other!.outcome === 'refused'))
    const told = kinds.slice(0, MAX_PROBLEMS).map(([problem, { length }]) => problemOfSome(length, problem))
    return { outcome: 'refused', message: told.join(' ') }
  }
</script>

<EditDialog
  {...isOne && { key: props.names[0] }}
  title={isOne ? words.deleteTitle : text.deleteTitle(left.length)}
  lead={isOne ? words.deleteLead : text.deleteLead}
  action={words.delete}
  isGrave
  isStoppable={!isOne}
  isReady={isNamed}
  run={deleteAll}
  onclose={() => (props.results.toDelete = undefined)}
>
  <!-- The keyboard can scroll only what takes the focus. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ul class="mono wrap-anywhere" tabindex="0" aria-label={text.list} data-testid="keys-to-delete">
    {#each left as name (name)}<li>
        <bdi>{name.length > 2 * SHOWN_CHARS ? `${name.slice(0, SHOWN_CHARS)}…${name.slice(-SHOWN_CHARS)}` : name}</bdi>
      </li>{/each}
  </ul>
  {#if left.length < total}<p role="status">{text.deletedAlready(total - left.length)}</p>{/if}
  {#if !isOne}<TypedName
      connection={props.connection}
      testId="keys-delete-name"
      autofocus
      onjudged={(isRight) => (isNamed = isRight)}
    />{/if}
</EditDialog>

<style>
  bdi {
    white-space-collapse: preserve;
  }

  ul {
    max-height: 200px;
    overflow-y: auto;
  }
</style>
