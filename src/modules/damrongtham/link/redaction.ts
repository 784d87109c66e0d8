// Redacts third-party data in a matter's referral letters and in the replies to them.

import {hasChangedFields, type Reader, type Tx} from '#core'
import {deleteRecordEmailContent} from '#services/dispatch'
import {fileById, removeFile} from '#services/files'
import {redactionMark} from '#thai'
import {listLetterHeads, listLetterWordings, redactLetters} from '../letters/letters.store.ts'
import type {MatterTable} from '../matter/tables.ts'
import {listMatterReferrals, listReferralEntries, referralEntity, referralEntries} from './link.store.ts'
import {parseEnclosedFileIds} from './link.ts'
import {recallReferralApprovalRequest} from './lock.ts'

/**
 * Redacts text in the referrals of a locked matter. A changed letter that awaits signature is recalled, because it no
 * longer matches what was submitted.
 */
export async function redactReferrals(tx: Tx, matterId: string, hide: (text: string) => string): Promise<void> {
  for (const link of await listMatterReferrals(tx.db, matterId)) {
    const text = {
      title: hide(link.title).slice(0, 240),
      what: hide(link.what),
      spot: link.spot && hide(link.spot),
      enclosures: link.enclosures && hide(link.enclosures),
    }
    const touched = (await listReferralEntries(tx.db, [link.id])).filter(
      ({words: text}) => text !== null && hide(text) !== text,
    )
    for (const entry of touched) await referralEntries.update(tx, entry, {words: hide(entry.words ?? '')})
    const isChanged = (await redactLetters(tx.db, [link.id], hide)) || hasChangedFields(link, text)
    if (touched.length === 0 && !isChanged) continue
    if (isChanged) await deleteRecordEmailContent(tx.db, link.id)
    await referralEntity.change(
      tx,
      link,
      {...text, ...(isChanged && (await recallReferralApprovalRequest(tx, link)))},
      'hidden',
    )
  }
}

/**
 * Whether the wording or a head of a referral's letters has been redacted. The archived copies still contain the original text.
 */
export const hasRedactedReferralWording = async (db: Reader, linkId: string): Promise<boolean> =>
  (await listLetterWordings(db, [linkId])).some(({wording}) => wording?.includes(redactionMark)) ||
  (await listLetterHeads(db, [linkId])).some(({texts}) => texts.some(([, text]) => text.includes(redactionMark)))

/**
 * Removes enclosures from the referrals of a locked matter. `fileIds` identifies the enclosed copies or their
 * originals, or is 'all'.
 */
export async function removeReferralEnclosures(
  tx: Tx,
  {id, joinedToId}: MatterTable,
  fileIds: readonly string[] | 'all',
): Promise<void> {
  const isDropped = (pair: string[]) => fileIds === 'all' || pair.some((each) => fileIds.includes(each))
  for (const link of await listMatterReferrals(tx.db, joinedToId ?? id)) {
    const dropped = parseEnclosedFileIds(link).filter(isDropped)
    if (dropped.length === 0) continue
    for (const [, copyId] of dropped) if (await fileById(tx.db, copyId)) await removeFile(tx, copyId)
    await deleteRecordEmailContent(tx.db, link.id)
    const enclosedFiles = JSON.stringify(
      Object.fromEntries(parseEnclosedFileIds(link).filter((pair) => !isDropped(pair))),
    )
    await referralEntity.change(
      tx,
      link,
      {enclosedFiles, ...(await recallReferralApprovalRequest(tx, link))},
      'enclosed',
    )
  }
}
