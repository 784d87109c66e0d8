// Generates a year of clean payments with deliberately planted anomalies, and lists the lines that each ledger test
// must flag.
import type {LedgerTestKind} from '#modules/audit/analytics/analysis/analysis.ts'
import {addDays, buildDefaultHolidayCalendar, isWorkingDay, weekdayOf} from '#thai'

export type Payment = {
  number: string
  day: string
  dueOn: string
  party: string | null
  reference: string
  description: string
  amount: number | null
  unread?: string
}

export const unreadableAmountText = 'ดูเอกสารแนบ'

const calendar = buildDefaultHolidayCalendar()
const year = Array.from({length: 365}, (_, step) => addDays('2025-10-01', step))
const workingDays = year.filter((day) => isWorkingDay(day, calendar) !== false)
const golden = (Math.sqrt(5) - 1) / 2

/**
 * Generates payments without anomalies. Each vendor is paid twenty times, weeks apart, in amounts of one order of
 * magnitude that are never round and follow Benford's law.
 */
function cleanRows(count: number): Payment[] {
  return Array.from({length: count}, (_, at) => {
    const day = workingDays[Math.floor((at * workingDays.length) / count)] ?? ''
    const vendor = at % (count / 20)
    return {
      number: '',
      day,
      dueOn: addDays(day, 15),
      party: `ห้างหุ้นส่วนจำกัด คู่ค้าที่ ${vendor + 1}`,
      reference: `INV-${100_000 + at}`,
      description: 'ค่าวัสดุสำนักงาน',
      amount: Math.floor(10 ** (4 + (vendor % 3) + ((at * golden) % 1))) | 1,
    }
  })
}

/**
 * Generates a payment ledger with deliberate anomalies. For each analytical test, the returned `planted` lists the
 * groups of row numbers that the test must flag. `count` must be a multiple of 20,000.
 */
export function generateLedgerWithAnomalies(count = 20_000) {
  const rows = cleanRows(count)
  const planted: Partial<Record<LedgerTestKind, number[][]>> = {}
  const row = (at: number) => rows[at] as Payment
  const plant = (kind: LedgerTestKind, ...changes: [at: number, change: Partial<Payment>][]) => {
    for (const [at, change] of changes) Object.assign(row(at), change)
    planted[kind] = [...(planted[kind] ?? []), changes.map(([at]) => at + 1)]
  }
  for (let at = 5; at < count; at += 40) {
    const amount = String(row(at).amount)
    row(at).amount = Number(`77${amount.slice(2)}`)
  }
  const firstOn = (day: string) => rows.findIndex((each) => each.day >= day)
  const skipped = new Map<number, number>()
  for (const [round, from] of ['2025-11-17', '2026-03-16', '2026-08-17'].entries()) {
    // All three dates are Mondays of weeks without holidays.
    const at = firstOn(from)
    const tuesday = firstOn(addDays(from, 1))
    const party = (name: string) => `บริษัท ${name} ${round + 1} จำกัด`
    const pair = (kind: LedgerTestKind, a: number, b: number, both: Partial<Payment>, second: Partial<Payment> = {}) =>
      plant(kind, [a, both], [b, {...both, ...second}])
    pair('doubles', at, at + 1, {party: party('จ่ายซ้ำ'), amount: 12_345_67})
    pair('nearDoubles', at + 2, tuesday, {party: party('เบิกสองวัน'), amount: 23_456_78})
    pair('nearAmounts', at + 3, at + 4, {party: party('หักภาษี'), amount: 31_680_99}, {amount: 32_000_99})
    const invoice = {party: party('ใบเดียว'), reference: `IV-00${round + 1}/69`, amount: 4_100_25}
    pair('sameReference', at + 5, tuesday + 1, invoice, {reference: `iv ${round + 1}-69`, amount: 8_200_75})
    pair(
      'otherParty',
      at + 6,
      at + 7,
      {party: party('ถูกราย'), reference: `B${round}`, amount: 5_678_91},
      {party: party('ผิดราย')},
    )
    pair('gaps', at + 8, at + 9, {})
    skipped.set(at + 9, round + 1)
    pair('repeatedNumbers', at + 11, at + 12, {})
    skipped.set(at + 12, -1)
    plant('outOfOrder', [at + 14, {}], [at + 15, {party: party('ย้อนหลัง'), day: addDays(from, -28)}])
    plant('weekends', [at + 17, {day: addDays(from, round === 0 ? -1 : -2)}])
    plant('paidLate', [at + 18, {dueOn: addDays(from, -10)}])
    plant('roundSums', [at + 19, {party: party('เลขกลม'), amount: 30_000_00}])
    plant('underLimit', [at + 20, {party: party('ชิดวงเงิน'), amount: 499_900_00}])
    row(at + 21).party = party('ชิดวงเงิน')
    row(at + 21).amount = 1_234_55
    const piece = (amount: number) => ({party: party('แบ่งซื้อ'), amount})
    plant('splitting', [at + 22, piece(185_000_50)], [at + 23, piece(210_400_00)], [tuesday + 2, piece(164_300_00)])
    // Pick one of the vendors with the smallest amounts.
    const small = [24, 25, 26, 27].map((step) => at + step).find((each) => (row(each).amount ?? 0) < 1000_00) ?? 0
    plant('unusual', [small, {amount: 88_123_45}])
    plant('oneTime', [at + 28, {party: party('ครั้งเดียว'), amount: 345_678_90}])
    plant('notPositive', [at + 29, {amount: round === 0 ? 0 : -1_500_25}])
    plant('emptyCells', [at + 30, {party: null}])
    plant('unreadCells', [at + 31, {amount: null, unread: JSON.stringify({amount: unreadableAmountText})}])
  }
  const holidays = year.filter((day) => calendar.holiday(day) && weekdayOf(day) % 6 > 0)
  for (const day of holidays.slice(0, 2)) plant('holidays', [firstOn(day), {day}])
  plant('outsidePeriod', [0, {day: '2025-09-30'}])
  plant('outsidePeriod', [count - 1, {day: '2026-10-01'}])
  const sevens = [...rows.keys()].filter((at) => String(row(at).amount).startsWith('77'))
  const orders = [...Map.groupBy(sevens, (at) => String(row(at).amount).length).values()]
  const [crowd = []] = orders.sort((a, b) => b.length - a.length)
  planted.firstDigits = [
    crowd
      .sort((a, b) => row(b).amount! - row(a).amount!)
      .slice(0, 20)
      .map((at) => at + 1),
  ]
  let number = 0
  for (const [at, each] of rows.entries()) {
    number += 1 + (skipped.get(at) ?? 0)
    each.number = `ขบ.${String(number).padStart(5, '0')}/2569`
  }
  return {rows, planted}
}
