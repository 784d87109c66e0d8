// Builds one memorandum that requests approval for a whole batch of salary orders. Its body gives the totals, and its
// annexes list the officials.

import type {Reader} from '#core'
import {
  buildLabelledDocumentBlocks,
  documentCell,
  headingBlock,
  numericCell,
  type RequestFacts,
} from '#services/approvals'
import {blockToPlainLines, buildBodyFromStandardWording, type DocumentBlock} from '#services/documents'
import {formatBaht, formatDay} from '#thai'
import {loadOfficialNames} from '../../official/official-records.store.ts'
import {listOrderLines} from '../order.store.ts'
import type {OrderTable} from '../tables.ts'
import {formatArrears, formatIncreaseHeadcount, sumIncreaseFigures} from './increase.paper.ts'
import {
  isSalaryAmendment,
  parseIncreaseFigures,
  parseSalaryIncreaseTerms,
  type SalaryIncreaseFigures,
  type SalaryIncreaseTerms,
  salaryOrdersMemoWordingKey,
  sumMonthlyAmounts,
} from './increase.ts'

const baht = (satang: number) => `${formatBaht(satang)} บาท`
const distinct = (texts: (string | null | undefined)[], between = ' ') =>
  [...new Set(texts)].filter(Boolean).join(between)

type FormatName = (id: string, name: string) => string

async function readOrder(db: Reader, order: OrderTable, formatName: FormatName) {
  const lines = await listOrderLines(db, order.id)
  const names = await loadOfficialNames(
    db,
    lines.map(({officialId}) => officialId),
  )
  const people = lines.map((line) => ({
    ...(parseIncreaseFigures(line) as SalaryIncreaseFigures),
    id: line.id,
    name: formatName(line.officialId, names.get(line.officialId) ?? ''),
    salary: line.toSalary,
  }))
  return {...order, ...(parseSalaryIncreaseTerms(order) as SalaryIncreaseTerms), people}
}

type OrderWithPeople = Awaited<ReturnType<typeof readOrder>>

function resultText({salary, raised, specialPay, remark, arrears}: OrderWithPeople['people'][number]): string {
  const result =
    salary === null
      ? `ค่าตอบแทนพิเศษเดือนละ ${baht(specialPay)}`
      : `เดิม ${baht(salary - raised)} ${raised > 0 ? `เลื่อน ${baht(raised)} เป็น ${baht(salary)}` : 'ไม่ได้เลื่อน'}`
  return distinct([result, remark, arrears && formatArrears(sumMonthlyAmounts(arrears))])
}

const annexOf = ({subject, people}: OrderWithPeople): DocumentBlock[] => [
  headingBlock(subject),
  {
    kind: 'table',
    head: [numericCell('ที่'), documentCell('ชื่อ'), documentCell('ผล')],
    rows: people.map((each, at) => [
      numericCell(String(at + 1)),
      documentCell(each.name),
      documentCell(resultText(each)),
    ]),
  },
]

function factsOf(orders: OrderWithPeople[]): string {
  const peopleOf = (kind: string) => orders.flatMap((order) => (order.kind === kind ? order.people : []))
  const raised = peopleOf('salary')
  const special = peopleOf('special-pay')
  if (orders.some(isSalaryAmendment)) {
    const sums = orders.flatMap(({people}) => people.map(({arrears = []}) => sumMonthlyAmounts(arrears)))
    const total = (sign: number) => baht(sums.reduce((all, sum) => all + Math.max(0, sum * sign), 0))
    return `แก้ไขผล ${raised.length || special.length} รายการ คำนวณถึงวันที่ ${distinct(orders.map(({arrearsUntil}) => formatDay(arrearsUntil ?? '', 'th', 'long')))} ตกเบิกรวม ${total(1)} เรียกคืนรวม ${total(-1)} แยกรายเดือนไว้ในบัญชีแนบท้าย`
  }
  return distinct([
    raised[0] &&
      `${formatIncreaseHeadcount(raised, orders[0]?.pay)} ใช้เงินเลื่อนเดือนละ ${baht(sumIncreaseFigures(raised).raised)}`,
    special[0] && `ให้ค่าตอบแทนพิเศษ ${special.length} ราย เดือนละ ${baht(sumIncreaseFigures(special).specialPay)}`,
  ])
}

/**
 * Describes the budget and spending of each salary round separately, because budgets of different rounds must not be
 * added together.
 */
function budgetOf(orders: OrderWithPeople[]): string {
  const pools = [...new Map(orders.map((order) => [order.poolId, order])).values()]
  const rounds = [...Map.groupBy(pools, ({roundOn, pay}) => `${pay}รอบ ${formatDay(roundOn, 'th', 'long')}`)]
  const totals = rounds.map(([round, own]) => {
    const sum = (name: 'budget' | 'used') => baht(own.reduce((all, pool) => all + pool[name], 0))
    return `${round} ของ ${own.length} ส่วนราชการ มีวงเงิน ${sum('budget')} ใช้ทั้งสิ้น ${sum('used')}`
  })
  const over = pools
    .filter(({budget, used}) => used > budget)
    .map(({department, budget, used, funding}) =>
      distinct([`${department}เกินวงเงิน ${baht(used - budget)}`, funding && `(ที่มาของเงิน: ${funding})`]),
    )
  return [...totals, ...(over.length > 0 ? over : ['ไม่มีส่วนราชการใดเกินวงเงินของตน'])].join(' ')
}

/**
 * The headings of the memorandum's sections that state pay or appraisal results. These sections are hidden from users
 * who may not see pay.
 */
export const payRestrictedMemoHeadings = ['ข้อเท็จจริง', 'วงเงิน'] as const

const listFacts = (orders: OrderWithPeople[]): RequestFacts => ({
  เรื่อง: undefined,
  การกลั่นกรอง: orders.at(-1)?.screening ?? null,
  ข้อควรตรวจสอบ: distinct(orders.map(({warnings}) => warnings)),
  คำสั่ง: orders.map(({id, subject, budget, used, funding, arrearsUntil}) => ({
    id,
    เรื่อง: subject,
    วงเงิน: formatBaht(budget),
    ใช้เงิน: formatBaht(used),
    ที่มาของเงิน: (used > budget && funding) || null,
    ตกเบิกถึงวันที่: arrearsUntil ? formatDay(arrearsUntil, 'th', 'long') : null,
  })),
  บัญชีรายชื่อ: orders.flatMap(({people}) =>
    people.map(({id, name, salary, raised, specialPay, remark, arrears}) => ({
      id,
      ชื่อ: name,
      เลื่อน: formatBaht(raised),
      อัตราใหม่: salary === null ? null : formatBaht(salary),
      ค่าตอบแทนพิเศษ: salary === null ? formatBaht(specialPay) : null,
      หมายเหตุ: remark ?? null,
      ตกเบิก: arrears ? formatBaht(sumMonthlyAmounts(arrears)) : null,
    })),
  ),
})

const defaultWording = `
  ขอเสนอคำสั่ง{จังหวัด} เรื่อง {เรื่อง} เพื่อโปรดพิจารณา ดังนี้
  {ข้อเท็จจริง}
  {วงเงิน}
  {การกลั่นกรอง}
  {ข้อกฎหมาย}
  {ข้อควรตรวจสอบ}
  จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติ หากเห็นชอบโปรดลงนามในคำสั่งที่แนบมาพร้อมนี้`

export async function buildSalaryOrdersApprovalMemo(db: Reader, folder: readonly OrderTable[], formatName: FormatName) {
  const orders: OrderWithPeople[] = []
  for (const order of folder) orders.push(await readOrder(db, order, formatName))
  const [first] = orders as [OrderWithPeople]
  const days = distinct(
    orders.map(({roundOn}) => formatDay(roundOn, 'th', 'long')),
    ' และ ',
  )
  const pay = distinct(
    orders.map((order) => order.pay),
    'และ',
  )
  const subject =
    orders.length === 1
      ? first.subject
      : `${isSalaryAmendment(first) ? 'แก้ไขการ' : ''}เลื่อน${pay} รอบวันที่ ${days} รวม ${orders.length} ฉบับ`
  const cites = distinct(
    orders.flatMap((order) => [order.cites, order.resolutionCited]),
    ' และ',
  )
  // Each draft order has a note on the committee's review (screening) of the salary increases. Use the latest draft's
  // note, which says whether any amounts changed after that review.
  const annexes = orders.flatMap(annexOf)
  const body = buildBodyFromStandardWording({
    kind: salaryOrdersMemoWordingKey,
    unitId: first.unitId,
    shipped: defaultWording,
    required: {
      ข้อเท็จจริง: buildLabelledDocumentBlocks(payRestrictedMemoHeadings[0], factsOf(orders)),
      วงเงิน: buildLabelledDocumentBlocks(payRestrictedMemoHeadings[1], budgetOf(orders)),
      การกลั่นกรอง: buildLabelledDocumentBlocks('การกลั่นกรอง', orders.at(-1)?.screening ?? null),
      ข้อกฎหมาย: buildLabelledDocumentBlocks('ข้อกฎหมาย', cites),
      ข้อควรตรวจสอบ: buildLabelledDocumentBlocks('ข้อควรตรวจสอบก่อนลงนาม', distinct(orders.map(({warnings}) => warnings))),
    },
    optional: {จังหวัด: first.issuer, เรื่อง: subject},
    otherFacts: annexes.flatMap(blockToPlainLines),
  })
  return {
    title: `ขออนุมัติออกคำสั่ง ${subject}`,
    ...body,
    annexes,
    facts: {...listFacts(orders), รอบวันที่: days, ข้อกฎหมาย: cites},
  }
}
