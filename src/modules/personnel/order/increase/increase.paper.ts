// Builds the table of officials that is annexed to a salary increase order. Its columns are in the same order as in
// DPIS, the central HR system.

import {markRestrictedPassage} from '#services/documents'
import {formatBaht, formatDay, formatMonth} from '#thai'
import {formatPositionLevel} from '../../official/official.ts'
import type {PostingColumns} from '../../tables.ts'
import {formatOrderNumber} from '../order.ts'
import {dottedLinePlaceholder} from '../paper/paper.text.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {
  type MonthlyArrearsAmount,
  parseIncreaseFigures,
  parseSalaryIncreaseTerms,
  type SalaryIncreaseFigures,
  sumMonthlyAmounts,
} from './increase.ts'

const money = (satang: number | null) => (satang ? formatBaht(satang) : '-')
const hundredths = (value: number | null) => (value === null ? '-' : (value / 100).toFixed(2))

/**
 * The placeholder key for an official's national ID. The archived document holds only the placeholder, which is filled
 * in for each reader.
 */
export const nationalIdPlaceholderKey = (officialId: string): string => `nationalId:${officialId}`

/**
 * The redaction key for totals and counts, which are shown only to users who may see the pay of everyone in the order.
 */
export const salaryTotalsRedactionKey = 'totals'

export function sumIncreaseFigures(people: readonly SalaryIncreaseFigures[]) {
  const sum = (name: 'calculated' | 'raised' | 'specialPay') => people.reduce((all, each) => all + each[name], 0)
  return {calculated: sum('calculated'), raised: sum('raised'), specialPay: sum('specialPay')}
}

export function formatIncreaseHeadcount(people: readonly SalaryIncreaseFigures[], pay = 'เงินเดือน'): string {
  const raised = people.filter((each) => each.raised > 0).length
  const others = people.length - raised
  return [raised && `ให้เลื่อน${pay} ${raised} ราย`, others && `ไม่เลื่อน${pay} ${others} ราย`].filter(Boolean).join(' และ')
}

export const formatArrears = (sum: number): string =>
  sum === 0 ? 'ไม่มีส่วนต่าง' : `${sum > 0 ? 'ตกเบิก' : 'เรียกคืน'} ${formatBaht(Math.abs(sum))} บาท`

export const formatMonthlyArrears = (months: readonly MonthlyArrearsAmount[]): string =>
  months.map(({month, amount}) => `${formatMonth(month, 'th', 'short')} ${formatArrears(amount)}`).join(', ')

type Person = {line: OrderLineTable; name: string; posting: Partial<PostingColumns>; salary: unknown}
type PersonWithFigures = Omit<Person, 'salary'> & SalaryIncreaseFigures & {salary: number}

/**
 * Builds one official's annex row. The amounts and appraisal result are marked to be withheld from users who may not
 * see that official's pay.
 */
function rowOf(person: PersonWithFigures) {
  const {line, name, posting, salary, ceiling, base, score, percent, calculated, raised, specialPay} = person
  const own = (text: string) => markRestrictedPassage(line.officialId, text)
  return {
    place: String(line.place),
    nationalId: markRestrictedPassage(nationalIdPlaceholderKey(line.officialId), ''),
    name,
    agency: person.agency ?? '',
    number: posting.positionNumber ?? '',
    post: posting.positionTitle ?? '',
    level: formatPositionLevel(posting.positionType ?? null, posting.positionLevel ?? null) ?? '',
    figures: [
      ...[salary, ceiling, base].map(money),
      ...[score, percent].map(hundredths),
      ...[calculated, raised, specialPay, raised + specialPay, salary + raised].map(money),
    ].map(own),
    grade: own(person.grade ?? ''),
    remark: own(person.remark),
  }
}

function arrearsRow({line, name, arrears = [], arrearsBefore = []}: PersonWithFigures) {
  const own = (text: string) => markRestrictedPassage(line.officialId, text)
  const months = own(formatMonthlyArrears(arrears) || '-')
  const before = own(formatMonthlyArrears(arrearsBefore) || '-')
  return {place: String(line.place), name, months, before, total: own(formatArrears(sumMonthlyAmounts(arrears)))}
}

/**
 * Builds the text and annex of a salary increase order. For a special pay order, `cited` is the increase order on which
 * it is based.
 */
export function buildIncreaseOrderContent(
  order: OrderTable,
  persons: readonly Person[],
  cited: OrderTable | undefined,
) {
  const people = persons.map((each) => ({
    ...each,
    ...(parseIncreaseFigures(each.line) as SalaryIncreaseFigures),
    salary: Number(each.salary ?? 0),
  }))
  const terms = parseSalaryIncreaseTerms(order)
  const all = (text: string) => markRestrictedPassage(salaryTotalsRedactionKey, text)
  const {calculated, raised, specialPay} = sumIncreaseFigures(people)
  const salaries = people.reduce((sum, {salary}) => sum + salary, 0)
  const isSpecial = order.kind === 'special-pay'
  const source = cited
    ? ` ตามผลในคำสั่ง${cited.issuer} ที่ ${formatOrderNumber(cited) ?? dottedLinePlaceholder} เรื่อง ${cited.subject}`
    : ''
  const special = `${order.correctsOrderId ? 'กำหนดค่าตอบแทนพิเศษใหม่' : 'ให้จ่ายค่าตอบแทนพิเศษ'} ${people.length} ราย${source}`
  const increases = people.map(rowOf)
  const agencies = new Set(increases.map(({agency}) => agency))
  const sums = [calculated, raised, specialPay, raised + specialPay, salaries + raised].map(money)
  const period = terms?.period
    ? ` สำหรับรอบการประเมินตั้งแต่วันที่ ${formatDay(terms.period.from, 'th', 'long')} ถึงวันที่ ${formatDay(terms.period.to, 'th', 'long')}`
    : ''
  const content = {
    text: `${isSpecial ? special : all(formatIncreaseHeadcount(people, terms?.pay))}${period} ดังบัญชีรายละเอียดแนบท้ายคำสั่งนี้`,
    increases,
    onlyAgency: agencies.size === 1 ? increases[0]?.agency : null,
    totals: {people: `รวม ${people.length} ราย`, figures: [all(money(salaries)), '', '', '', '', ...sums.map(all)]},
    footnotes: [
      ...(terms
        ? [all(`วงเงินของ${terms.department} ${money(terms.budget)} บาท ใช้ทั้งสิ้น ${formatBaht(terms.used)} บาท`)]
        : []),
      ...(terms && !isSpecial && specialPay > 0 ? ['ค่าตอบแทนพิเศษให้จ่ายตามคำสั่งที่ออกต่างหาก'] : []),
    ],
    arrears: terms?.arrearsUntil
      ? {
          until: formatDay(terms.arrearsUntil, 'th', 'long'),
          hasBefore: people.some(({arrearsBefore}) => arrearsBefore?.length),
          rows: people.map(arrearsRow),
        }
      : null,
  }
  const {totals, footnotes, arrears} = content
  const facts = [
    ...[...increases, totals].flatMap(({figures}) => figures.map((figure) => `${figure} บาท`)),
    ...increases.map(({remark}) => remark),
    ...footnotes,
    ...(arrears ? [arrears.until, ...arrears.rows.flatMap(({months, before, total}) => [months, before, total])] : []),
  ]
  return {...content, facts}
}
