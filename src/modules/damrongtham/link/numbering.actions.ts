// Replaces the number and date that Mukda gave a referral letter or reminder with those assigned by the office's
// registry.
import {type Deps, hasChangedFields, type Tx} from '#core'
import {invalidField, orNotFound} from '#lib'
import {listRecordDecisions} from '#services/approvals'
import {
  archiveIssuedDocument,
  type DocumentTemplate,
  listDocumentEditions,
  loadLastEditionModel,
} from '#services/documents'
import {formatDay} from '#thai'
import {assertNotSignedBefore, type LetterNumberAndDate, letterNumberingReason} from '../letters/numbering.ts'
import {recomputeReferral} from './entry.actions.ts'
import {referralLetterTemplate, referralReminderTemplate} from './letter.paper.ts'
import {referralEntity, referralEntries, referralEntryById} from './link.store.ts'
import {referralSubject} from './link.ts'
import {lockReferral} from './lock.ts'

/** The length of the column that holds a reminder's number. */
const maxReminderNumberLength = 60

/**
 * Archives a new version of a letter or reminder with the new number and date. The text and the signer are copied
 * unchanged from the last archived version.
 */
async function archiveNumbered(
  tx: Tx,
  deps: Deps,
  template: DocumentTemplate,
  id: string,
  numbered: LetterNumberAndDate,
) {
  const {letter, signedOn} = numbered
  // Letter data archived by an older version of Mukda lacks some fields that the current template needs. Build the data
  // afresh to fill those gaps.
  const current = orNotFound(await template.draw(deps, tx.db, id)).model
  const archived = await loadLastEditionModel<object>(tx.db, template.name, id)
  const model = {...current, isOfficeLetter: false, ...archived, letter, date: formatDay(signedOn, 'th', 'long')}
  await archiveIssuedDocument(tx, deps, {...template, draw: async () => ({model, named: []})}, id, {
    on: signedOn,
    reason: letterNumberingReason,
    isSamePaper: true,
  })
}

/**
 * Sets a referral letter's number and date, and recalculates its deadlines.
 * @throws Refusal invalid if the date is before the signature
 */
export async function renumberReferralLetter(
  tx: Tx,
  deps: Deps,
  id: string,
  numbered: LetterNumberAndDate,
): Promise<void> {
  const {link} = await lockReferral(tx, id)
  tx.require('edit', referralSubject, link)
  const changes = {letter: numbered.letter, sentOn: numbered.signedOn}
  if (!hasChangedFields(link, changes)) return
  const [request] = await listRecordDecisions(tx.db, referralSubject, id)
  assertNotSignedBefore(request?.closedOn ?? link.sentOn, changes.sentOn)
  await referralEntity.change(tx, link, changes, 'corrected', {reason: letterNumberingReason})
  if (changes.sentOn !== link.sentOn) await recomputeReferral(tx, deps, id, letterNumberingReason)
  await archiveNumbered(tx, deps, referralLetterTemplate, id, numbered)
}

/**
 * Sets a reminder's number and date.
 * @throws Refusal invalid if the number is too long, or the date is before the reminder was issued
 */
export async function renumberReferralReminder(
  tx: Tx,
  deps: Deps,
  id: string,
  numbered: LetterNumberAndDate,
): Promise<void> {
  const {link} = await lockReferral(tx, orNotFound(await referralEntryById(tx.db, id)).linkId)
  tx.require('edit', referralSubject, link)
  const entry = await referralEntries.locked(tx, id, null)
  const changes = {letter: numbered.letter, onDay: numbered.signedOn}
  if (!hasChangedFields(entry, changes)) return
  if (changes.letter.length > maxReminderNumberLength)
    throw invalidField('letter', 'form.tooLong', {max: maxReminderNumberLength})
  const [first] = await listDocumentEditions(tx.db, referralReminderTemplate.name, id)
  assertNotSignedBefore(first?.issuedOn ?? entry.onDay, changes.onDay)
  await referralEntries.change(tx, entry, changes, 'entry-corrected', {
    unitId: link.unitId,
    reason: letterNumberingReason,
  })
  await archiveNumbered(tx, deps, referralReminderTemplate, id, numbered)
}
