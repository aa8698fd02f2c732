export const listeningEn = {
  listening: {},
}
