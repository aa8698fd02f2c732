export const valuesEn = {
  values: {},
}
