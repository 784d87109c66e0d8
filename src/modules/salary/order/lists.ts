// Exports a salary round as workbooks: the annex in the column order of DPIS (the civil service personnel system), and
// the list for the paying office.

import {type Deps, translator} from '#core'
import type {ExportCellValue} from '#lib/sheets'
import {formatOrderNumber, formatPositionLevel, sumMonthlyAmounts, tryDecryptNationalId} from '#modules/personnel'
import type {SpreadsheetExport} from '#services/lists'
import {addDays, fullName} from '#thai'
import type {SalaryIncrease} from '../increase.ts'
import {loadSalaryLaw} from '../law.ts'
import {linesOfRound} from '../line/line.store.ts'
import {mergeSalaryEligibilityData} from '../line/line.ts'
import {calculateIncreaseAtPercent, getSalaryLineIncrease, parsePoolRatesAndReserve} from '../pool/pool.ts'
import {listRoundPools, ordersOfRound} from '../round/round.store.ts'
import {roundName, salaryRoundDates} from '../round/round.ts'
import type {SalaryPoolTable, SalaryRoundTable} from '../tables.ts'
import {buildArrearsParagraphs, loadIssuedSalaryLookup, loadOrderArrears} from './issued.ts'
import {belongsInProvincialSalaryOrder, formatLineRemark} from './order.ts'
import {findNextSalary} from './pay-plan.ts'
import {listOrderUpdatesForPayroll, parseSentOrderIds, payrollListExportedEvent} from './payer-updates.ts'

/** The workbooks are in Thai for every user, because other offices and programs read them. */
const t = translator('th')

const movementCodes: Record<string, string> = {พอใช้: '21315', ดี: '21325', ดีมาก: '21335', ดีเด่น: '21345'}

function findMovementCode({raised, specialPay}: SalaryIncrease, grade: string | null): string | null {
  if (raised > 0) return movementCodes[grade ?? ''] ?? null
  return specialPay > 0 ? '21415' : '21375'
}

const decimal = (hundredths: number | null) => (hundredths === null ? null : hundredths / 100)

async function loadExportRows(deps: Deps, round: SalaryRoundTable, poolId: string | undefined, forPayer: boolean) {
  const law = await loadSalaryLaw(deps, deps.db, round)
  const pools = new Map(
    (await listRoundPools(deps.db, round.id)).map((pool) => [pool.id, {...pool, ...parsePoolRatesAndReserve(pool)}]),
  )
  const orders = new Map((await ordersOfRound(deps.db, round.id)).map((order) => [order.id, order]))
  const issuedTo = await loadIssuedSalaryLookup(deps.db, [...orders.values()])
  const all = (await linesOfRound(deps.db, round.id)).filter((line) => !poolId || line.poolId === poolId)
  // Once any order has been issued, only issued results are exported.
  const isOut = forPayer || round.orderedOn !== null
  const shown = all.filter((line) =>
    isOut
      ? line.state === 'ordered' || (forPayer && issuedTo(line.officialId).ever.length > 0)
      : belongsInProvincialSalaryOrder(line),
  )
  const {unsent, exitOf, rows} = await loadOrderArrears(
    deps,
    round,
    shown.map(({officialId}) => officialId),
  )
  const news = await listOrderUpdatesForPayroll(deps.db, [...orders.values()])
  const sentIds = new Set(parseSentOrderIds(round))
  return shown.map((line) => {
    const pool = pools.get(line.poolId)
    const issued = issuedTo(line.officialId)
    const {amounts, cancellations} = unsent(issued, news)
    const isCancelled = isOut && line.state !== 'ordered'
    const increase = isCancelled
      ? calculateIncreaseAtPercent(line, 0, law)
      : getSalaryLineIncrease(line, pool?.rates ?? {}, law)
    const order = isCancelled ? amounts[0]?.order : orders.get(line.orderId ?? '')
    const specialPay = isOut ? (issued.special?.specialPay ?? 0) : increase.specialPay
    const exit = exitOf(line.officialId)
    const signed = issued.increase?.remark ?? formatLineRemark(line)
    const salary = (line.salary ?? 0) + increase.raised
    const next = forPayer ? findNextSalary(rows.get(line.officialId) ?? [], round.effectiveOn, salary) : undefined
    const ends = next?.validFrom && t('salaryLine.later.ends', {day: addDays(next.validFrom, -1)})
    // Arrears are calculated only up to the date on which an official transfers or leaves. However, the paying office
    // may already have been told of the increase and still be paying it. In that case, add a warning to stop the
    // payments.
    const isWithdrawn = forPayer && exit && !belongsInProvincialSalaryOrder(line) && amounts.length > 0
    const sent = isWithdrawn ? issued.lines.findLast((each) => each.raised > 0 && sentIds.has(each.orderId)) : undefined
    const warnings = [
      sent && t('salaryLine.stopPaying', {amount: sent.raised, number: formatOrderNumber(sent.order) ?? ''}),
      forPayer && round.sentToPayerOn && t('salaryLine.alreadySent', {day: round.sentToPayerOn}),
      ...cancellations,
      ends && !signed.includes(ends) && ends,
      next &&
        (next.salary ?? 0) < salary &&
        t('salaryLine.later.lower', {day: next.validFrom ?? '', due: next.salary ?? 0}),
      line.toAmend && t('salaryLine.toAmend.one'),
      exit &&
        !line.retires &&
        t(
          line.verdict === 'elsewhere' && exit.key === 'salaryLine.movedOn' ? 'salaryLine.movedBefore' : exit.key,
          exit.values,
        ),
    ]
    const remark = [...warnings, signed].filter(Boolean).join(' ')
    return {
      line,
      ...increase,
      specialPay,
      issued,
      remark,
      unsent: amounts,
      cancellations,
      round,
      now: mergeSalaryEligibilityData(line, round),
      pool: pool?.name ?? '',
      order,
    }
  })
}

type Row = Awaited<ReturnType<typeof loadExportRows>>[number]

const buildColumns = ({keys}: Deps) =>
  ({
    nationalId: ({line}) => tryDecryptNationalId(keys, line),
    name: ({line}) => fullName(line),
    positionNumber: ({now}) => now.positionNumber,
    post: ({now}) => now.positionTitle,
    level: ({now}) => formatPositionLevel(now.positionType, now.positionLevel),
    salary: ({line}) => decimal(line.salary),
    ceiling: ({line}) => decimal(line.ceiling),
    base: ({line}) => decimal(line.base),
    score: ({now}) => decimal(now.score),
    percent: ({percent}) => decimal(percent),
    calculated: ({calculated}) => decimal(calculated),
    raised: ({raised}) => decimal(raised),
    specialPay: ({specialPay}) => decimal(specialPay),
    total: ({raised, specialPay}) => decimal(raised + specialPay),
    salaryAfter: ({line, raised}) => decimal((line.salary ?? 0) + raised),
    grade: ({line}) => line.grade,
    remark: ({remark}) => remark || null,
    movement: (row) => findMovementCode(row, row.line.grade),
    pool: ({pool}) => pool,
    payer: ({now}) => now.payer ?? t('salaryLine.notRecorded'),
    order: ({order}) => (order && formatOrderNumber(order)) ?? t('salaryRound.draft'),
    effectiveOn: ({order}) => (order ? {date: order.effectiveOn} : null),
    agency: ({issued}) => issued.increase?.agency ?? null,
    specialOrder: ({line, issued: {special}, specialPay}) =>
      line.state === 'ordered' && line.specialPay !== specialPay
        ? t('salaryRound.draft')
        : special
          ? formatOrderNumber(special.order)
          : null,
    specialUntil: ({round, specialPay}) => (specialPay > 0 ? {date: salaryRoundDates(round).paidUntil} : null),
    backPay: ({unsent}) =>
      decimal(sumMonthlyAmounts(unsent.flatMap(({isAmendment, months}) => (isAmendment ? [] : months)))),
    arrears: ({unsent}) =>
      decimal(sumMonthlyAmounts(unsent.flatMap(({isAmendment, months}) => (isAmendment ? months : [])))),
    arrearsByMonth: ({unsent}) => unsent.flatMap(buildArrearsParagraphs).join(' ') || null,
  }) satisfies Record<string, (row: Row) => ExportCellValue>

type Column = keyof ReturnType<typeof buildColumns>

const payerColumns: Column[] = ['payer', 'pool', 'nationalId', 'name', 'salary', 'raised', 'salaryAfter', 'specialPay']

const extraPayerColumns: Column[] = ['agency', 'specialOrder', 'specialUntil', 'backPay', 'arrears', 'arrearsByMonth']
const summedColumns: Column[] = ['salary', 'raised', 'salaryAfter', 'specialPay', 'backPay', 'arrears']
const wideColumns: Column[] = ['name', 'post', 'pool', 'payer', 'remark', 'agency', 'arrearsByMonth']

function totalsRow(names: Column[], rows: ExportCellValue[][]): ExportCellValue[] {
  const total = (at: number) => decimal(rows.reduce((sum, row) => sum + Math.round(Number(row[at]) * 100), 0))
  const label = t('salaryRound.list.total', {count: rows.length})
  return names.map((name, at) => (summedColumns.includes(name) ? total(at) : name === 'name' ? label : null))
}

/**
 * Builds a worksheet of a salary round's increases, either for DPIS (the government's HR system) or for the paying
 * office. With `pool`, the paying office's list is for that one department and ends with totals. That list omits
 * officials whose orders were all reported earlier, unless `everybody` is set.
 */
export async function buildSalaryExportSheet(
  deps: Deps,
  round: SalaryRoundTable,
  list: 'dpis' | 'payer',
  pool?: SalaryPoolTable,
  everybody = false,
): Promise<SpreadsheetExport> {
  const columns = buildColumns(deps)
  const names: Column[] =
    list === 'payer'
      ? [...payerColumns, 'order', 'effectiveOn', ...extraPayerColumns, 'remark']
      : (Object.keys(columns) as Column[]).filter((name) => name !== 'payer' && !extraPayerColumns.includes(name))
  const all = await loadExportRows(deps, round, pool?.id, list === 'payer')
  // Decide who appears on the list for the paying office. Retiring officials are omitted, because another office pays
  // them after retirement. An official whose increase was amended is listed even if no increase remains.
  const isPaid = ({line, raised, specialPay, cancellations, unsent}: Row) =>
    line.retires === 0 &&
    (everybody || unsent.length > 0) &&
    (raised + specialPay > 0 || line.edition > 1 || cancellations.length > 0)
  const byPayer = () => [...Map.groupBy(all.filter(isPaid), ({now}) => now.payer).values()].flat()
  const rows = list === 'payer' ? byPayer() : all
  const cells = rows.map((row) => names.map((name) => columns[name](row)))
  const sheet = t(`salaryRound.list.${list}`)
  return {
    name: [sheet, pool?.name, roundName(round, t)].filter(Boolean).join(' '),
    sheet,
    headings: names.map((name) => t(`salaryLine.column.${name}`)),
    widths: names.map((name) => (wideColumns.includes(name) ? 32 : 16)),
    rows: pool && list === 'payer' ? [...cells, totalsRow(names, cells)] : cells,
    count: rows.length,
    eventOf: (count) => ({
      type: list === 'payer' ? payrollListExportedEvent : 'salary.round.exported',
      subject: 'SalaryRound',
      subjectId: round.id,
      unitId: round.unitId,
      after: {rows: count},
    }),
  }
}
