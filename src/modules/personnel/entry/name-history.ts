// Derives an official's name on a given date from the name changes in their personnel file.
import type {Day} from '#thai'
import {type AsOfAndKnownDates, listEntriesAsOf, type PersonnelEntry} from './entry.ts'

export const officialNameParts = ['title', 'firstName', 'surname'] as const

export type OfficialNameParts = Record<(typeof officialNameParts)[number], string>

export const getNameAfterChange = ({details}: PersonnelEntry): OfficialNameParts => ({
  title: String(details.newTitle),
  firstName: String(details.newFirstName),
  surname: String(details.newSurname),
})

export const getNameBeforeChange = ({details}: PersonnelEntry): OfficialNameParts => ({
  title: String(details.formerTitle),
  firstName: String(details.formerFirstName),
  surname: String(details.formerSurname),
})

export const toNameChangeDetails = (former: OfficialNameParts, next: OfficialNameParts) => ({
  formerTitle: former.title,
  formerFirstName: former.firstName,
  formerSurname: former.surname,
  newTitle: next.title,
  newFirstName: next.firstName,
  newSurname: next.surname,
})

/**
 * Returns the name that an official had at `moment`. If they have not changed their name since, this is the current
 * name (`now`), including any corrections made to it. Otherwise the name comes from their recorded name changes.
 */
export function getDisplayNameAsOf(
  entries: readonly PersonnelEntry[],
  moment: AsOfAndKnownDates,
  today: Day,
  now: OfficialNameParts,
): OfficialNameParts {
  const holding = (at: AsOfAndKnownDates) =>
    listEntriesAsOf(entries, {shape: 'succession'}, at).find(({state}) => state === 'holds')?.entry.id
  const borne = holding(moment)
  return borne !== undefined && borne === holding({asOf: today, knownOn: null})
    ? now
    : deriveNameAsOf(entries, moment, now)
}

/**
 * Works out an official's name on a date from their recorded name changes. It is the name that the last change before
 * that date gave them. If all changes are later, it is the name that they had before the first one. If there are no
 * changes, returns `otherwise`.
 */
export function deriveNameAsOf(
  entries: readonly PersonnelEntry[],
  moment: AsOfAndKnownDates,
  otherwise: OfficialNameParts,
): OfficialNameParts {
  const shown = listEntriesAsOf(entries, {shape: 'succession'}, moment, true)
  const borne = shown.find(({state}) => state === 'holds')
  if (borne) return getNameAfterChange(borne.entry)
  const next = shown.findLast(({state}) => state === 'coming')
  return next ? getNameBeforeChange(next.entry) : otherwise
}

/** Joins an official's distinct former names into one text for searching, or returns null if there are none. */
export function buildFormerNamesSearchText(
  entries: readonly PersonnelEntry[],
  today: Day,
  now: OfficialNameParts,
): string | null {
  const shown = listEntriesAsOf(entries, {shape: 'succession'}, {asOf: today, knownOn: null})
  const all = shown.flatMap(({entry}) => [getNameBeforeChange(entry), getNameAfterChange(entry)])
  const others = all.map(({firstName, surname}) => `${firstName} ${surname}`)
  return (
    [...new Set(others)]
      .filter((name) => name !== `${now.firstName} ${now.surname}`)
      .join(' · ')
      .slice(0, 200)
      .trim() || null
  )
}
