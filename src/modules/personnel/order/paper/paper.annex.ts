// The annex (บัญชีแนบท้าย) of an order about several people, with a column for each former and new value.
import {type DocumentBlock, markRestrictedPassage} from '#services/documents'
import {formatBaht} from '#thai'
import {formatPositionLevel} from '../../official/official.ts'
import {appointmentOrderActions, grantsMandate, listHistoriesChangedByOrderLine} from '../order.ts'
import {describeAnnexEntry, isNewcomer, type PrintedOrderPerson, payWord, verbOf} from './paper.people.ts'
import {joinOrderPhrases} from './paper.text.ts'

export type OrderAnnexTable = Extract<DocumentBlock, {kind: 'table'}>

/**
 * The key in a request's `names` that marks an order as submitted with this annex. An order of an earlier release keeps
 * its annex of four columns.
 */
export const annexColumnsMark = 'annexInColumns'

/** Ends the heading of each column of pay. */
export const payHeadingSuffix = '\n(บาท)'

type Post = Partial<Record<'post' | 'number' | 'level' | 'pay', string | null | undefined>>

const formatPay = ({line}: PrintedOrderPerson, satang: unknown) =>
  typeof satang === 'number' ? markRestrictedPassage(line.officialId, formatBaht(satang)) : null

const onSeparateLines = (...parts: (string | null | undefined)[]): string => parts.filter(Boolean).join('\n')

function describeFormerPost(person: PrintedOrderPerson): Post {
  const {line, posting, oldUnit, salary} = person
  if (isNewcomer(person)) return {post: line.otherOffice}
  return {
    post: onSeparateLines(posting.positionTitle, oldUnit),
    number: posting.positionNumber,
    level: formatPositionLevel(posting.positionType ?? null, posting.positionLevel ?? null),
    pay: grantsMandate(line.action) ? null : formatPay(person, salary),
  }
}

/** An appointment keeps the values that its entry leaves empty, but a number belongs to its unit. */
function describeNewPost(person: PrintedOrderPerson): Post {
  const {line, posting, oldUnit, newUnit} = person
  const pay = listHistoriesChangedByOrderLine(line).includes('salary') ? formatPay(person, line.toSalary) : null
  if (!appointmentOrderActions.includes(line.action)) return {pay}
  const type = line.toPositionType ?? posting.positionType ?? null
  const keptLevel = type === posting.positionType ? posting.positionLevel : null
  const staysInUnit = line.action !== 'move-in' && (line.toUnitId ?? posting.unitId) === posting.unitId
  return {
    post: onSeparateLines(line.toPositionTitle ?? posting.positionTitle, newUnit || oldUnit),
    number: line.toPositionNumber ?? (staysInUnit ? posting.positionNumber : null),
    level: joinOrderPhrases(
      formatPositionLevel(type, line.toPositionLevel ?? keptLevel ?? null),
      !isNewcomer(person) || !type || type === 'อำนวยการ' || type === 'บริหาร' ? null : `(ประเภท${type})`,
    ),
    pay: pay ?? (isNewcomer(person) ? null : 'คงเดิม'),
  }
}

/**
 * Builds the annex from an order's people, without the columns that are empty for everybody. Amounts are restricted
 * passages. With `isCancelled`, the people are those of the order that is being cancelled.
 */
export function buildOrderAnnexTable(
  people: readonly PrintedOrderPerson[],
  {withPay, isCancelled = false}: {withPay: boolean; isCancelled?: boolean},
): OrderAnnexTable {
  const pay = [...new Set(people.map(payWord))].join('/')
  // The order's sentence has one verb for everybody, so a row needs its own only if they differ.
  const hasOwnVerb = new Set(people.filter(isNewcomer).map(verbOf)).size > 1
  const postColumns = (side: string, posts: Post[]) => [
    {heading: `ตำแหน่งและสังกัด${side}`, texts: posts.map(({post}) => post)},
    {heading: `เลขที่${side}`, texts: posts.map(({number}) => number)},
    {heading: `ระดับ${side}`, texts: posts.map(({level}) => level)},
    {heading: pay + side + payHeadingSuffix, texts: withPay ? posts.map((post) => post.pay) : [], isNumber: true},
  ]
  const columns: {heading: string; texts: (string | null | undefined)[]; isNumber?: boolean}[] = [
    {heading: 'ที่', texts: people.map(({line}) => String(line.place)), isNumber: true},
    {heading: 'ชื่อ–นามสกุล', texts: people.map(({name}) => name)},
    ...postColumns('เดิม', people.map(describeFormerPost)),
    ...postColumns('ใหม่', isCancelled ? [] : people.map(describeNewPost)),
    {
      heading: 'รายละเอียด',
      texts: people.map((person) => (isCancelled ? 'ยกเลิกคำสั่งเดิม' : describeAnnexEntry(person, hasOwnVerb))),
    },
  ].filter(({texts}) => texts.some(Boolean))
  return {
    kind: 'table',
    head: columns.map(({heading, isNumber = false}) => ({text: heading, number: isNumber})),
    rows: people.map((_, at) =>
      columns.map(({texts, isNumber = false}) => ({text: texts[at] || '-', number: isNumber})),
    ),
  }
}
