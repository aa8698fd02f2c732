import type { listeningEn } from './listening-en.ts'

export const listeningZh: typeof listeningEn = {
  listening: {},
}
