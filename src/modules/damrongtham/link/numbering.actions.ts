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
import {assertSignedBetween, type LetterNumbering, letterNumberingReason} from '../letters/numbering.ts'
import {recomputeLink} from './entry.actions.ts'
import {isLinkAct, linkActs} from './entry.ts'
import {linkLetterTemplate, linkReminderTemplate} from './letter.paper.ts'
import {linkEntries, linkEntryById, listLinkEntries, serviceLinks} from './link.store.ts'
import {linkSubject} from './link.ts'
import {lockLink} from './lock.ts'

/** The length of the column that holds a reminder's number. */
const maxReminderNumberLength = 60

/**
 * Archives a new version of a letter or reminder with the new number and date. The text and the signer are copied
 * unchanged from the last archived version.
 */
async function archiveNumbered(tx: Tx, deps: Deps, template: DocumentTemplate, id: string, numbered: LetterNumbering) {
  const {letter, signedOn} = numbered
  // A model archived by an earlier release lacks some fields that the current view needs.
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
 * @throws Refusal invalid if the date is before the signature, or after a reply or reminder
 */
export async function renumberLinkLetter(tx: Tx, deps: Deps, id: string, numbered: LetterNumbering): Promise<void> {
  const {link} = await lockLink(tx, id)
  tx.require('edit', linkSubject, link)
  const changes = {letter: numbered.letter, sentOn: numbered.signedOn}
  if (!hasChangedFields(link, changes)) return
  const [request] = await listRecordDecisions(tx.db, linkSubject, id)
  const [firstFollowedOn] = (await listLinkEntries(tx.db, [id]))
    .filter(({kind}) => kind === 'reminder' || (isLinkAct(kind) && linkActs[kind].by === 'answer'))
    .map(({onDay}) => onDay)
    .sort()
  assertSignedBetween(request?.closedOn ?? link.sentOn, changes.sentOn, firstFollowedOn)
  await serviceLinks.change(tx, link, changes, 'corrected', {reason: letterNumberingReason})
  if (changes.sentOn !== link.sentOn) await recomputeLink(tx, deps, id, letterNumberingReason)
  await archiveNumbered(tx, deps, linkLetterTemplate, id, numbered)
}

/**
 * Sets a reminder's number and date.
 * @throws Refusal invalid if the number is too long, or the date is before the reminder was issued
 */
export async function renumberLinkReminder(tx: Tx, deps: Deps, id: string, numbered: LetterNumbering): Promise<void> {
  const {link} = await lockLink(tx, orNotFound(await linkEntryById(tx.db, id)).linkId)
  tx.require('edit', linkSubject, link)
  const entry = await linkEntries.locked(tx, id, null)
  const changes = {letter: numbered.letter, onDay: numbered.signedOn}
  if (!hasChangedFields(entry, changes)) return
  if (changes.letter.length > maxReminderNumberLength)
    throw invalidField('letter', 'form.tooLong', {max: maxReminderNumberLength})
  const [first] = await listDocumentEditions(tx.db, linkReminderTemplate.name, id)
  assertSignedBetween(first?.issuedOn ?? entry.onDay, changes.onDay)
  await linkEntries.change(tx, entry, changes, 'entry-corrected', {unitId: link.unitId, reason: letterNumberingReason})
  await archiveNumbered(tx, deps, linkReminderTemplate, id, numbered)
}
