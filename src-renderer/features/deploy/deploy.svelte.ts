import { createContext } from 'svelte'
import type { CallArgument } from '../../../src-main/contract/contract.ts'
import type { DeployAnswers } from '../../../src-main/contract/deploy.ts'
import type { Result } from '../../../src-main/contract/errors.ts'
import type { DeployFormat } from '../../../src-main/contract/model.ts'
import type { Bridge } from '../../bridge.ts'
import { FileReview } from './file-review.svelte.ts'

type Choices = CallArgument<'deploy.preview'>

/** The state of the export, and of the review of files. */
export class Deploy {
  page = $state<'export' | 'review'>('export')
  form = $state({
    format: 'compose' as DeployFormat,
    isPlanned: false,
    primaries: 3,
    replicas: 1,
    name: 'redis-cluster',
    firstPort: 7000,
    host: '',
    folder: '',
    withoutPersistence: false,
    withoutPassword: false,
    withTls: false,
    image: '',
    memory: '',
    storage: '',
    withMetrics: false,
    mayShareHosts: false,
  })
  preview = $state.raw<Result<DeployAnswers['deploy.preview']> | undefined>(undefined)
  shownPath = $state('')
  saved = $state.raw<Result<DeployAnswers['deploy.save']> | undefined>(undefined)
  readonly review: FileReview
  readonly #bridge: Bridge
  #previewed: Choices | undefined

  constructor(bridge: Bridge) {
    this.#bridge = bridge
    this.review = new FileReview(bridge)
  }

  /** @param connectionId of the cluster that is shown, if one is */
  choices(connectionId: string | undefined): Choices {
    const {
      format,
      isPlanned,
      primaries,
      replicas,
      name,
      firstPort,
      host,
      image,
      memory,
      storage,
      withoutPersistence,
      withoutPassword,
      withTls,
      withMetrics,
      mayShareHosts,
    } = this.form
    const source = connectionId === undefined || isPlanned ? { primaries, replicas } : { connectionId }
    const typed = Object.entries({ host, image, memory, storage }).flatMap(([field, text]) =>
      text.trim() === '' ? [] : [[field, text.trim()] as const],
    )
    return {
      format,
      source,
      name: name.trim(),
      firstPort,
      withoutPersistence,
      withoutPassword,
      withTls,
      withMetrics,
      mayShareHosts,
      ...Object.fromEntries(typed),
    }
  }

  async showPreview(choices: Choices): Promise<void> {
    this.#previewed = choices
    const preview = await this.#bridge.call('deploy.preview', choices)
    if (this.#previewed !== choices) return
    this.preview = preview
    this.saved = undefined
  }

  async save(choices: Choices, folder: string): Promise<void> {
    this.saved = await this.#bridge.call('deploy.save', { ...choices, folder })
  }
}

export const [getDeploy, setDeploy] = createContext<Deploy>()
