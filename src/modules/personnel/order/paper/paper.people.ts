// Builds the text about the officials in a printed personnel order. A single official is described in the order's own
// text. Several officials are listed in an annex table.
import {markRestrictedPassage} from '#services/documents'
import {formatBaht, formatDay} from '#thai'
import {civilServant, formatPositionName} from '../../official/official.ts'
import type {PostingColumns} from '../../tables.ts'
import type {OrderLineAuthorityWording} from '../line-terms.ts'
import {
  appointmentOrderActions,
  grantsMandate,
  isCrossProvinceMove,
  isDepartureAction,
  listHistoriesChangedByOrderLine,
} from '../order.ts'
import {contractStaffCategory, parseRenewalDetails} from '../renewal/renewal.ts'
import type {OrderLineTable} from '../tables.ts'
import {dottedLinePlaceholder, joinOrderPhrases} from './paper.text.ts'

/**
 * An official as printed in an order. `posting`, `salary` and `oldUnit` are those of the day before the order takes
 * effect.
 */
export type PrintedOrderPerson = {
  line: OrderLineTable
  name: string
  personnelType: string
  posting: Partial<PostingColumns>
  salary: unknown
  oldUnit: string
  newUnit: string
  terms: OrderLineAuthorityWording
  isReinstated: boolean
  /** Set by `markHiredEmployees`. */
  isHired?: boolean
}

/** A government employee is hired by contract, and is not instated in the civil service. */
export const hiringSubject = `จ้าง${contractStaffCategory}`
const hiringPhrase = `เป็น${contractStaffCategory}ตามสัญญาจ้าง`

/**
 * Marks the people of an order that appoints only government employees. An order that was submitted in a civil
 * servant's wording (`frozenText`) keeps that wording.
 */
export function markHiredEmployees(people: PrintedOrderPerson[], frozenText?: string): PrintedOrderPerson[] {
  const hires = people.every(
    ({line, personnelType}) => line.action === 'instate' && personnelType === contractStaffCategory,
  )
  return hires && (frozenText?.includes(hiringPhrase) ?? true) ? people.map((it) => ({...it, isHired: true})) : people
}

const payWords: Record<string, string> = {พนักงานราชการ: 'ค่าตอบแทน', ลูกจ้างประจำ: 'ค่าจ้าง'}
export const salaryWord = 'เงินเดือน'
export const payWord = ({personnelType}: {personnelType: string}): string => payWords[personnelType] ?? salaryWord

const payText = (person: PrintedOrderPerson, satang: unknown): string =>
  typeof satang === 'number'
    ? `${payWord(person)} ${markRestrictedPassage(person.line.officialId, formatBaht(satang))} บาท`
    : ''

const prefixed = (prefix: string, text: string | null | undefined): string => (text ? prefix + text : '')

/** Whether the official is newly appointed or moves in, in which case the personnel file holds no previous position. */
export const isNewcomer = ({line}: PrintedOrderPerson): boolean =>
  line.action === 'instate' || line.action === 'move-in'

function formerPlace(person: PrintedOrderPerson): string {
  const {line, posting, oldUnit} = person
  if (isNewcomer(person)) return prefixed('เดิมสังกัด', line.otherOffice)
  return joinOrderPhrases(
    prefixed('ตำแหน่ง', formatPositionName(posting)),
    prefixed('ตำแหน่งเลขที่ ', posting.positionNumber),
    oldUnit,
  )
}

/** Formats the position that an entry assigns, taking from `current` any values that the entry leaves empty. */
function newPostText(line: OrderLineTable, current: Partial<PostingColumns>): string {
  const positionType = line.toPositionType ?? current.positionType ?? null
  const keptLevel = positionType === current.positionType ? current.positionLevel : null
  const positionTitle = line.toPositionTitle ?? current.positionTitle ?? null
  return joinOrderPhrases(
    formatPositionName({positionTitle, positionType, positionLevel: line.toPositionLevel ?? keptLevel ?? null}),
    prefixed('ประเภท', line.toPositionType),
    prefixed(
      'ตำแหน่งเลขที่ ',
      line.toPositionNumber ?? (line.action === 'instate' && !line.toUnitId ? current.positionNumber : null),
    ),
  )
}

/**
 * Returns the Thai phrase for where an order sends a person: the new position, office or unit. The phrase is printed
 * directly after the order's verb, with no space between them.
 */
function destination({line, posting, oldUnit, newUnit, terms}: PrintedOrderPerson): string {
  if (appointmentOrderActions.includes(line.action))
    return joinOrderPhrases(newPostText(line, posting), newUnit || oldUnit)
  if (line.action === 'second')
    return joinOrderPhrases(prefixed('ที่', newUnit), prefixed('ในหน้าที่', newPostText(line, {})))
  return line.action === 'move-out' ? prefixed('ที่', line.otherOffice) : terms.office
}

function conditions(person: PrintedOrderPerson): string {
  const {line, terms} = person
  return joinOrderPhrases(
    terms.conditions,
    prefixed('ตามสัญญาเลขที่ ', parseRenewalDetails(line)?.contractNumber),
    listHistoriesChangedByOrderLine(line).includes('salary') ? `ให้ได้รับ${payText(person, line.toSalary)}` : null,
  )
}

/**
 * Returns the Thai verb for a move: โอน (transfer) if the entry names a receiving department, and otherwise ย้าย
 * (reassign).
 */
export const getThaiMoveVerb = ({action, toDepartment}: OrderLineTable): string =>
  `${action === 'move-in' ? 'รับ' : ''}${toDepartment === null ? 'ย้าย' : 'โอน'}`

export function verbOf(person: PrintedOrderPerson): string {
  const {line, salary, isReinstated} = person
  if (person.isHired) return hiringPhrase
  if (isCrossProvinceMove(line.action)) return getThaiMoveVerb(line)
  if (line.action === 'instate') return isReinstated ? 'กลับเข้ารับราชการ' : 'เข้ารับราชการ'
  return `${(line.toSalary ?? 0) > Number(salary ?? 0) ? 'เลื่อน' : 'ปรับ'}${payWord(person)}`
}

const distinct = (texts: string[]): string => [...new Set(texts)].join('และ')

/**
 * Builds the values for the placeholders in a personnel order's main sentence, such as who is affected and how. A
 * person's name gets a leading space, as Thai requires. A common noun, such as 'civil servants', does not.
 */
export function buildOrderSentenceValues(people: PrintedOrderPerson[]) {
  const isOnProbation = people.every(({isReinstated, personnelType}) => !isReinstated && personnelType === civilServant)
  const common = {การดำเนินการ: distinct(people.map(verbOf)), probation: isOnProbation ? 'โดยให้ทดลองปฏิบัติหน้าที่ราชการ' : ''}
  const [first, second] = people
  if (!first) return {...common, บุคคล: ` ${dottedLinePlaceholder}`, รายละเอียด: ''}
  if (!second)
    return {
      ...common,
      บุคคล: ` ${joinOrderPhrases(first.name, formerPlace(first))}`,
      รายละเอียด: destination(first) + prefixed(' ', conditions(first)),
    }
  const office = people.every(({terms}) => terms.office === first.terms.office) ? first.terms.office : ''
  return {
    ...common,
    บุคคล: `${distinct(people.map(({personnelType}) => personnelType))} จำนวน ${people.length} ราย`,
    รายละเอียด: `${office} ดังบัญชีรายละเอียดแนบท้ายคำสั่งนี้`,
  }
}

const annexVerbs: Record<string, string> = {
  second: 'ช่วยราชการ',
  renew: 'ต่อสัญญาจ้าง',
  'end-contract': 'สิ้นสุดสัญญาจ้าง',
  'probation-passed': 'รับราชการต่อไป',
  'act-in': 'รักษาการในตำแหน่ง',
  'act-for': 'รักษาราชการแทน',
  delegate: 'ปฏิบัติราชการแทน',
}

function annexVerb(person: PrintedOrderPerson): string {
  const {action} = person.line
  if (action === 'move-out') return `${verbOf(person)}ไปรับราชการ`
  if (action === 'move-in') return `${verbOf(person)}มาดำรงตำแหน่ง`
  if (person.isHired) return `จ้าง${hiringPhrase} ในตำแหน่ง`
  if (action === 'instate') return `บรรจุ${verbOf(person)}ในตำแหน่ง`
  if (appointmentOrderActions.includes(action)) return 'ตำแหน่ง'
  return annexVerbs[action] ?? (isDepartureAction(action) ? 'พ้นจากราชการ' : '')
}

/** Says what an entry does that the annex's columns for position and pay do not show. */
export function describeAnnexEntry(person: PrintedOrderPerson, hasOwnVerb: boolean): string {
  const {line} = person
  const isAppointed = appointmentOrderActions.includes(line.action)
  return joinOrderPhrases(
    isAppointed ? (hasOwnVerb ? verbOf(person) : null) : annexVerb(person) + destination(person),
    conditions({...person, line: {...line, toSalary: null}}),
    line.untilOn && `ถึงวันที่ ${formatDay(line.untilOn, 'th', 'long')}`,
  )
}

/** Builds a row of the annex of four columns, with which earlier releases submitted orders. */
export function buildPrintedAnnexRow(person: PrintedOrderPerson) {
  const {line, name, salary} = person
  const showsPay = !isNewcomer(person) && !grantsMandate(line.action)
  return {
    place: String(line.place),
    name,
    was: joinOrderPhrases(formerPlace(person), showsPay ? payText(person, salary) : null) || '-',
    becomes: joinOrderPhrases(
      annexVerb(person) + destination(person),
      conditions(person),
      line.untilOn && `ถึงวันที่ ${formatDay(line.untilOn, 'th', 'long')}`,
    ),
  }
}

/** Names the people of a cancelled order. The phrase follows the citation of that order. */
export function describeCancelledPeople(people: PrintedOrderPerson[]): string {
  if (people.length === 0) return ''
  const annex = people.length > 1 ? ' ดังบัญชีรายละเอียดแนบท้ายคำสั่งนี้' : ''
  return ` ซึ่งเป็นคำสั่งเกี่ยวกับ${buildOrderSentenceValues(people).บุคคล}${annex}`
}

export const buildCancelledAnnexRow = (person: PrintedOrderPerson) => ({
  place: String(person.line.place),
  name: person.name,
  was: formerPlace(person) || '-',
  becomes: 'ยกเลิกคำสั่งเดิม',
})
