import {field, type Input} from '#web'
import {optionalWholeNumber, wholeNumber} from '#web/fields'

const greatest = 100_000
const texts = (name: string) => ({
  label: `compliance.parameterPage.${name}`,
  help: `compliance.parameterPage.${name}Help`,
})

/** A number, or (`shipped`) the law's default again. `version` is that of the latest row the person saw. */
export const parameterFields = {
  value: field.custom({kind: 'number', help: 'compliance.parameterPage.valueHelp'}, optionalWholeNumber(1, greatest)),
  shipped: field.checkbox({label: 'compliance.parameterPage.useShipped', optional: true}),
  from: field.date({...texts('from'), optional: true}),
  to: field.date({...texts('to'), optional: true}),
  reason: field.textarea(1000, {...texts('reason'), rows: 3}),
  version: field.hidden(wholeNumber(0, Number.MAX_SAFE_INTEGER)),
}

export type ParameterChange = Input<typeof parameterFields>

/** Such a number says whether something counts: 1 or 0. */
export const isSwitch = (name: string): boolean => name.endsWith('Counts')

export const switchValue = field.custom({kind: 'number'}, optionalWholeNumber(0, 1))

/** A mistyped number cannot be taken back for the days on which it counted. */
export function farQuestions(name: string, value: number, shipped: number) {
  const isFar = shipped !== 0 && !isSwitch(name) && (value > shipped * 2 || value < shipped / 2)
  return isFar ? [{key: 'compliance.parameterPage.far', values: {value, shipped}}] : []
}
