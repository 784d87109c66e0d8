// The audit part of the governor's Monday briefing: overdue findings by agency, and serious findings that are still
// open.

import type {Module} from '#core'
import {asText, lateByAgency, mostLines} from '#services/briefing'
import {agenciesById} from './agencies.ts'
import {findingCounts} from './follow-up/finding/board/board.counts.store.ts'
import {unitsInspected} from './follow-up/finding/board/board.store.ts'
import {boardFields, boardPath} from './follow-up/finding/board/board.ts'
import {findingPath} from './follow-up/finding/finding.ts'
import {openStates} from './follow-up/finding/follow-up/follow-up.ts'
import {severitiesOn} from './follow-up/finding/severity.ts'

export const briefingNews: NonNullable<Module['briefing']> = async ({db}, {ability}, {from}) => {
  const units = await unitsInspected(db, ability)
  if (units.length === 0) return []
  const [severity = ''] = await severitiesOn(db, from)
  const serious = db
    .selectFrom('finding')
    .where('unitId', 'in', units)
    .where('state', 'in', openStates)
    .where('severity', '=', severity)
  const [{overdueOf}, agencies, {count}, rows] = await Promise.all([
    findingCounts(db, units, from),
    agenciesById(db),
    serious.select(({fn}) => fn.countAll<number>().as('count')).executeTakeFirstOrThrow(),
    serious.select(['id', 'title']).orderBy('issuedOn').orderBy('id').limit(mostLines).execute(),
  ])
  const overdue = {what: 'overdue', order: 'due'} as const
  return [
    lateByAgency(
      'monday.list.findings',
      boardPath(boardFields(overdue)),
      overdueOf.map(({agencyId: agency, count}) => ({
        agency: agencies.get(agency)?.name ?? '',
        count,
        href: boardPath(boardFields({...overdue, agency})),
      })),
    ),
    {
      part: 'risks',
      count: Number(count),
      list: 'monday.list.serious',
      href: boardPath(boardFields({severity, order: 'age'})),
      lines: rows.map(({id, title}) => ({
        text: asText(title),
        note: {key: 'monday.list.findings'},
        href: findingPath(id),
      })),
    },
  ]
}
