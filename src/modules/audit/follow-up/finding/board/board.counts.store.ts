// Counts of open findings, by agency and by what they wait for. Read from one index, cached and added up in
// memory.
import {cached, type Reader, rawQuery} from '#core'
import {addDays, type Day} from '#thai'
import {correctiveActionIncompleteSql, openFindingStates} from '../follow-up/follow-up.ts'
import {type BoardQuickFilter, findingDueSoonDays} from './board.ts'

type CountRow = {unitId: string; agencyId: string; state: string; total: number} & Record<
  Exclude<BoardQuickFilter, 'response' | 'reply'>,
  number
>

const states = openFindingStates.map((state) => `'${state}'`).join(', ')

const sum = (condition: string, name: string) => `sum(case when ${condition} then 1 else 0 end) as ${name}`

const loadCountRows = cached(async (db: Reader, today: Day): Promise<CountRow[]> => {
  const rows = await rawQuery<CountRow>(
    db,
    `select unit_id as unitId, agency_id as agencyId, state, count(*) as total, ${sum(`due_on < ? and ${correctiveActionIncompleteSql}`, 'overdue')},
    ${sum(`due_on >= ? and due_on <= ? and ${correctiveActionIncompleteSql}`, 'soon')},
    ${sum('done_reported_on is not null and verified_on is null', 'verification')},
    ${sum('extension_asked_on is not null', 'extension')}, ${sum('verified_on is not null', 'closure')}
    from finding where state in (${states}) group by unit_id, state, agency_id`,
    [today, today, addDays(today, findingDueSoonDays)],
  )
  const counted = ['total', 'overdue', 'soon', 'verification', 'extension', 'closure'] as const
  return rows.map((row) => ({...row, ...Object.fromEntries(counted.map((name) => [name, Number(row[name])]))}))
})

/** Counts of open findings by what they await. */
export type FindingCounts = Record<Exclude<BoardQuickFilter, 'reply'> | 'all', number> & {
  overdueOf: {agencyId: string; count: number}[]
}

/**
 * Counts the open findings of the given audit units. In the result, `overdueOf` lists the number of overdue findings
 * per audited agency, highest first.
 */
export async function countOpenFindings(db: Reader, units: readonly string[], today: Day): Promise<FindingCounts> {
  const counts: Omit<FindingCounts, 'overdueOf'> = {
    all: 0,
    overdue: 0,
    soon: 0,
    response: 0,
    verification: 0,
    extension: 0,
    closure: 0,
  }
  const overdue = new Map<string, number>()
  for (const cell of await loadCountRows(db, today)) {
    if (!units.includes(cell.unitId)) continue
    counts.all += cell.total
    for (const name of ['overdue', 'soon', 'verification', 'extension', 'closure'] as const) counts[name] += cell[name]
    if (cell.state === 'issued') counts.response += cell.total
    if (cell.overdue > 0) overdue.set(cell.agencyId, (overdue.get(cell.agencyId) ?? 0) + cell.overdue)
  }
  const overdueOf = [...overdue].map(([agencyId, count]) => ({agencyId, count})).sort((a, b) => b.count - a.count)
  return {...counts, overdueOf}
}
