import type {Ability, Deps} from '#core'
import {applyDisclosureRules} from '#services/history'
import {selectPaperSignatures} from '#services/signatures'
import {addMonths, type Day} from '#thai'
import {band, dayCount, type ExpectedReports, tally} from './expected.ts'

const account = 'chief-auditor'

/** Counts the entries of the last twelve months. A secret record hides its value, and some are hidden altogether. */
async function countLateEntries(deps: Deps, ability: Ability, today: Day, by: 'recordedByName' | 'subject') {
  const {db} = deps
  const firstDay = addMonths(`${today.slice(0, 7)}-01`, -11)
  const entries = [
    ...(await selectPaperSignatures(db).execute()),
    ...(await db.selectFrom('lateEntry').selectAll().execute()),
  ]
  const late = entries.filter(({doneOn, recordedOn}) => doneOn < recordedOn && recordedOn >= firstDay)
  return tally(await applyDisclosureRules(deps, ability, late), (entry) => [
    entry.access === 'secret' ? '(hidden)' : entry[by],
    band(dayCount(entry.doneOn, entry.recordedOn), [1, 8, 31, 91]),
  ])
}

export const expectedReports: ExpectedReports = {
  'paperRecord.reports.byPerson': {
    account,
    calculate: (_, today, deps, {ability}) => countLateEntries(deps, ability, today, 'recordedByName'),
  },
  'paperRecord.reports.byKind': {
    account,
    calculate: (_, today, deps, {ability}) => countLateEntries(deps, ability, today, 'subject'),
  },
}
