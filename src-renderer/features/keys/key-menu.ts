import type { FolderRow, KeyRow } from '../../../src-main/contract/keys.ts'
import type { ConnectionInfo, KeyFilter } from '../../../src-main/contract/model.ts'
import type { App } from '../../app/app-state.svelte.ts'
import type { MenuEntry } from '../../ui/menu-state.svelte.ts'
import type { KeyResults } from './key-results.svelte.ts'

const JOBS = [
  { kind: 'export', icon: 'disk', writes: false },
  { kind: 'copy', icon: 'copy', writes: false },
  { kind: 'expire', icon: 'hourglass', writes: true },
  { kind: 'delete', icon: 'trash', writes: true },
] as const

/** Bulk work on the keys of a filter. */
export function jobEntries(
  app: App,
  { connectionId, readOnly }: ConnectionInfo,
  filter: KeyFilter,
  whyNot?: string,
): MenuEntry[] {
  const text = app.messages.keys
  return JOBS.map(({ kind, icon, writes }) => ({
    id: `keys-${kind}`,
    label: text.jobs[kind],
    icon,
    isApart: kind === 'delete',
    whyNot: whyNot ?? (writes && readOnly ? text.readOnly : undefined),
    run: () => app.bulk.propose(kind, connectionId, filter),
  }))
}

export function sortEntries({ keys, messages }: App): MenuEntry[] {
  const sorts = [
    [undefined, 'list'],
    ['size', 'chart'],
    ['expiry', 'hourglass'],
  ] as const
  return sorts.map(([by, icon]) => ({
    id: `keys-sort-${by ?? 'name'}`,
    label: messages.keys.sorts[by ?? 'name'],
    icon: by === keys.sortedBy ? 'check' : icon,
    run: () => (keys.sortedBy = by),
  }))
}

export function rowEntries(
  app: App,
  connection: ConnectionInfo,
  results: KeyResults,
  row: KeyRow | FolderRow,
): MenuEntry[] {
  const text = app.messages.keys
  const [{ name }, searched] = [row, results.filter]
  if (name === undefined) return []
  const copy: MenuEntry = {
    id: 'keys-copy-name',
    label: text.copyName,
    icon: 'copy',
    run: () => void navigator.clipboard.writeText(name),
  }
  if (row.kind === 'key') return [copy, ...editEntries(app, connection, results, name)]
  if (row.pattern === undefined) return [copy]
  const filter = { ...searched, pattern: row.pattern }
  // A filter has one pattern, so the folder's would replace the search's and might match more than the list shows.
  const whyNot = ['', '*', row.pattern].includes(searched.pattern) ? undefined : text.notWithPattern
  return [
    copy,
    { id: 'keys-only-folder', label: text.onlyFolder, icon: 'search', run: () => app.keys.search(filter) },
    ...jobEntries(app, connection, filter, whyNot),
  ]
}

/** A selection of several keys can only be deleted. */
function editEntries(
  { keys, messages, values }: App,
  { readOnly }: ConnectionInfo,
  results: KeyResults,
  name: string,
): MenuEntry[] {
  const text = messages.keys
  const whyNot = readOnly ? text.readOnly : undefined
  const names = results.selected.has(name) ? [...results.selected] : [name]
  const entries: MenuEntry[] = [
    {
      id: 'keys-copy-commands',
      label: text.row.asCommands,
      icon: 'terminal',
      run: () => void values.copyAsCommands({ ...results.address, key: name }),
    },
    {
      id: 'keys-duplicate',
      label: text.row.duplicate,
      icon: 'duplicate',
      whyNot,
      run: () => keys.ask(name, 'duplicate'),
    },
    { id: 'keys-rename', label: text.row.rename, icon: 'edit', whyNot, run: () => keys.ask(name, 'rename') },
    { id: 'keys-set-expiry', label: text.row.expiry, icon: 'clock', whyNot, run: () => keys.ask(name, 'expiry') },
    {
      id: 'keys-delete-row',
      label: names.length === 1 ? text.row.delete : text.row.deleteMany(names.length),
      icon: 'trash',
      isApart: true,
      whyNot,
      run: () => (results.toDelete = names),
    },
  ]
  return names.length === 1 ? entries : entries.slice(-1)
}
