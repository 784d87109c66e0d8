// The serious findings that are still open, for the governor's briefing. Overdue work comes from the list of deadlines.

import type {Module} from '#core'
import {literalMessage, maxBriefingLines} from '#services/briefing'
import {listInspectableAuditUnitIds} from './follow-up/finding/board/board.store.ts'
import {boardQueryParams, findingsBoardPath} from './follow-up/finding/board/board.ts'
import {findingPath} from './follow-up/finding/finding.ts'
import {openFindingStates} from './follow-up/finding/follow-up/follow-up.ts'
import {loadSeverityLevels} from './follow-up/finding/severity.ts'

export const loadAuditBriefingItems: NonNullable<Module['briefing']> = async ({db}, {ability}, {from}) => {
  const units = await listInspectableAuditUnitIds(db, ability)
  if (units.length === 0) return []
  const [severity = ''] = await loadSeverityLevels(db, from)
  const serious = db
    .selectFrom('finding')
    .where('unitId', 'in', units)
    .where('state', 'in', openFindingStates)
    .where('severity', '=', severity)
  const [{count}, rows] = await Promise.all([
    serious.select(({fn}) => fn.countAll<number>().as('count')).executeTakeFirstOrThrow(),
    serious.select(['id', 'title']).orderBy('issuedOn').orderBy('id').limit(maxBriefingLines).execute(),
  ])
  return [
    {
      part: 'risks',
      count: Number(count),
      list: 'monday.list.serious',
      href: findingsBoardPath(boardQueryParams({severity, order: 'age'})),
      lines: rows.map(({id, title}) => ({
        text: literalMessage(title),
        note: {key: 'monday.list.findings'},
        href: findingPath(id),
      })),
    },
  ]
}
