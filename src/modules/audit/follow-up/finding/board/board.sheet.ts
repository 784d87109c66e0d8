// The board as a workbook, with the same rows in the same order as the list.

import {type Translate, translator} from '#core'
import {forbidden} from '#lib'
import type {WrittenCell} from '#lib/sheets'
import type {SheetOf} from '#services/lists'
import {type Agency, agenciesById} from '../../../agencies.ts'
import {balanceOf} from '../balance.ts'
import {severitiesOn} from '../severity.ts'
import {assessedOutstanding, type Owed, owedFor} from './board.owed.ts'
import {standingBadge} from './board.page.ts'
import {type BoardRow, boardToExport, type ExportedFinding, unitsInspected} from './board.store.ts'
import {boardFields, readBoardFilter} from './board.ts'

const stretch = 1000

type Fetch = (after: ExportedFinding | null, limit: number) => Promise<ExportedFinding[]>

const headings = [
  'agency',
  'title',
  'from',
  'letter',
  'severity',
  'state',
  'issuedOn',
  'respondedOn',
  'dueOn',
  'percent',
  'lastFollowedUpOn',
  'toReturn',
  'returned',
  'closedOn',
  'receivedOn',
  'replyDueOn',
  'replyLetter',
  'replySentOn',
  'damage',
  'tortNext',
  'tortDueOn',
  'tortRecovered',
  'tortOutstanding',
  'outstanding',
  'conditionFound',
  'recommendation',
] as const

/** Reads the rows in batches. @throws Refusal forbidden */
export const findingsSheet: SheetOf = async ({db, clock}, {ability}, {query, lang}) => {
  const units = await unitsInspected(db, ability)
  const [unitId] = units
  if (unitId === undefined) throw forbidden()
  const t = translator(lang)
  const today = clock.today()
  const filter = readBoardFilter(query)
  const severities = await severitiesOn(db, today)
  const placeOf = (row: BoardRow) => ({
    rank: row.place,
    day: filter.order === 'age' ? row.issuedOn : row.dueOn,
    id: row.id,
  })
  const fetch: Fetch = (after, limit) =>
    boardToExport(db, units, filter, {today, from: after && placeOf(after), limit, severities})
  return {
    name: `${t('followUp.board.fileName')} ${today}`,
    sheet: t('followUp.board.sheet'),
    headings: headings.map((name) => t(`followUp.column.${name}`)),
    widths: [40, 50, 40, 24, 14, 22, 14, 14, 14, 12, 16, 18, 18, 14, 14, 14, 24, 14, 18, 36, 14, 18, 18, 18, 60, 60],
    rows: rowsOf(fetch, (rows) => owedFor(db, ability, rows, today), await agenciesById(db), t),
    count: null,
    eventOf: (count) => ({
      type: 'audit.findings.exported',
      subject: 'Unit',
      subjectId: unitId,
      unitId,
      after: {rows: count, ...Object.fromEntries(boardFields(filter))},
    }),
  }
}

async function* rowsOf(
  fetch: Fetch,
  owedOf: (rows: BoardRow[]) => Promise<Owed>,
  agencies: ReadonlyMap<string, Agency>,
  t: Translate,
) {
  for (let after: ExportedFinding | null = null; ; ) {
    const some: ExportedFinding[] = await fetch(after, stretch)
    const owed = await owedOf(some)
    for (const row of some) yield cellsOf(row, owed(row.id), agencies, t)
    after = some.at(-1) ?? null
    if (some.length < stretch) return
  }
}

function cellsOf(
  row: ExportedFinding,
  {reply, tort}: ReturnType<Owed>,
  agencies: ReadonlyMap<string, Agency>,
  t: Translate,
): WrittenCell[] {
  const day = (value: string | null): WrittenCell => (value === null ? null : {date: value})
  const money = (value: number | null): WrittenCell => (value === null ? null : value / 100)
  return [
    agencies.get(row.agencyId)?.name ?? null,
    row.title,
    row.engagementTitle ?? t(`followUp.source.${row.source}`),
    row.sourceLetter,
    row.severity,
    standingBadge(row, t).label,
    day(row.issuedOn),
    day(row.respondedOn),
    day(row.dueOn),
    row.percent,
    day(row.lastFollowedUpOn),
    money(row.toReturn),
    money(row.returned),
    day(row.closedOn),
    day(row.receivedOn),
    day(row.replyDueOn),
    reply?.letter ?? null,
    day(reply?.sentOn ?? null),
    money(row.damage),
    tort ? t(tort.next === null ? 'tort.state.closed' : `tort.next.${tort.next}`) : null,
    day(tort?.due?.on ?? null),
    money(tort?.recovered ?? null),
    money(tort ? assessedOutstanding(tort) : null),
    money(balanceOf({...row, recovered: tort?.recovered ?? null}).outstanding),
    row.conditionFound,
    row.recommendation,
  ]
}
