<script lang="ts">
  import { parseAddressList } from '../connect/address-input.ts'
  import type { SavedConnection } from '../../../src-main/contract/connections.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { WantedChange } from './changes.svelte.ts'
  import LoginFields from './LoginFields.svelte'
  import NumberField from './NumberField.svelte'
  import SourceConnection from './SourceConnection.svelte'
  import TextField from './TextField.svelte'

  interface Props {
    wanted: Extract<WantedChange, { kind: 'import' }>
    problem: string | undefined
    onchoose: (wanted: WantedChange) => void
  }
  const { wanted, problem, onchoose }: Props = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.jobs.import)
  const WAYS = ['live', 'copy', 'move'] as const
  let isUnconfirmed = $state(false)
  const isSentinel = $derived(wanted.isSentinel === true)

  /** A URI may ask for TLS, a user or a database, and none of that may be dropped silently. */
  function judge(typed: string): string | undefined {
    return typed.includes('://') || parseAddressList(typed)?.length !== 1 ? text.oneAddress : undefined
  }

  /** A saved connection fills in the fields. Until a production one is confirmed, there is no source. */
  function chooseConnection(choice: SavedConnection | 'unconfirmed' | undefined) {
    const saved = choice === 'unconfirmed' ? undefined : choice
    const primaryName = saved?.sentinelGroup
    // Pods come and go, so the services find the one that a deployment's name stands for.
    const seed = saved && { ...saved.seeds[0]!, ...(saved.kube && { host: saved.kube.name }) }
    isUnconfirmed = choice === 'unconfirmed'
    onchoose({
      ...wanted,
      source: seed ?? { host: '', port: 0 },
      db: saved?.db,
      isSentinel: primaryName !== undefined,
      primaryName,
      way: primaryName === undefined ? wanted.way : 'live',
      login: { ...wanted.login, profileId: saved?.profileId },
    })
  }
</script>

<SourceConnection onchoose={chooseConnection} />
{#if !isUnconfirmed}
  <TextField
    label={text.source}
    value={wanted.source.host === '' ? '' : displayAddress(wanted.source)}
    placeholder="host:port"
    {problem}
    {judge}
    testId="change-source"
    onchoose={(typed) => onchoose({ ...wanted, source: parseAddressList(typed)![0]! })}
  />
{/if}
<label class="check">
  <input
    type="checkbox"
    data-testid="change-is-sentinel"
    checked={isSentinel}
    onchange={(event) =>
      onchoose({ ...wanted, isSentinel: event.currentTarget.checked, way: 'live', primaryName: undefined })}
  /><span>{text.isSentinel}</span>
</label>
{#if isSentinel}
  <TextField
    label={text.primaryName}
    value={wanted.primaryName ?? ''}
    placeholder={text.onlyOne}
    testId="change-primary-name"
    onchoose={(name) => onchoose({ ...wanted, primaryName: name.trim() || undefined })}
  />
{/if}
<LoginFields
  hasSentinels={isSentinel}
  onchoose={(login) => onchoose({ ...wanted, login: { ...login, profileId: wanted.login?.profileId } })}
/>
{#if !isSentinel}
  <fieldset>
    <legend class="field-label">{i18n.messages.changes.fields.mode}</legend>
    {#each WAYS as way (way)}
      <label class="check">
        <input
          type="radio"
          name="way"
          data-testid="change-way-{way}"
          checked={wanted.way === way}
          onchange={() => onchoose({ ...wanted, way })}
        /><span>{text.ways[way]}</span>
      </label>
    {/each}
  </fieldset>
{/if}
<NumberField
  label={text.database}
  value={wanted.db}
  least={0}
  most={100_000}
  placeholder="0"
  testId="change-database"
  onchoose={(db) => onchoose({ ...wanted, db })}
/>
<TextField
  label={text.pattern}
  value={wanted.pattern ?? ''}
  placeholder="*"
  testId="change-pattern"
  onchoose={(typed) => onchoose({ ...wanted, pattern: typed === '' || typed === '*' ? undefined : typed })}
/>
