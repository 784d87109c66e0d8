import {Refusal} from '#lib'
import {type Day, formatDay} from '#thai'
import {type Ctx, field, formModel, parseFields, parseQueryParams, translatorFor} from '#web'
import {buildFieldError} from '#web/fields'

export type DayRange = {name: string; label: string; usual: Day; first: Day; last: Day}

export const validateDateInRange = (day: Day | null | undefined, {name, first, last}: DayRange) =>
  day && (day < first || day > last) ? [buildFieldError(name, 'compliance.dayOutside', {first, last})] : []

/** Reads a typed date. Without one, or if it cannot be read, the day is the usual one. */
export function readDay(typed: string, range: DayRange) {
  try {
    const day = parseFields({[range.name]: field.date({optional: true})}, {[range.name]: typed})[range.name]
    return {day: day ?? range.usual, problems: validateDateInRange(day, range)}
  } catch (error) {
    if (error instanceof Refusal) return {day: range.usual, problems: error.problems}
    throw error
  }
}

/**
 * Reads a date from the query string, and builds the form for choosing another. An invalid date is returned as null,
 * and the form shows the error.
 */
export function readDateQueryAndBuildForm(ctx: Ctx, range: DayRange) {
  const {name, label} = range
  const typed = parseQueryParams(ctx)[name] ?? ''
  const {day, problems} = readDay(typed, range)
  const isWrong = problems.length > 0
  const values = {[name]: isWrong ? typed : formatDay(day, ctx.state.lang, 'numeric')}
  const form = formModel(
    {fields: [{name, kind: 'date', label}], submission: null},
    values,
    problems,
    translatorFor(ctx),
  )
  return {day: isWrong ? null : day, form}
}
