// Seeds ten years of salary increases and earlier positions for every official in the example province, as if HR had
// copied them from the old files.

import {type Caller, type Deps, insertMany, type Tx, transact} from '#core'
import {newId} from '#lib'
import {levelsByPositionType} from '#modules/personnel'
import type {OfficialRow} from '#modules/personnel/official/official-row.ts'
import {blankOrderLine, toOrderLineColumns} from '#modules/personnel/order/line/line.ts'
import {insertOrderLines, orders} from '#modules/personnel/order/order.store.ts'
import type {OrderLineTable} from '#modules/personnel/order/tables.ts'
import type {PositionType} from '#modules/personnel/position/position-level.ts'
import {addDays, type Day, yearOf} from '#thai'
import {governorName} from '../people.ts'
import {ordersText as text} from './texts/index.ts'

const years = 10

/** The days of the half-yearly pay rounds in the last ten years, earliest first. */
export function listPastSalaryRoundDates(today: Day): Day[] {
  const year = Number(today.slice(0, 4))
  return Array.from({length: years + 1}, (_, at) => year - years + at)
    .flatMap((each) => [`${each}-04-01`, `${each}-10-01`])
    .filter((day) => day <= today && day > `${year - years}${today.slice(4)}`)
}

/**
 * Returns the effective date of the latest finished salary round. That round is left out of this history, because the
 * salary module's demo calculates it.
 */
export const lastFinishedSalaryRoundDate = (today: Day): Day =>
  listPastSalaryRoundDates(addDays(today, -40)).at(-1) ?? today

/**
 * Estimates what a salary was `passed` salary rounds ago, assuming a 3% increase in each round. The result is in
 * satang, rounded to ten baht.
 */
const payBefore = (salary: number, passed: number): number => Math.round(salary / 1.03 ** passed / 1000) * 1000

/**
 * Seeds one salary order for each past salary round, covering everyone in service at the time. Salaries rise with each
 * round, until they reach the amounts in the example staff workbook.
 */
export async function seedSalaryAndPositionHistory(deps: Deps, caller: Caller): Promise<void> {
  const today = deps.clock.today()
  const officials = (await deps.db.selectFrom('official').selectAll().orderBy('id').execute()) as OfficialRow[]
  const paid = officials.filter(({id, salary}) => salary !== null && id !== caller.actor.officialId)
  const days = listPastSalaryRoundDates(today).filter((day) => day < lastFinishedSalaryRoundDate(today))
  const province = await deps.db
    .selectFrom('unit')
    .select(['id', 'name'])
    .where('parentId', 'is', null)
    .executeTakeFirstOrThrow()
  await transact(deps, caller, async (tx) => {
    const begun = new Set<string>()
    for (const [at, day] of days.entries()) {
      const there = paid.filter(({enteredOn}) => enteredOn < day)
      const payload = {after: {lines: there.length}}
      const orderId = await orders.add(tx, 'draft', historicalOrderRow(tx, province, day, at % 2), 'drafted', payload)
      const lines = there.map((official, place) => ({
        ...buildOrderLine(tx, orderId, place + 1, official.id),
        toSalary: payBefore(official.salary ?? 0, days.length - 1 - at),
      }))
      await insertOrderLines(tx.db, lines)
      await insertMany(
        tx.db,
        'officialSalary',
        lines.map(({id, officialId, toSalary}) => dated(tx, id, officialId, day, {salary: toSalary})),
      )
      for (const {officialId} of lines) begun.add(officialId)
    }
    await setInitialSalaries(
      tx,
      paid.filter(({id}) => begun.has(id)),
      days,
    )
    await earlierPosts(tx, officials)
  })
}

/**
 * Sets the first row of each official's salary history (the row without a start date) to what they earned before the
 * example's salary increases.
 */
async function setInitialSalaries(tx: Tx, officials: readonly OfficialRow[], days: readonly Day[]): Promise<void> {
  for (const {id, salary, enteredOn} of officials) {
    const passed = days.filter((day) => day > enteredOn).length
    await tx.db
      .updateTable('officialSalary')
      .set({salary: payBefore(salary ?? 0, passed)})
      .where('officialId', '=', id)
      .where('validFrom', 'is', null)
      .execute()
  }
}

/**
 * Gives those who changed posts after entering service an earlier post one level lower. Directors and officials at the
 * lowest level get none: nobody enters the service as a director, and a post at the same level would backdate the level.
 */
async function earlierPosts(tx: Tx, officials: readonly OfficialRow[]): Promise<void> {
  const moved = officials
    .filter(hasEarlierLevel)
    .filter(
      ({enteredOn, positionSince}) => positionSince !== null && positionSince > enteredOn && positionSince <= tx.today,
    )
  await insertMany(
    tx.db,
    'officialPosting',
    moved.map((official) =>
      dated(tx, newId(), official.id, official.enteredOn, {
        positionId: null,
        positionNumber: null,
        positionTitle: official.positionTitle,
        positionType: official.positionType,
        positionLevel: levelBelow(official),
        positionSince: official.enteredOn,
        unitId: official.unitId,
      }),
    ),
  )
}

const hasEarlierLevel = (official: OfficialRow): boolean =>
  official.positionLevel === null ||
  (levelBelow(official) !== official.positionLevel && !['อำนวยการ', 'บริหาร'].includes(official.positionType ?? ''))

function levelBelow({positionType, positionLevel}: OfficialRow): string | null {
  if (positionType === null || positionLevel === null) return positionLevel
  const levels: readonly string[] = levelsByPositionType[positionType as PositionType]
  return levels[Math.max(0, levels.indexOf(positionLevel) - 1)] ?? positionLevel
}

const dated = <More extends object>(tx: Tx, id: string, officialId: string, validFrom: Day, more: More) => ({
  id,
  officialId,
  validFrom,
  pending: 0,
  recordedAt: tx.now,
  supersededAt: null,
  ...more,
})

function historicalOrderRow(tx: Tx, {id, name}: {id: string; name: string}, day: Day, round: number) {
  const year = Number(day.slice(0, 4)) + 543
  return {
    kind: 'salary',
    origin: 'recorded',
    unitId: id,
    issuer: name,
    orderedBy: 'governor',
    number: `${round === 0 ? 'ง' : 'ต'} ${year}`,
    numberYear: year,
    subject: text.subjects.salaryRound(day.slice(5, 7) === '04', yearOf(day)),
    orderedOn: day,
    signedByName: governorName,
    signedByPost: 'ผู้ว่าราชการจังหวัดมุกดาหาร',
    effectiveOn: day,
    secret: 0,
    issued: 1,
    state: 'applied',
    appliedAt: tx.now,
    recordedBy: tx.actor.accountId,
  } as const
}

const buildOrderLine = (tx: Tx, orderId: string, place: number, officialId: string): OrderLineTable => ({
  ...toOrderLineColumns(blankOrderLine(officialId)),
  id: newId(),
  backId: newId(),
  orderId,
  place,
  action: 'salary',
  toPositionId: null,
  details: null,
  heldBefore: null,
  appliedAt: tx.now,
})
