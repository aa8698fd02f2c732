export const homeEn = {
  home: {},
}
