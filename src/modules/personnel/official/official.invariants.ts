import {defineInvariant, type Violation} from '#core'
import {addYears, type Day, yearOf} from '#thai'
import {loadOfficialDates} from './official-dates.store.ts'

export const minEntryAgeYears = 15

export const isTooYoungToEnter = (birthDate: Day, enteredOn: Day): boolean =>
  yearOf(enteredOn) - yearOf(birthDate) <= minEntryAgeYears && enteredOn < addYears(birthDate, minEntryAgeYears)

const datesInService = ['onProbationSince', 'absentSince', 'disciplinaryCaseOpenedOn', 'leftOn'] as const

const beforeEntryMessages = {
  onProbationSince: 'official.beforeEntry.onProbationSince',
  absentSince: 'official.beforeEntry.absentSince',
  disciplinaryCaseOpenedOn: 'official.beforeEntry.disciplinaryCaseOpenedOn',
  leftOn: 'official.beforeEntry.leftOn',
}

/** A date is undefined if a form could not read it. */
export type OfficialDates = {
  [Field in 'birthDate' | 'enteredOn' | 'retiresOn' | (typeof datesInService)[number]]?: Day | null | undefined
}

/** An official is born, then appointed, and only then on probation, absent or gone. */
export const officialDateOrder = defineInvariant({
  name: 'personnel.official',
  record: 'Official',
  table: 'official',
  correctedBy: 'correct',
  load: loadOfficialDates,
  check(dates: OfficialDates) {
    const {birthDate, enteredOn, retiresOn} = dates
    const violations: Violation[] = []
    if (birthDate && enteredOn && isTooYoungToEnter(birthDate, enteredOn)) {
      const values = {day: enteredOn, birth: birthDate, years: minEntryAgeYears}
      violations.push({field: ['enteredOn', 'birthDate'], message: {key: 'workbook.day.entryTooYoung', values}})
    }
    if (birthDate && retiresOn && retiresOn < birthDate)
      violations.push({field: 'retiresOn', message: {key: 'official.form.beforeBirth', values: {day: birthDate}}})
    for (const field of datesInService) {
      const day = dates[field]
      if (!day || !enteredOn || day >= enteredOn) continue
      violations.push({
        field: field === 'leftOn' ? 'enteredOn' : field,
        message: {key: beforeEntryMessages[field], values: {day: enteredOn}},
      })
    }
    return violations
  },
})
