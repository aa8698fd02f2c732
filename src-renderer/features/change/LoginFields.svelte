<script lang="ts">
  import type { SourceLogin } from '../../../src-main/contract/trib.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import TextField from './TextField.svelte'

  /** How to log in at the servers that keys are imported from. */
  const { hasSentinels, onchoose }: { hasSentinels: boolean; onchoose: (login: SourceLogin | undefined) => void } =
    $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.jobs.import)
  const typed = $state({ username: '', password: '', sentinelPassword: '' })

  function take(change: Partial<typeof typed>) {
    const { username, password, sentinelPassword } = Object.assign(typed, change)
    const servers = password === '' ? undefined : { username: username.trim() || undefined, password }
    const sentinels = sentinelPassword === '' ? undefined : { password: sentinelPassword }
    onchoose(servers === undefined && sentinels === undefined ? undefined : { servers, sentinels })
  }
</script>

<div class="form-row">
  <TextField
    label={text.user}
    value={typed.username}
    placeholder="default"
    testId="source-user"
    onchoose={(username) => take({ username })}
  />
  <TextField
    kind="password"
    label={text.password}
    value={typed.password}
    testId="source-password"
    onchoose={(password) => take({ password })}
  />
</div>
{#if hasSentinels}
  <TextField
    kind="password"
    label={text.sentinelPassword}
    value={typed.sentinelPassword}
    placeholder={text.same}
    testId="source-sentinel-password"
    onchoose={(sentinelPassword) => take({ sentinelPassword })}
  />
{/if}
