<script lang="ts">
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import GroupMenu from '../../keys/GroupMenu.svelte'
  import BesideLines from './BesideLines.svelte'
  import ChannelList from './ChannelList.svelte'
  import LineList from './LineList.svelte'
  import PublishForm from './PublishForm.svelte'
  import Subscriptions from './Subscriptions.svelte'
  import { getListening } from './listening.svelte.ts'

  const { connection }: { connection: ConnectionInfo } = $props()
  const listening = getListening()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.listening.pubsub)
  // svelte-ignore state_referenced_locally (each connection gets a page of its own)
  const { connectionId, messages: feed } = listening.feedsOf(connection.connectionId)
  const subscriptions = $derived(feed.news?.subscriptions ?? [])
</script>

<BesideLines>
  {#snippet side()}
    {#if connection.sentinel !== undefined}<GroupMenu {connection} />{/if}
    <Subscriptions {connection} {subscriptions} />
    <PublishForm {connection} />
    <ChannelList {connectionId} {subscriptions} />
  {/snippet}
  <LineList
    {feed}
    label={text.messages}
    emptyTitle={text.noMessages}
    emptyHint={text.noMessagesHint}
    onclear={() => listening.ask('pubsub.clear', { connectionId })}
    onsave={() => listening.save('messages', 'pubsub.export', { connectionId, filter: feed.filter })}
  />
</BesideLines>
