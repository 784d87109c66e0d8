// Hides pay in an order, its scans and its memorandum from users who may read the order but not its people's salaries.

import {type Ability, can, type Reader, translator} from '#core'
import type {ApprovalKind} from '#services/approvals'
import {blockToPlainLines, createRestrictedAmountMarker, type DocumentBlock, redactPassages} from '#services/documents'
import {toMandateKind} from './acting/acting.ts'
import {payRestrictedMemoHeadings} from './increase/increase.proposal.ts'
import {listOrderLines, officialsByIds, orderById} from './order.store.ts'
import {payHeadingSuffix} from './paper/paper.annex.ts'
import {listOrderOfficialIds, listOrderPayAmounts} from './pay-amounts.ts'
import type {OrderLineTable, OrderTable} from './tables.ts'

/**
 * Whether a personnel order's document may reveal someone's pay. An order about several people does, because its annex
 * lists their current pay. An order from another authority is assumed to, unless it only appoints someone to act or
 * sign for another.
 */
const showsPay = ({origin, salaryRoundId}: OrderTable, lines: readonly OrderLineTable[]): boolean =>
  salaryRoundId !== null ||
  lines.some(({toSalary}) => toSalary !== null) ||
  (origin === 'own' ? lines.length > 1 : lines.length === 0 || lines.some(({action}) => toMandateKind(action) === null))

async function seesPay(db: Reader, ability: Ability, order: OrderTable, officialIds: string[]): Promise<boolean> {
  if (can(ability, 'read', 'Official', {unitId: order.unitId}, 'salary')) return true
  // For an order issued by another authority, checking the people entered in Mukda is not enough, because its scan may
  // show other people's pay too. The user must therefore also have permission to draft orders.
  if (order.origin !== 'own' && !can(ability, 'draft', 'Order', order)) return false
  const people = await officialsByIds(db, officialIds)
  return [...people.values()].every((row) => can(ability, 'read', 'Official', row, 'salary'))
}

/** Returns a function that removes the old and new pay of an order's people from a text. */
async function payRemover(db: Reader, order: OrderTable | undefined): Promise<(text: string) => string> {
  const withhold = createRestrictedAmountMarker(order ? await listOrderPayAmounts(db, order) : [])
  return (text) => redactPassages(withhold(text), () => false)
}

/** Returns the reason for an order without the pay that this reader may not see. */
export async function redactOrderPreamble(db: Reader, ability: Ability, order: OrderTable) {
  if (!order.preamble || (await seesPay(db, ability, order, await listOrderOfficialIds(db, order))))
    return order.preamble
  return (await payRemover(db, order))(order.preamble)
}

/** Whether the order's paper shows pay that this reader may not see. */
export async function orderShowsRestrictedPay({db}: {db: Reader}, ability: Ability, id: string): Promise<boolean> {
  const order = await orderById(db, id)
  if (!order || (await redactOrderPreamble(db, ability, order)) !== order.preamble) return true
  const lines = await listOrderLines(db, id)
  const people = lines.map(({officialId}) => officialId)
  return showsPay(order, lines) && !(await seesPay(db, ability, order, people))
}

const amounts = /(?<!วงเงินไม่เกิน |[\d,.])[\d,.]+ บาท/g

/**
 * Matches amounts of money in the free text of an approval memorandum, so that pay can be redacted. It skips the
 * spending limit of a delegation, which is not pay.
 */
const amountsInProse = /(?<!วงเงินไม่เกิน |[\d๐-๙,.])(?:[\d๐-๙,.]+ ?บาท|[\d๐-๙]+,[\d๐-๙]{3}[\d๐-๙,.]*)/g

/** Removes the pay of an order's people, and any other amount that may be pay, from a text that others typed. */
export const redactPayInText = async (db: Reader, order: OrderTable, text: string): Promise<string> =>
  (await payRemover(db, order))(text.replace(amountsInProse, translator('th')('print.withheld')))

/**
 * Hides the pay amounts in an order's approval memorandum from users who may not see them. It edits the text saved at
 * submission instead of generating it again. An order that was returned to its author may have changed since then.
 */
export const redactPayInOrderMemo: ApprovalKind['redacted'] = async (db, ability, id, {document, names = {}}) => {
  const order = await orderById(db, id)
  const people = [...Object.keys(names), ...(order ? await listOrderOfficialIds(db, order) : [])]
  if (order && (await seesPay(db, ability, order, people))) return null
  const {opening, blocks, closing, attached} = document
  const withoutPay = await payRemover(db, order)
  const texts = [opening, ...[...blocks, ...(attached ?? [])].flatMap(blockToPlainLines), closing]
  const rows = [...blocks, ...(attached ?? [])].flatMap((block) => (block.kind === 'table' ? block.rows : []))
  const listsPay = order?.salaryRoundId || rows.length > 1 || rows.flat().some(({text}) => text.match(amounts))
  if (!listsPay && texts.every((text) => withoutPay(text) === text)) return null
  const hidden = translator('th')('print.withheld')
  // In a salary round's order, the last column holds each official's result. Hide it entirely, because even with the
  // amounts removed it would show who got no increase.
  const cellText = (text: string, isLast: boolean) =>
    isLast && order?.salaryRoundId ? hidden : text.replace(amounts, hidden)
  const prose = (text: string) => withoutPay(text.replace(amountsInProse, hidden))
  const redact = (block: DocumentBlock): DocumentBlock => {
    if (block.kind === 'labelled' && payRestrictedMemoHeadings.some((label) => label === block.label))
      return {...block, text: hidden}
    if (block.kind === 'text' && names.warnings?.includes(block.text)) return {...block, text: hidden}
    if (block.kind === 'text' || block.kind === 'heading') return {...block, text: prose(block.text)}
    if (block.kind !== 'table') return block
    const isPay = block.head.map(({text}) => text.endsWith(payHeadingSuffix))
    return {
      ...block,
      rows: block.rows.map((row) =>
        row.map((cell, at) => ({...cell, text: isPay[at] ? hidden : cellText(cell.text, cell === row.at(-1))})),
      ),
    }
  }
  return {
    ...document,
    opening: prose(opening),
    closing: prose(closing),
    blocks: blocks.map(redact),
    ...(attached && {attached: attached.map(redact)}),
  }
}
