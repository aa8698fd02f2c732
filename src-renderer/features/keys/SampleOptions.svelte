<script lang="ts">
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const SAMPLES = [1, 10, 100, 1000]
  const i18n = getLanguage()
</script>

{#each SAMPLES as each (each)}<option value={each}>{i18n.messages.sizes.oneIn(formatCount(each))}</option>{/each}
