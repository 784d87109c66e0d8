// The sentences of orders that were proposed before wording could be edited. Such an order may already be signed in ink,
// so these sentences must never change.
import {translator} from '#core'
import {markRestrictedPassage} from '#services/documents'
import {addDays, addMonths, formatBaht, formatDay} from '#thai'
import {formatPositionName} from '../../official/official.ts'
import {describeGrantedAuthority} from '../acting/acting.ts'
import {formatOrderNumber} from '../order.ts'
import {formatOrderKind} from '../reinstatement.ts'
import {formatRenewalContractNumber} from '../renewal/renewal.ts'
import type {OrderTable} from '../tables.ts'
import type {PrintedOrderPerson} from './paper.people.ts'
import {formatNewPosition, joinOrderPhrases} from './paper.text.ts'
import type {PrintedOrderContent} from './paper.wording.ts'

const t = translator('th')

const baht = (satang: unknown, officialId: string): string =>
  typeof satang === 'number' ? markRestrictedPassage(officialId, formatBaht(satang)) : ''

function newPlace({line, posting, newUnit}: PrintedOrderPerson) {
  const {untilOn, details} = line
  const unit = line.action === 'move-out' ? (line.otherOffice ?? '') : newUnit
  const power = details === null ? null : describeGrantedAuthority(line, unit, t)
  const contract = details === null ? null : formatRenewalContractNumber(line, t)
  return {
    post: joinOrderPhrases(formatNewPosition(line, posting), power),
    number: line.toPositionNumber ?? '',
    unit: power === null ? unit : '',
    more: joinOrderPhrases(
      contract,
      line.action === 'move-in' && line.otherOffice ? `(เดิมสังกัด${line.otherOffice})` : null,
      untilOn === null ? null : `ถึงวันที่ ${formatDay(untilOn, 'th', 'long')}`,
    ),
  }
}

function itemOf(person: PrintedOrderPerson) {
  const {line, name, posting, salary, oldUnit} = person
  const movesIn = line.action === 'move-in'
  return {
    place: String(line.place),
    name,
    old: movesIn
      ? {post: '', number: '', unit: ''}
      : {post: formatPositionName(posting), number: posting.positionNumber ?? '', unit: oldUnit},
    oldPay: movesIn ? '' : baht(salary, line.officialId),
    next: newPlace(person),
    nextPay: baht(line.toSalary, line.officialId),
  }
}

type Item = ReturnType<typeof itemOf>

function typedText(kind: string, items: Item[]): string {
  if (items.length > 1) return `${kind}บุคลากร จำนวน ${items.length} ราย ดังบัญชีรายละเอียดแนบท้ายคำสั่งนี้`
  return items[0] ? sentenceOf(items[0], kind) : kind
}

export function buildLegacyOrderText(order: OrderTable, {people, original, roundResult}: PrintedOrderContent) {
  const {issuer, effectiveOn, cites, resolutionCited} = order
  const items = people.map(itemOf)
  const isReinstatement = people.length > 0 && people.every(({isReinstated}) => isReinstated)
  const text = roundResult ?? `ให้${typedText(formatOrderKind(order.kind, isReinstatement, t), items)}`
  const untilOn = order.kind === 'special-pay' ? addDays(addMonths(effectiveOn, 6), -1) : null
  const grounds = [
    ...(cites === null ? [] : [`อาศัยอำนาจตาม ${cites}`]),
    ...(resolutionCited === null ? [] : [`${cites === null ? 'ตาม' : 'และ'}${resolutionCited}`]),
  ]
  const undone = original ? `คำสั่ง${original.issuer} ที่ ${formatOrderNumber(original)} เรื่อง ${original.subject}` : ''
  return {
    opening: joinOrderPhrases(
      ...grounds,
      `${grounds.length === 0 ? issuer : 'จึง'}มีคำสั่ง${undone === '' ? text : `${order.kind === 'cancel' ? 'ยกเลิก' : 'แก้ไข'} ${undone}`}`,
    ),
    also: undone !== '' && items.length > 0 ? `${order.salaryRoundId ? 'เฉพาะราย ' : ''}โดย${text}` : null,
    from: `ทั้งนี้ ตั้งแต่วันที่ ${formatDay(effectiveOn, 'th', 'long')} ${untilOn ? `ถึงวันที่ ${formatDay(untilOn, 'th', 'long')}` : 'เป็นต้นไป'}`,
    rows: items.map(rowOf),
  }
}

const formatPositionNumber = (number: string): string => (number === '' ? '' : `ตำแหน่งเลขที่ ${number}`)
const formatSalary = (pay: string): string => (pay === '' ? '' : `เงินเดือน ${pay} บาท`)

const sentenceOf = ({name, old, next, nextPay}: Item, kind: string): string => {
  const place = (of: Omit<Item['old'], 'more'>) => joinOrderPhrases(of.post, formatPositionNumber(of.number), of.unit)
  // Mention the new position only if it differs from the old one. They can be equal, because a new recruit may already
  // be registered in the position that the order assigns.
  const goes = place(next) !== '' && place(next) !== place(old)
  return joinOrderPhrases(
    kind,
    name,
    old.post === '' ? null : `ตำแหน่ง ${place(old)}`,
    goes ? `ไปดำรงตำแหน่งหรือปฏิบัติหน้าที่ ${place(next)}` : null,
    formatSalary(nextPay) === '' ? null : `ได้รับ${formatSalary(nextPay)}`,
    next.more,
  )
}

const rowOf = ({place, name, old, oldPay, next, nextPay}: Item) => ({
  place,
  name,
  was: joinOrderPhrases(old.post, formatPositionNumber(old.number), old.unit, formatSalary(oldPay)),
  becomes: joinOrderPhrases(next.post, formatPositionNumber(next.number), next.unit, formatSalary(nextPay), next.more),
})
