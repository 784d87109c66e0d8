// The list of results as a file. Exporting it is recorded in the trail.

import type {SheetOf} from '#services/lists'
import {catalogueOf} from './catalogue.ts'
import {exceptedAmong, marksOf} from './follow-up/follow-up.store.ts'
import {readingOf} from './reading.ts'
import {countResults, listResults} from './result-list.store.ts'
import {fieldsOf, readFilter, resultQueryOf} from './result-list.ts'
import {workbookForm, workbookRows} from './result-workbook.ts'
import {visibleResults} from './visible-results.store.ts'

export const resultsSheet: SheetOf = async (deps, {ability}, {query, lang}) => {
  const filter = readFilter(query, catalogueOf(deps))
  const params = resultQueryOf(filter, catalogueOf(deps))
  const today = deps.clock.today()
  const known = visibleResults(deps.db, deps, ability)
  const visible = filter.excepted ? exceptedAmong(known, today) : known
  const reading = readingOf(deps, ability, lang)
  return {
    ...workbookForm(reading),
    name: reading.t('compliance.result.list.file', {day: today}),
    rows: workbookRows(
      reading,
      (from, limit) => listResults(deps.db, visible, params, {from, limit}),
      (rows) => marksOf(deps.db, rows, today),
    ),
    count: await countResults(deps.db, visible, params, Number.MAX_SAFE_INTEGER),
    eventOf: (count) => ({
      type: 'compliance.results.exported',
      subject: 'Check',
      subjectId: 'all',
      after: {count, filter: Object.fromEntries(fieldsOf(filter))},
    }),
  }
}
