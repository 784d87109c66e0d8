// Records and withdraws an agency's reply through the actions of its single findings.

import type {Deps, ReasonOnlyInput, RunnableCorrection, Tx} from '#core'
import {orNotFound, Refusal} from '#lib'
import {type DatedSignature, loadSignatureHandler, withdrawPaperEntries} from '#services/signatures'
import {formatBaht} from '#thai'
import type {Input} from '#web'
import {type letterFields, recordLetterForFindings} from '../../fieldwork/stage/response-letter.ts'
import {recordProgressLetter, recordStatementLetter} from '../../from-paper/letter.actions.ts'
import {lockFindingForFollowUp} from '../finding/follow-up/follow-up.actions.ts'
import {addReceipt} from '../finding/receipt/receipt.actions.ts'
import {listFindingReceipts} from '../finding/receipt/receipt.store.ts'
import {findReplyWithEntry, listAgencyReplies} from './agency-reply.store.ts'
import {findRepeatedReceipt, isRowBlank, type ReplyRow, toResponseRow} from './agency-reply.ts'

/** Builds the text of a step whose row states nothing but a receipt. */
const describeReceipt = (amount: number) => `แจ้งการส่งเงินคืน ${formatBaht(amount)} บาท`

/** Records what a letter says about each finding. A blank row is skipped, and so is a receipt that is already stored. */
export async function recordAgencyReply(
  tx: Tx,
  deps: Deps,
  {rows, ...letter}: Input<typeof letterFields> & {rows: readonly ReplyRow[]},
): Promise<void> {
  for (const row of rows.filter((each) => !isRowBlank(each))) {
    const {key: id, percent = null, words, returned, receiptOn, reference = null} = row
    const lock = () => lockFindingForFollowUp(tx, id, 'follow-up', null)
    await recordLetterForFindings(tx, deps, [await lock()], {...letter, rows: toResponseRow(row)})
    if (!words && !returned) continue
    const report = {...letter, words: words ?? describeReceipt(returned ?? 0), version: (await lock()).version}
    const followUpId = await (percent === null
      ? recordStatementLetter(tx, deps, id, report)
      : recordProgressLetter(tx, deps, id, {...report, percent}))
    if (!returned || findRepeatedReceipt(row, await listFindingReceipts(tx.db, id))) continue
    await addReceipt(tx, {
      findingId: id,
      followUpId,
      receivedOn: receiptOn ?? letter.doneOn,
      amount: returned,
      reference,
    })
  }
}

/**
 * Withdraws all entries of the reply that has the target entry, with their receipts. The target's parent is any finding
 * of the agency.
 * @throws Refusal conflict, naming the finding on which a later step must be undone first
 */
export const agencyReplyWithdrawal: RunnableCorrection<DatedSignature, ReasonOnlyInput, void> = {
  version: 'none',
  async run(tx, deps, target, {reason}) {
    const replies = await listAgencyReplies(
      tx.db,
      await lockFindingForFollowUp(tx, target.parentId ?? '', 'follow-up', null),
    )
    for (const entry of orNotFound(findReplyWithEntry(replies, target.id)).toReversed()) {
      const {act, subject, subjectId: id, partId} = entry
      const {title} = await lockFindingForFollowUp(tx, id, 'follow-up', null)
      await withdrawPaperEntries(tx, {act, subject, id, partId: partId ?? ''}, reason)
      const handler = await loadSignatureHandler(deps.modules, act)
      await handler.withdraw?.(tx, entry, reason, deps).catch((error) => {
        if (!(error instanceof Refusal) || error.kind !== 'conflict') throw error
        throw new Refusal('conflict', {key: 'agencyReply.problem.notWithdrawn', values: {title, why: error.reason.key}})
      })
    }
  },
}
