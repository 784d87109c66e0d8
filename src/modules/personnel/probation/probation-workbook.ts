// The probation calendar as a workbook, limited to what the reader may export.

import type {Caller} from '#core'
import type {Sheet} from '#services/lists'
import {exportedBy} from '../official/list/list.export.ts'
import {itemOf, type Probation, type Reading, standingText} from './probation.page.ts'

export function probationSheet(rows: readonly Probation[], {ability}: Caller, reading: Reading): Sheet {
  const {filter, directory, today, t} = reading
  const of = (name: string) => t(`personnel.official.${name}`)
  const head = (name: string) => t(`personnel.probation.head.${name}`)
  return {
    name: t('personnel.probation.many'),
    sheet: t('personnel.probation.many'),
    headings: [
      of('name'),
      of('position'),
      of('unit'),
      head('since'),
      head('made'),
      head('extended'),
      head('first'),
      head('last'),
      head('standing'),
      head('order'),
    ],
    rows: (async function* () {
      for (const row of rows) {
        const {name, position, unit, since, extended, first, last, order} = itemOf(row, reading)
        yield [
          name,
          position,
          unit,
          since && {date: since},
          row.probationEvaluations,
          t(extended ? 'layout.yes' : 'layout.no'),
          {date: first.dueOn},
          {date: last.dueOn},
          standingText(row, today, t),
          order?.label ?? null,
        ]
      }
    })(),
    count: rows.length,
    eventOf: exportedBy(ability, filter.unit, directory),
  }
}
