<script lang="ts">
  import { untrack } from 'svelte'
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import { opensMenu } from '../../ui/opens-menu.ts'
  import type { Point } from '../../ui/geometry.ts'
  import { hiddenAbovePx, scrollHeightPx, scrollTopShowing } from '../../ui/long-scroll.ts'
  import { visibleRows } from '../../ui/row-window.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import type { KeyResults, RowName } from './key-results.svelte.ts'
  import { rowEntries } from './key-menu.ts'
  import KeyLine from './KeyLine.svelte'

  const { connection, results }: { connection: ConnectionInfo; results: KeyResults } = $props()
  const ROW_HEIGHT_PX = 28
  const app = getApp()
  const id = $props.id()

  let scroller = $state<HTMLElement>()
  let scrollTopPx = $state(untrack(() => results.scrollTopPx))
  let viewHeightPx = $state(0)
  /** A scan moves rows, so the keyboard is at a name. A row is known by its number only until it is loaded, or if its name is too long. */
  let cursor = $state.raw<{ readonly index: number; readonly row: RowName | undefined }>({ index: 0, row: undefined })
  /** The row from which Shift selects. */
  let anchor: RowName | undefined
  const cursorIndex = $derived(cursor.row?.name === undefined ? cursor.index : results.indexOf(cursor.row))
  const active = $derived(cursorIndex ?? cursor.index)
  const list = $derived({ rowCount: results.view?.rowCount ?? 0, rowHeightPx: ROW_HEIGHT_PX, viewHeightPx })
  const abovePx = $derived(hiddenAbovePx(list, scrollTopPx))
  const inSight = $derived(visibleRows(list.rowCount, ROW_HEIGHT_PX, abovePx, viewHeightPx, 0))
  /** A row that scrolls out is used for the one that scrolls in. New elements would keep the garbage collector busy. */
  const mostInSight = $derived(Math.ceil(viewHeightPx / ROW_HEIGHT_PX) + 2)

  $effect(() => {
    const { first, end } = inSight
    untrack(() => results.lookAt({ first, end }))
  })
  $effect(() => {
    scroller?.scrollTo({ top: untrack(() => scrollTopPx) })
  })

  let shownOrder = untrack(() => app.keys.sortedBy)
  $effect(() => {
    if (shownOrder !== app.keys.sortedBy) scroller?.scrollTo({ top: 0 })
    shownOrder = app.keys.sortedBy
  })

  $effect(() => {
    const name = app.keys.opened
    if (name !== undefined) cursor = { index: untrack(() => active), row: (anchor = { kind: 'key', name }) }
  })

  let hasPointed = false
  $effect(() => {
    const row = cursor.row === undefined ? results.rowAt(cursor.index) : undefined
    if (row !== undefined && hasPointed) cursor = { index: cursor.index, row }
  })

  function pointAt(index: number): RowName | undefined {
    hasPointed = true
    cursor = { index, row: results.rowAt(index) }
    return cursor.row
  }

  /** The key that the user has opened here, until a selection begins. Slotscope opens others itself, such as a copy. */
  let chosenName: string | undefined

  function choose(index: number) {
    const row = results.rowAt(index)
    anchor = pointAt(index)
    if (row === undefined) return
    if (row.kind === 'key') results.selected.clear()
    if (row.name === undefined) app.notices.fail({ code: 'REFUSED', message: app.messages.keys.tooLong })
    else if (row.kind === 'folder') void results.fold(row.name, !row.isOpen)
    else app.keys.opened = chosenName = row.name
  }

  function keyOf(row: RowName | undefined): string | undefined {
    return row?.kind === 'key' ? row.name : undefined
  }

  /** As in a file manager, the key that was clicked is the first of the selection, but only while it is in sight. */
  function toggle(index: number) {
    const [name, first] = [keyOf(results.rowAt(index)), chosenName === app.keys.opened ? chosenName : undefined]
    chosenName = undefined
    const { selected } = results
    if (selected.size === 0 && first !== undefined && first !== name && isInSight(first)) selected.add(first)
    anchor = pointAt(index)
    if (name !== undefined && !selected.delete(name)) selected.add(name)
  }

  function isInSight(name: string): boolean {
    const index = results.indexOf({ kind: 'key', name })
    return index !== undefined && index >= inSight.first && index < inSight.end
  }

  function selectUpTo(index: number) {
    // With all rows loaded, an anchor that is not among them has left the list.
    const hasAllRows = results.view?.rows.length === list.rowCount
    if (anchor !== undefined && hasAllRows && results.indexOf(anchor) === undefined) anchor = results.rowAt(index)
    const from = anchor === undefined ? active : results.indexOf(anchor)
    const names = from === undefined ? undefined : results.namesBetween(from, index)
    pointAt(index)
    if (names === undefined) return app.notices.fail({ code: 'REFUSED', message: app.messages.keys.tooFarApart })
    results.selected.clear()
    for (const name of names) results.selected.add(name)
  }

  /** @returns false for a key that means nothing here */
  function actOn({ key, ctrlKey, metaKey }: KeyboardEvent): boolean {
    // The key that is open may not be in this list.
    const name = cursorIndex === undefined ? undefined : keyOf(results.rowAt(cursorIndex))
    const names = results.selected.size > 0 ? [...results.selected] : name === undefined ? [] : [name]
    if (key === ' ' && (ctrlKey || metaKey)) toggle(active)
    else if (key === 'a' && (ctrlKey || metaKey)) void results.selectAll()
    else if (key === 'Escape' && results.selected.size > 0) results.selected.clear()
    else if (connection.readOnly) return false
    else if ((key === 'Delete' || (key === 'Backspace' && metaKey)) && names.length > 0) results.toDelete = names
    else if (key === 'F2' && names.length === 1) app.keys.ask(names[0]!, 'rename')
    else return false
    return true
  }

  function moveTo(index: number) {
    pointAt(Math.max(0, Math.min(index, list.rowCount - 1)))
    scroller?.scrollTo({ top: scrollTopShowing(list, scrollTopPx, active) })
  }

  function moveToParent(depth: number) {
    let index = active
    while ((results.rowAt(index)?.depth ?? -1) >= depth) index--
    if (results.rowAt(index) !== undefined) moveTo(index)
  }

  function onkeydown(event: KeyboardEvent) {
    const row = results.rowAt(active)
    const pageRows = Math.max(1, Math.floor(viewHeightPx / ROW_HEIGHT_PX) - 1)
    const steps: Record<string, number> = {
      ArrowDown: 1,
      ArrowUp: -1,
      PageDown: pageRows,
      PageUp: -pageRows,
      Home: -Infinity,
      End: Infinity,
    }
    const isOpen = row?.kind === 'folder' ? row.isOpen : undefined
    if (actOn(event)) return event.preventDefault()
    if (event.key in steps) {
      anchor ??= results.rowAt(active)
      // The row after a deleted one has taken its place.
      moveTo(cursorIndex === undefined && event.key === 'ArrowDown' ? active : active + steps[event.key]!)
      if (event.shiftKey) selectUpTo(active)
      else anchor = cursor.row
    } else if (
      event.key === 'Enter' ||
      event.key === ' ' ||
      (event.key === 'ArrowRight' && isOpen === false) ||
      (event.key === 'ArrowLeft' && isOpen === true)
    )
      choose(active)
    else if (event.key === 'ArrowRight' && isOpen === true) moveTo(active + 1)
    else if (event.key === 'ArrowLeft' && row !== undefined) moveToParent(row.depth)
    else return
    event.preventDefault()
  }

  function indexAt({ target }: Event): number | undefined {
    const index = target instanceof Element ? target.closest<HTMLElement>('[data-index]')?.dataset['index'] : undefined
    return index === undefined ? undefined : Number(index)
  }

  function onclick(event: MouseEvent) {
    const index = indexAt(event)
    if (index === undefined) return
    if (event.shiftKey) selectUpTo(index)
    else if (event.ctrlKey || event.metaKey) toggle(index)
    else choose(index)
  }

  function openMenu(at: Point, opener: Element, event: Event) {
    // The keyboard stays where it is. Otherwise Delete would act on a row that nothing marks.
    const row = results.rowAt(indexAt(event) ?? active)
    const { left, bottom } = document.getElementById(`${id}-${active}`)?.getBoundingClientRect() ?? {
      left: at.x,
      bottom: at.y,
    }
    if (row !== undefined)
      app.menu.open({
        label: row.label,
        entries: rowEntries(app, connection, results, row),
        at: event instanceof KeyboardEvent ? { x: left, y: bottom } : at,
        opener,
      })
  }
</script>

<div
  class="scroller"
  role="tree"
  aria-multiselectable="true"
  tabindex="0"
  data-testid="key-rows"
  aria-label={app.messages.keys.list}
  aria-busy={results.busyCount > 0}
  aria-activedescendant={active >= inSight.first && active < inSight.end ? `${id}-${active}` : undefined}
  bind:this={scroller}
  bind:clientHeight={viewHeightPx}
  onscroll={({ currentTarget }) => (results.scrollTopPx = scrollTopPx = currentTarget.scrollTop)}
  {onkeydown}
  {onclick}
  {@attach opensMenu(openMenu)}
>
  <div class="content" style:height="{scrollHeightPx(list)}px">
    <div class="rows" style:translate="0 {scrollTopPx - abovePx + inSight.first * ROW_HEIGHT_PX}px">
      {#each Array.from({ length: inSight.end - inSight.first }, (_, at) => inSight.first + at) as index (index % mostInSight)}
        {const row = $derived(results.rowAt(index))}
        <div
          class={['row', { active: index === cursorIndex }]}
          id="{id}-{index}"
          role="treeitem"
          data-index={index}
          data-testid={row && `${row.kind}-row`}
          aria-level={(row?.depth ?? 0) + 1}
          aria-expanded={row?.kind === 'folder' ? row.isOpen : undefined}
          aria-selected={row?.kind === 'key' &&
            row.name !== undefined &&
            (results.selected.size > 0 ? results.selected.has(row.name) : row.name === app.keys.opened)}
          style:height="{ROW_HEIGHT_PX}px"
        >
          {#if row === undefined}…{:else}<KeyLine
              {row}
              facts={row.kind === 'key' && row.name !== undefined ? results.facts[row.name] : undefined}
            />{/if}
        </div>
      {/each}
    </div>
  </div>
</div>

<style>
  .scroller {
    height: 100%;
    overflow: hidden auto;
    outline: 0;
    overflow-anchor: none;
    contain: strict;
  }

  .scroller[aria-busy='true'],
  .scroller[aria-busy='true'] .row {
    cursor: progress;
  }

  .content {
    overflow: clip;
  }

  .row {
    display: flex;
    align-items: center;
    gap: 6px;
    padding: 0 var(--space-3) 0 var(--space-2);
    cursor: pointer;
    contain: strict;
  }

  .row:hover {
    background: var(--surface-hover);
  }

  .rows {
    user-select: none;
  }

  .row[aria-selected='true'] {
    background: var(--accent-soft);
  }

  /* Also after a click: Delete and F2 act on this row. */
  .scroller:focus .active {
    outline: 2px solid var(--focus);
    outline-offset: -2px;
  }
</style>
