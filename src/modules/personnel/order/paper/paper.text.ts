// The sentences of a printed order.
import {type Day, formatDay} from '#thai'
import {orderPath, writtenOrder} from '../order.ts'
import type {OrderTable} from '../tables.ts'

export const dots = '................'

export const joined = (...parts: (string | null | undefined)[]): string => parts.filter(Boolean).join(' ')

type Item = {
  place: string
  name: string
  old: {post: string; number: string; unit: string}
  oldPay: string
  next: {post: string; number: string; unit: string; more: string}
  nextPay: string
}

export function typedText(kind: string, items: Item[]): string {
  if (items.length > 1) return `${kind}บุคลากร จำนวน ${items.length} ราย ดังบัญชีรายละเอียดแนบท้ายคำสั่งนี้`
  return items[0] ? sentenceOf(items[0], kind) : kind
}

type Ruling = {text: string; untilOn: Day | null}

export function documentOf(
  order: OrderTable,
  {text, untilOn}: Ruling,
  items: Item[],
  original: OrderTable | undefined,
) {
  const {issuer, number, numberYear, subject, effectiveOn, orderedOn, cites, resolutionCited} = order
  const grounds = [
    ...(cites === null ? [] : [`อาศัยอำนาจตาม ${cites}`]),
    ...(resolutionCited === null ? [] : [`${cites === null ? 'ตาม' : 'และ'}${resolutionCited}`]),
  ]
  const written = `ที่ ${number ?? dots} / ${numberYear ?? dots}`
  const undone = original ? `คำสั่ง${original.issuer} ที่ ${writtenOrder(original)} เรื่อง ${original.subject}` : ''
  const hasAnnex = items.length > 1 || order.salaryRoundId !== null
  return {
    title: joined('คำสั่ง', issuer, 'เรื่อง', subject),
    crumbs: [],
    back: orderPath(order.id),
    head: `คำสั่ง${issuer}`,
    written,
    subject: `เรื่อง ${subject}`,
    opening: joined(
      ...grounds,
      `${grounds.length === 0 ? issuer : 'จึง'}มีคำสั่ง${undone === '' ? text : `${order.kind === 'cancel' ? 'ยกเลิก' : 'แก้ไข'} ${undone}`}`,
    ),
    also: undone !== '' && items.length > 0 ? `${order.salaryRoundId ? 'เฉพาะราย ' : ''}โดย${text}` : null,
    from: `ทั้งนี้ ตั้งแต่วันที่ ${formatDay(effectiveOn, 'th', 'long')} ${untilOn ? `ถึงวันที่ ${formatDay(untilOn, 'th', 'long')}` : 'เป็นต้นไป'}`,
    ordered: `สั่ง ณ วันที่ ${orderedOn === null ? dots : formatDay(orderedOn, 'th', 'long')}`,
    signer: order.signedByName ?? '                                              ',
    post: order.signedByPost ?? `ผู้ว่าราชการ${issuer}`,
    annex: hasAnnex ? {title: `บัญชีรายละเอียดแนบท้ายคำสั่ง${issuer} ${written}`, items: items.map(rowOf)} : null,
  }
}

const numbered = (number: string): string => (number === '' ? '' : `ตำแหน่งเลขที่ ${number}`)
const paid = (pay: string): string => (pay === '' ? '' : `เงินเดือน ${pay} บาท`)

const sentenceOf = ({name, old, next, nextPay}: Item, kind: string): string => {
  const place = (of: Omit<Item['old'], 'more'>) => joined(of.post, numbered(of.number), of.unit)
  // whoever enters service may be in the register already, in the post that the order gives him
  const goes = place(next) !== '' && place(next) !== place(old)
  return joined(
    kind,
    name,
    old.post === '' ? null : `ตำแหน่ง ${place(old)}`,
    goes ? `ไปดำรงตำแหน่งหรือปฏิบัติหน้าที่ ${place(next)}` : null,
    paid(nextPay) === '' ? null : `ได้รับ${paid(nextPay)}`,
    next.more,
  )
}

const rowOf = ({place, name, old, oldPay, next, nextPay}: Item) => ({
  place,
  name,
  was: joined(old.post, numbered(old.number), old.unit, paid(oldPay)),
  becomes: joined(next.post, numbered(next.number), next.unit, paid(nextPay), next.more),
})
