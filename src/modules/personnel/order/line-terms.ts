// Builds the extra text printed for a line of a personnel order, such as the limits of a delegation or a new paying
// office. The text is saved when the order is submitted, and does not change afterwards.

import {type Deps, type Reader, translator} from '#core'
import {loadDelegableMatters} from '#services/mandates'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import {formatBaht, spellOutBahtAmount} from '#thai'
import {formatPositionName} from '../official/official.ts'
import type {PostingColumns} from '../tables.ts'
import {loadUnitLetterheads} from '../unit/unit-directory.ts'
import {type GrantedAuthority, parseGrantedAuthority} from './acting/acting.ts'
import {orderApprovalKindName} from './order.ts'
import type {OrderLineTable, OrderTable} from './tables.ts'
import {planDepartmentTransfers} from './transfer/transfer.store.ts'
import type {DepartmentAffiliation} from './transfer/transfer.ts'
import {loadValuesBeforeOrder} from './values-before.store.ts'
import {parseValuesBeforeOrder} from './values-before.ts'

/**
 * The extra wording printed for one line of a personnel order. `office` is the position whose authority the official
 * receives. `conditions` states the limits of that authority or, for a transfer, the new department and paying office.
 */
export type OrderLineAuthorityWording = {office: string; conditions: string}

const t = translator('th')

const phrases = (...parts: (string | null | undefined | false)[]): string => parts.filter(Boolean).join(' ')

const joinThaiList = (names: string[]): string =>
  names.length > 1 ? `${names.slice(0, -1).join(' ')} และ${names.at(-1)}` : names.join('')

/**
 * Describes the limits on the signing authority that a line of a personnel order grants: the document types, the
 * agencies and the maximum amount. Returns an empty string if the line grants no authority.
 */
export async function describeAuthorityLimits(
  deps: Deps,
  db: Reader,
  order: OrderTable,
  line: OrderLineTable,
): Promise<string> {
  const power = parseGrantedAuthority(line)
  if (!power) return ''
  const {office, matters, limit} = power
  const unitId = line.toUnitId ?? order.unitId
  const isWholeOffice = power.agencies.length === 0 && (unitId === order.unitId || office === 'unit-head')
  const agencies = power.agencies.length > 0 ? power.agencies : [unitId]
  const units = await loadUnitLetterheads(db, agencies)
  const kinds = await loadDelegableMatters(deps.modules)
  const labels = matters.map((matter) =>
    matter === orderApprovalKindName ? t('order.fullName') : t(kinds.get(matter)?.label ?? matter),
  )
  return phrases(
    matters.length > 0 ? `เฉพาะเรื่อง${joinThaiList(labels)}` : line.action === 'delegate' && 'ในทุกเรื่อง',
    !isWholeOffice && `ในส่วนของ${joinThaiList(agencies.map((id) => units.get(id) ?? ''))} รวมถึงหน่วยงานในสังกัด`,
    limit !== null && `ภายในวงเงินไม่เกิน ${formatBaht(limit)} บาท (${spellOutBahtAmount(limit)}) ต่อเรื่อง`,
  )
}

async function powerTerms(deps: Deps, db: Reader, order: OrderTable, line: OrderLineTable, power: GrantedAuthority) {
  const names = await loadOfficeNames(deps, db, line.toUnitId ?? order.unitId)
  const office = formatOfficePosition(power.office, {...names, office: `สำนักงาน${order.issuer}`})
  const {postings} = await loadValuesBeforeOrder(db, [line], order)
  const posting = (postings.get(line.officialId) ?? {}) as Partial<PostingColumns>
  // The order can add a clause that states under which position title the official will sign. Omit that clause if the
  // main sentence already has the title, either as the official's own position or as the one being assigned.
  const isNamed = [formatPositionName(posting), posting.positionTitle, office].some(
    (post) => post && [post, post.replace(/จังหวัด$/, order.issuer)].includes(power.position),
  )
  const limits = await describeAuthorityLimits(deps, db, order, line)
  return {office, conditions: phrases(limits, !isNamed && `โดยลงนามในตำแหน่ง${power.position}`)}
}

function belongingTerms(line: OrderLineTable, to: DepartmentAffiliation | undefined): OrderLineAuthorityWording {
  const department = line.toDepartment ?? to?.department
  const keeper = line.toRegisterKeeper ?? to?.registerKeeper
  const payer = line.toPayer ?? to?.payer
  const duties = [...(keeper ? [`${keeper}เป็นผู้เก็บทะเบียนประวัติ`] : []), ...(payer ? [`${payer}เป็นผู้เบิกจ่าย`] : [])]
  return {
    office: '',
    conditions: phrases(department && `สังกัด${department}`, duties.length > 0 && `โดยให้${joinThaiList(duties)}`),
  }
}

/**
 * Builds the extra wording for each line of a personnel order, such as the limits of a delegation, from current
 * records. The result is keyed by line ID.
 */
export async function buildCurrentOrderLineTerms(
  deps: Deps,
  db: Reader,
  order: OrderTable,
  lines: readonly OrderLineTable[],
) {
  const transfers = await planDepartmentTransfers(db, order, lines)
  const terms = new Map<string, OrderLineAuthorityWording>()
  for (const line of lines) {
    const power = parseGrantedAuthority(line)
    terms.set(
      line.id,
      power ? await powerTerms(deps, db, order, line, power) : belongingTerms(line, transfers.get(line.id)?.to),
    )
  }
  return terms
}

/**
 * Serialises the columns from which an order line's extra wording is generated. The result is saved with that wording
 * when the order is submitted. If it differs later, the line has changed and the saved wording is not used.
 */
export const serializeOrderLineWordingInputs = ({
  details,
  toDepartment,
  toRegisterKeeper,
  toPayer,
}: OrderLineTable): string => JSON.stringify([details, toDepartment, toRegisterKeeper, toPayer])

export function readSubmittedOrderLineTerms(line: OrderLineTable): OrderLineAuthorityWording {
  const {terms} = parseValuesBeforeOrder(line.eve ?? '{}')
  return terms?.source === serializeOrderLineWordingInputs(line) ? terms : belongingTerms(line, undefined)
}
