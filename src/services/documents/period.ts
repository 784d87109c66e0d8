// The period that a recurring report covers, with its label and its query parameters for the report's forms.
import {notFound, Refusal} from '#lib'
import {type Day, formatDay} from '#thai'
import {type Ctx, field, parseFields, parseQueryParams} from '#web'

export type DocumentPeriod = {from: Day; to: Day}

export const periodLabel = ({from, to}: DocumentPeriod): string =>
  [from, to].map((day) => formatDay(day, 'th', 'short')).join(' – ')

export const periodQuery = (period: DocumentPeriod | undefined) => ({periodFrom: period?.from, periodTo: period?.to})

const periodFields = {from: field.date(), to: field.date()}

/** Reads the period that a report's print page passes to a form. @throws Refusal not-found if the days are invalid */
export function readRequestedPeriod(ctx: Ctx): DocumentPeriod | undefined {
  const {periodFrom: from, periodTo: to} = parseQueryParams(ctx)
  if (!from && !to) return undefined
  try {
    const period = parseFields(periodFields, {from, to})
    if (period.from <= period.to) return period
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
  }
  throw notFound()
}
