// Lets users view personnel pages as of a past date. It parses that date from the URL, and builds the form for choosing
// it and the banner above the page.

import type {Translate} from '#core'
import {invalid, type Problem} from '#lib'
import {type Day, isDay, readThaiDate} from '#thai'
import type {AsOfAndKnownDates} from '../../entry/entry.ts'

type Field = {typed: string; day: Day | null; problem: {key: string; values?: Record<string, string | number>} | null}

/** The parsed `asOf` and `knownOn` query parameters. `moment` is null if the page shows today's data. */
export type PointInTimeQueryParams = {asOf: Field; knownOn: Field; moment: AsOfAndKnownDates | null}

/**
 * Reads `asOf` and `knownOn` from an address, as Thai dates or ISO days. A day that cannot be read is reported and
 * ignored.
 */
export function parseAsOfDateParams(query: Record<string, string | undefined>, today: Day): PointInTimeQueryParams {
  const asOf = readField(query.asOf)
  const knownOn = readField(query.knownOn)
  const known = knownOn.day !== null && knownOn.day < today ? knownOn.day : null
  const isToday = (asOf.day ?? today) === today && known === null
  return {asOf, knownOn, moment: isToday ? null : {asOf: asOf.day ?? today, knownOn: known}}
}

export const listAsOfDateProblems = ({asOf, knownOn}: PointInTimeQueryParams): Problem[] =>
  Object.entries({asOf, knownOn}).flatMap(([field, {problem}]) => (problem ? {field, message: problem} : []))

/**
 * Reads the dates of a download or a printout, which has no form to show an error in.
 * @throws Refusal invalid
 */
export function requireAsOfDates(query: Record<string, string | undefined>, today: Day): AsOfAndKnownDates | null {
  const params = parseAsOfDateParams(query, today)
  const problems = listAsOfDateProblems(params)
  if (problems.length > 0) throw invalid(problems)
  return params.moment
}

function readField(text: string | undefined): Field {
  const typed = (text ?? '').trim().slice(0, 60)
  if (typed === '') return {typed, day: null, problem: null}
  if (isDay(typed)) return {typed, day: typed, problem: null}
  const read = readThaiDate(typed)
  return read.ok ? {typed, day: read.day, problem: null} : {typed, day: null, problem: read.problem}
}

export const asOfDatesToQueryParams = (moment: AsOfAndKnownDates | null): [string, string][] =>
  moment === null
    ? []
    : [['asOf', moment.asOf], ...(moment.knownOn === null ? [] : [['knownOn', moment.knownOn] as [string, string]])]

/** Builds the form and banner for viewing the page at `path` as of a past date. */
export function buildAsOfControls({asOf, knownOn, moment}: PointInTimeQueryParams, path: string, t: Translate) {
  const field = ({typed, problem}: Field) => ({
    value: typed,
    problem: problem === null ? null : t(problem.key, problem.values),
  })
  return {
    day: moment?.asOf ?? null,
    knownOn: moment?.knownOn ?? null,
    form: {
      action: path,
      asOf: field(asOf),
      knownOn: field(knownOn),
      open: asOf.problem !== null || knownOn.problem !== null,
    },
    banner: moment === null ? null : buildAsOfBanner(moment, path, t),
    // Repeat the errors for invalid dates outside the date form. That form is at the bottom of a long page, where they
    // would be missed.
    unread: [asOf, knownOn].filter(({problem}) => problem !== null).map(({typed}) => t('entry.moment.unread', {typed})),
  }
}

/** @param back the address of the same page for today */
export const buildAsOfBanner = ({asOf, knownOn}: AsOfAndKnownDates, back: string, t: Translate) => ({
  text: knownOn === null ? t('entry.moment.asOf', {day: asOf}) : t('entry.moment.knownOn', {day: asOf, known: knownOn}),
  back,
})
