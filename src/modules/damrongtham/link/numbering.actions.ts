// Replaces the number and date that Mukda gave a referral letter or reminder with those assigned by the office's
// registry.
import {type Deps, differs, type Tx} from '#core'
import {invalidField, orNotFound} from '#lib'
import {decisionsOf} from '#services/approvals'
import {archiveIssued, type DocumentTemplate, editionsOf, lastModel} from '#services/documents'
import {formatDay} from '#thai'
import {assertSignedBetween, type Numbered, numberingReason as reason} from '../letters/numbering.ts'
import {recomputeLink} from './entry.actions.ts'
import {acts, isAct} from './entry.ts'
import {letterForm, reminderForm} from './letter.paper.ts'
import {entries, entriesOf, entryById, links} from './link.store.ts'
import {linkSubject} from './link.ts'
import {lockLink} from './lock.ts'

/** The length of the column that holds a reminder's number. */
const maxReminderNumberLength = 60

/** Archives a further edition with the new number and date. Its text and signer stay as they were archived. */
async function archiveNumbered(tx: Tx, deps: Deps, template: DocumentTemplate, id: string, numbered: Numbered) {
  const {letter, signedOn} = numbered
  // A model archived by an earlier release lacks some fields that the current view needs.
  const current = orNotFound(await template.draw(deps, tx.db, id)).model
  const archived = await lastModel<object>(tx.db, template.name, id)
  const model = {...current, isOfficeLetter: false, ...archived, letter, date: formatDay(signedOn, 'th', 'long')}
  await archiveIssued(tx, deps, {...template, draw: async () => ({model, named: []})}, id, {
    on: signedOn,
    reason,
    isSamePaper: true,
  })
}

/**
 * Sets a referral letter's number and date, and recalculates its deadlines.
 * @throws Refusal invalid if the date is before the signature, or after a reply or reminder
 */
export async function numberLetter(tx: Tx, deps: Deps, id: string, numbered: Numbered): Promise<void> {
  const {link} = await lockLink(tx, id)
  tx.require('edit', linkSubject, link)
  const changes = {letter: numbered.letter, sentOn: numbered.signedOn}
  if (!differs(link, changes)) return
  const [request] = await decisionsOf(tx.db, linkSubject, id)
  const [firstFollowedOn] = (await entriesOf(tx.db, [id]))
    .filter(({kind}) => kind === 'reminder' || (isAct(kind) && acts[kind].by === 'answer'))
    .map(({onDay}) => onDay)
    .sort()
  assertSignedBetween(request?.closedOn ?? link.sentOn, changes.sentOn, firstFollowedOn)
  await links.change(tx, link, changes, 'corrected', {reason})
  if (changes.sentOn !== link.sentOn) await recomputeLink(tx, deps, id, reason)
  await archiveNumbered(tx, deps, letterForm, id, numbered)
}

/**
 * Sets a reminder's number and date.
 * @throws Refusal invalid if the number is too long, or the date is before the reminder was issued
 */
export async function numberReminder(tx: Tx, deps: Deps, id: string, numbered: Numbered): Promise<void> {
  const {link} = await lockLink(tx, orNotFound(await entryById(tx.db, id)).linkId)
  tx.require('edit', linkSubject, link)
  const entry = await entries.locked(tx, id, null)
  const changes = {letter: numbered.letter, onDay: numbered.signedOn}
  if (!differs(entry, changes)) return
  if (changes.letter.length > maxReminderNumberLength)
    throw invalidField('letter', 'form.tooLong', {max: maxReminderNumberLength})
  const [first] = await editionsOf(tx.db, reminderForm.name, id)
  assertSignedBetween(first?.issuedOn ?? entry.onDay, changes.onDay)
  await entries.change(tx, entry, changes, 'entry-corrected', {unitId: link.unitId, reason})
  await archiveNumbered(tx, deps, reminderForm, id, numbered)
}
