// Reads what the issued orders will write into the personnel files, for the views of a future date. Secret and held
// orders are left out, and so are those that another issued order undoes.
import {CompiledQuery, sql} from 'kysely'
import {cached, type Reader, readInBatches} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import type {OfficialHistoryRows} from '../official/official-file.store.ts'
import type {OfficialValues} from '../official/official-row.ts'
import {type OfficialStatus, toStoredOfficialStatus} from '../official/official-status.ts'
import type {OfficialHistoryRow} from '../tables.ts'
import {pickValuesSetByOrderLine} from './line-values.ts'
import {
  historiesChangedByOrderAction,
  listHistoriesChangedByOrderLine,
  type OrderAction,
  statusAfterOrderAction,
} from './order.ts'

/** The SQL condition that the order `head` is yet to be applied, and may be shown. */
const isExpected = `head.state = 'in-force' and head.secret = 0 and head.held_up is null and not exists (select 1
  from personnel_order undoing where undoing.corrects_order_id = head.id and undoing.state = 'in-force'
  and undoing.held_up is null)`

/**
 * The SQL that lists the IDs of the history rows which the expected cancellations undo by the date `?`. It leaves out
 * the cancellations that do more than that: of a correction, whose original applies again, and of an arrival.
 */
const cancelledRowIds = `select case ids.n when 1 then line.id else line.back_id end as id from personnel_order head
  join personnel_order undone on undone.id = head.corrects_order_id
  join personnel_order_line line on line.order_id = undone.id cross join (select 1 as n union select 2) ids
  where head.kind = 'cancel' and ${isExpected} and undone.kind not in ('correct', 'instate', 'move-in')
  and head.effective_on <= ?`

async function loadCancelledRowIds(db: Reader, day: Day): Promise<Set<unknown>> {
  const {rows} = await db.executeQuery<{id: string}>(CompiledQuery.raw(cancelledRowIds, [day]))
  return new Set(pluckIds(rows))
}

const hasOrdersExpectedBy = cached(
  async (db: Reader, day: Day): Promise<boolean> =>
    (await db
      .selectFrom('personnelOrder as head')
      .select('head.id')
      .where(sql.raw<boolean>(isExpected))
      .where('head.effectiveOn', '<=', day)
      .executeTakeFirst()) !== undefined,
)

const statuses = Object.entries(statusAfterOrderAction) as [OrderAction, OfficialStatus][]
const postingActions = Object.entries(historiesChangedByOrderAction).flatMap(([action, kinds]) =>
  kinds.includes('posting') ? action : [],
)
const setsPost = (column: string) => `line.action <> 'second' and line.${column} is not null`
const lineConditions = {
  unit: `line.to_unit_id is not null and line.action in ('${postingActions.join("', '")}')`,
  number: setsPost('to_position_number'),
  title: setsPost('to_position_title'),
  type: setsPost('to_position_type'),
  level: setsPost('to_position_level'),
  status: `line.action in ('${statuses.map(([action]) => action).join("', '")}')`,
}

/**
 * The SQL that overlays the staff list of a date with the expected orders. It needs the aliases `posting` and `status`.
 * Each column has its own join, because an order sets only some of them.
 */
const buildOrdersOverlay = (asOf: Day) => ({
  cancelledRowIds: {text: cancelledRowIds, values: [asOf]},
  joins: {
    text: Object.entries(lineConditions)
      .map(
        ([name, condition]) => ` left join personnel_order_line ordered_${name} on ordered_${name}.id = (select line.id
        from personnel_order_line line join personnel_order head on head.id = line.order_id
        where line.official_id = official.id and ${condition} and ${isExpected} and head.effective_on <= ?
        and head.effective_on >= coalesce(${name === 'status' ? 'status' : 'posting'}.valid_from, '')
        and (line.action <> 'second' or line.until_on >= ?) order by head.effective_on desc, line.id desc limit 1)`,
      )
      .join(''),
    values: Object.keys(lineConditions).flatMap(() => [asOf, asOf]),
  },
  columns: {
    unitId: 'coalesce(ordered_unit.to_unit_id, posting.unit_id)',
    positionNumber: 'coalesce(ordered_number.to_position_number, posting.position_number)',
    positionTitle: 'coalesce(ordered_title.to_position_title, posting.position_title)',
    positionType: 'coalesce(ordered_type.to_position_type, posting.position_type)',
    positionLevel: 'coalesce(ordered_level.to_position_level, posting.position_level)',
  },
  status: `case ordered_status.action ${statuses.map(([action, status]) => `when '${action}' then '${status}'`).join(' ')} end`,
})

/** Returns the SQL for the staff list of a date, or null if no order is expected by then. */
export const loadOrdersOverlay = async (db: Reader, asOf: Day) =>
  (await hasOrdersExpectedBy(db, asOf)) ? buildOrdersOverlay(asOf) : null

/** Lists the expected entries about these officials that apply on a day, earliest first. */
async function listExpectedLines(db: Reader, officialIds: string[], day: Day) {
  const lines = await readInBatches(officialIds, (batch) =>
    db
      .selectFrom('personnelOrderLine as line')
      .innerJoin('personnelOrder as head', 'head.id', 'line.orderId')
      .selectAll('line')
      .select('head.effectiveOn')
      .where('line.officialId', 'in', batch)
      .where(sql.raw<boolean>(isExpected))
      .where('head.effectiveOn', '<=', day)
      .orderBy('head.effectiveOn')
      .orderBy('line.id'),
  )
  return lines.filter(({action, untilOn}) => action !== 'second' || (untilOn ?? day) >= day)
}

type DatedValues = Map<string, Record<string, string | number | null>>

/** Adds the expected orders to the salaries and to the dates of the postings that were loaded for a day. */
export async function applyExpectedOrders(db: Reader, day: Day, salaries: DatedValues, postings: DatedValues) {
  const cancelled = await loadCancelledRowIds(db, day)
  for (const [table, rows] of [
    ['officialSalary', salaries],
    ['officialPosting', postings],
  ] as const)
    for (const [officialId, {id, lineId}] of rows) {
      if (!cancelled.has(lineId ?? id)) continue
      const history = await db
        .selectFrom(table)
        .selectAll()
        .where('officialId', '=', officialId)
        .where('supersededAt', 'is', null)
        .orderBy('validFrom')
        .orderBy('id')
        .execute()
      const earlier = history.findLast((row) => (row.validFrom ?? '') <= day && !cancelled.has(row.lineId ?? row.id))
      rows.set(officialId, {...earlier})
    }
  for (const line of await listExpectedLines(db, [...postings.keys()], day)) {
    const values = pickValuesSetByOrderLine(line, line.effectiveOn)
    const overlay = (rows: DatedValues, name: keyof OfficialValues) => {
      const row = rows.get(line.officialId)
      if (values[name] !== undefined && String(row?.validFrom ?? '') <= line.effectiveOn)
        rows.set(line.officialId, {...row, [name]: values[name]})
    }
    overlay(salaries, 'salary')
    overlay(postings, 'positionSince')
  }
}

/** Returns an official's history rows, newest first, as the expected orders will leave them on a day. */
export async function withExpectedHistoryRows(
  db: Reader,
  officialId: string,
  stored: OfficialHistoryRows,
  day: Day,
  now: string,
) {
  const cancelled = await loadCancelledRowIds(db, day)
  const stays = ({id, lineId}: OfficialHistoryRow) => !cancelled.has(lineId ?? id)
  const rows = {
    posting: stored.posting.filter(stays),
    salary: stored.salary.filter(stays),
    status: stored.status.filter(stays),
  }
  for (const line of await listExpectedLines(db, [officialId], day)) {
    const {id, effectiveOn: validFrom} = line
    const {status, salary, ...posting} = pickValuesSetByOrderLine(line, validFrom)
    const values = {posting, salary: {salary}, status: status && toStoredOfficialStatus(status)}
    for (const kind of listHistoriesChangedByOrderLine(line)) {
      const history: {validFrom: Day | null; supersededAt: string | null}[] = rows[kind]
      const at = history.findIndex((row) => row.supersededAt === null && (row.validFrom ?? '') <= validFrom)
      const dated = {id, officialId, validFrom, pending: 1, recordedAt: now, supersededAt: null}
      history.splice(at < 0 ? history.length : at, 0, {...history[at], ...values[kind], ...dated})
    }
  }
  return rows
}
