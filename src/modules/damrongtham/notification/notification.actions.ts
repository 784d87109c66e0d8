import {isDeepStrictEqual} from 'node:util'
import type {Deps, Reader, ReasonOnlyInput, Tx} from '#core'
import {conflict, invalid, orNotFound, type Problem} from '#lib'
import {archiveIssuedDocument} from '#services/documents'
import {stripUploadMetadata} from '#services/files'
import {buildNormalisedSearchText} from '#thai'
import type {Upload} from '#web'
import {type LetterNumberAndDate, letterNumberingReason} from '../letters/numbering.ts'
import {addMatterNote, lockEditableMatter, quarantineMatterUploads} from '../matter/matter.actions.ts'
import {listMatterDateProblems} from '../matter/matter.invariants.ts'
import {loadPetitioner, matterNotes, matters} from '../matter/matter.store.ts'
import {isWithdrawableNote} from '../matter/matter.ts'
import {decryptPetitionerIdentity, isProtectedPetitioner} from '../matter/petitioner.ts'
import type {MatterNoteTable, MatterTable} from '../matter/tables.ts'
import {createPetitionerRedactor} from '../petitioner/naming.ts'
import {listJoinedPetitioners} from '../petitioner/petitioner.store.ts'
import {petitionPortal} from '../tell/tell.portal.ts'
import {petitionerLetterTemplate} from './letter.ts'
import type {NotificationCorrectionInput, PetitionerNotificationInput} from './notification.fields.ts'
import {
  findNotificationForLetter,
  findResultNotification,
  listJoinedMatterResultNotifications,
  listJoinedMatters,
  listMatterNotesByKind,
  listNotificationWithCopies,
  listOutdatedResultNotifications,
  listPetitionerNotifications,
  petitionerNotifications,
} from './notification.store.ts'
import {
  listAllowedNotificationTypes,
  type PetitionerChannel,
  type PetitionerFeedback,
  type PetitionerNotificationTable,
  petitionerChannels,
  translateToThai,
} from './notification.ts'

/**
 * Lists the channels by which a matter's petitioner can be notified. The public page is included only if the petitioner
 * chose it.
 */
export async function listPetitionerChannels(
  {keys, clock}: Deps,
  db: Reader,
  matter: MatterTable,
): Promise<PetitionerChannel[]> {
  const identity = decryptPetitionerIdentity(keys, await loadPetitioner(db, matter.id))
  const reaches = {
    phone: Boolean(identity?.phone),
    letter: Boolean(identity?.address),
    page: matter.replyWay === 'page' && (await petitionPortal.isOpen({db, clock})),
    'in-person': true,
  }
  return petitionerChannels.filter((channel) => reaches[channel])
}

/** Whether the matter's petitioner has already been notified with this text. */
export const wasPetitionerNotified = async (db: Reader, matterId: string, text: string): Promise<boolean> =>
  (await listMatterNotesByKind(db, [matterId], ['told'])).some(
    (note) => buildNormalisedSearchText(note.words) === buildNormalisedSearchText(text),
  )

/** Returns the text as this matter's petitioner may read it, with the petitioners of joined matters redacted. */
export const redactOtherPetitioners = async (
  {db}: Tx,
  {keys}: Deps,
  matter: MatterTable,
  text: string,
): Promise<string> => createPetitionerRedactor(text, await listJoinedPetitioners(db, keys, matter))(matter.id)

export const fieldErrorIf = (field: string, key: string, isSo: boolean): Problem[] =>
  isSo ? [{field, message: {key}}] : []

/**
 * Validates and records that the petitioner was notified of progress or of the result.
 * @throws Refusal not-found; forbidden; conflict; invalid
 */
export async function notifyPetitioner(
  tx: Tx,
  deps: Deps,
  id: string,
  input: PetitionerNotificationInput,
): Promise<void> {
  const {what, way, letter, signer, alone = false, toAll = false, version} = input
  const matter = await matters.lockForUpdate(tx, id, 'edit', version)
  const hasResult = (await findResultNotification(tx.db, id)) !== undefined
  if (!listAllowedNotificationTypes(matter, hasResult).includes(what))
    throw conflict(`telling.problem.${matter.state === 'joined' ? 'joined' : hasResult ? 'hasResult' : 'unchecked'}`)
  // Until the centre has reviewed the agency's answer, the petitioner gets a fixed progress message. An officer's free
  // text could disclose the unreviewed answer.
  const text = matter.state === 'answered' ? translateToThai('telling.usual.answered') : (input.words ?? '')
  const onDay = way === 'page' ? tx.today : input.onDay
  const problems = [
    ...fieldErrorIf('way', 'telling.problem.way', !(await listPetitionerChannels(deps, tx.db, matter)).includes(way)),
    ...fieldErrorIf('onDay', 'telling.problem.day', onDay > tx.today),
    ...(await listMatterDateProblems(tx, id, {notes: [{id: '', kind: 'told', onDay}]})),
    ...fieldErrorIf('words', 'form.required', text === ''),
    ...fieldErrorIf('alone', 'telling.problem.alone', alone && what === 'result'),
    ...fieldErrorIf('toAll', 'telling.problem.toAll', toAll && (alone || way === 'page')),
  ]
  if (problems.length > 0) throw invalid(problems)
  // A joined matter may hold a copy of this text that never reached its petitioner.
  if (
    matter.toldOn !== null &&
    (await wasPetitionerNotified(tx.db, id, await redactOtherPetitioners(tx, deps, matter, text)))
  )
    throw conflict('telling.problem.twice')
  await savePetitionerNotification(
    tx,
    deps,
    matter,
    {what, way, onDay, words: text, letter: way === 'letter' ? letter : null, signer},
    {alone, toAll},
  )
}

type NewNotification = Pick<PetitionerNotificationTable, 'what' | 'way' | 'onDay'> & {
  words: string
  letter?: string | null
  signer?: string | null | undefined
}

/**
 * Stores a notification on a locked matter and, unless `alone` is set, copies it to the joined matters. Each copy has
 * the other petitioners' details redacted. `toAll` states that their petitioners were told too.
 */
export async function savePetitionerNotification(
  tx: Tx,
  deps: Deps,
  matter: MatterTable,
  {words: text, signer, ...notification}: NewNotification,
  {alone = false, toAll = false} = {},
) {
  const {id: matterId, unitId} = matter
  const petitioners = await listJoinedPetitioners(tx.db, deps.keys, matter)
  const textOf = createPetitionerRedactor(text, petitioners)
  const identityOf = (id: string) => petitioners.find((each) => each.matterId === id)?.identity
  const wasTold = (id: string) =>
    notification.way !== 'page' &&
    (toAll || (Boolean(identityOf(id)) && isDeepStrictEqual(identityOf(id), identityOf(matterId))))
  const noteId = await addMatterNote(tx, deps, matter, {
    kind: 'told',
    words: textOf(matterId),
    onDay: notification.onDay,
  })
  const stands = Number(notification.what === 'result')
  const id = await petitionerNotifications.add(tx, {...notification, matterId, noteId, stands}, 'told', {unitId})
  if (notification.way === 'letter')
    await archiveIssuedDocument(tx, deps, petitionerLetterTemplate, id, {on: notification.onDay, signerId: signer})
  const first = (toldOn: string | null) =>
    toldOn !== null && toldOn < notification.onDay ? toldOn : notification.onDay
  // Always update the matter to increase its version, so that a form open in another tab gets a conflict.
  await matters.update(tx, await matters.locked(tx, matterId, null), {toldOn: first(matter.toldOn)})
  for (const joined of alone ? [] : await listJoinedMatters(tx.db, matterId))
    await copyNotificationToMatter(
      tx,
      deps,
      joined.id,
      {
        what: notification.what,
        onDay: notification.onDay,
        stands,
        words: textOf(joined.id),
        wasTold: wasTold(joined.id),
      },
      id,
    )
}

type NotificationCopy = Pick<PetitionerNotificationTable, 'what' | 'onDay' | 'stands'> & {
  words: string
  wasTold?: boolean
}

/** Whether a notification reached its petitioner. A copy on the public page reaches only one who chose that page. */
const hasReachedPetitioner = (
  {replyWay}: MatterTable,
  {way, copyOfId}: Pick<PetitionerNotificationTable, 'way' | 'copyOfId'>,
): boolean => copyOfId === null || way !== 'page' || replyWay === 'page'

/**
 * Copies a notification from a group's main matter to a matter joined to it, whose petitioner reads the copy on the
 * public tracking page. The copy remains if the matters are later separated.
 */
export async function copyNotificationToMatter(
  tx: Tx,
  deps: Deps,
  matterId: string,
  {what, stands, words: text, ...original}: NotificationCopy,
  copyOfId: string | null = null,
) {
  const matter = await matters.locked(tx, matterId, null)
  // Nobody is told about a petition before filing it. That petitioner first reads the text today, on the page.
  const {onDay, wasTold} = original.onDay < matter.receivedOn ? {onDay: tx.today, wasTold: false} : original
  const isOpenResult = stands === 1 && (await findResultNotification(tx.db, matterId)) === undefined
  if (!isOpenResult && (await wasPetitionerNotified(tx.db, matterId, text))) return
  const noteId = await addMatterNote(tx, deps, matter, {kind: 'told', words: text, onDay})
  const way = wasTold && matter.replyWay !== 'page' ? 'unknown' : 'page'
  const row = {matterId, noteId, what, way, onDay, stands: Number(isOpenResult), copyOfId} as const
  await petitionerNotifications.add(tx, row, 'told', {unitId: matter.unitId})
  if (matter.toldOn === null && hasReachedPetitioner(matter, row))
    await matters.change(tx, matter, {toldOn: onDay}, 'told')
}

/**
 * Stores the petitioner's feedback on the result of a locked matter.
 * @throws Refusal conflict if no result was notified, or feedback is already recorded
 */
export async function savePetitionerFeedback(tx: Tx, matter: MatterTable, helped: PetitionerFeedback): Promise<void> {
  const result = await findResultNotification(tx.db, matter.id)
  if (!result) throw conflict('telling.problem.noResult')
  if (result.helped !== null && result.helped !== 'unreached') throw conflict('telling.problem.asked')
  await petitionerNotifications.change(tx, result, {helped}, 'asked', {unitId: matter.unitId})
}

export async function recordFeedbackWithNote(
  tx: Tx,
  deps: Deps,
  id: string,
  input: {helped: PetitionerFeedback; words: string | null},
) {
  const matter = await matters.lockForUpdate(tx, id, 'edit', null)
  await savePetitionerFeedback(tx, matter, input.helped)
  if (input.words !== null) await addMatterNote(tx, deps, matter, {kind: 'note', words: input.words})
}

/** Adds an officer's note. Its files may come from the petitioner, so they are protected like the petitioner's own. */
export async function addOfficerNote(tx: Tx, deps: Deps, id: string, text: string, files: readonly Upload[]) {
  const matter = await matters.lockForUpdate(tx, id, 'edit', null)
  const isProtected = (await listJoinedPetitioners(tx.db, deps.keys, matter)).some(isProtectedPetitioner)
  const uploads = isProtected
    ? await quarantineMatterUploads(tx, deps.keys, id, await stripUploadMetadata(files))
    : files
  await addMatterNote(tx, deps, matter, {kind: 'note', words: text, uploads})
}

/**
 * Marks the notifications that told petitioners a matter's outcome as no longer valid. Includes those of the matters
 * joined to it.
 */
export async function voidMatterResultNotifications(tx: Tx, matterId: string): Promise<void> {
  for (const result of await listJoinedMatterResultNotifications(tx.db, matterId))
    await petitionerNotifications.update(tx, result, {stands: 0})
}

/**
 * If one of these matters was referred to an agency again after the petitioner was told its result, marks that
 * notification as no longer valid. The matter will get a new result.
 */
export async function voidOutdatedResultNotifications(tx: Tx, matterIds: string[]): Promise<void> {
  for (const {matterId} of await listOutdatedResultNotifications(tx.db, matterIds))
    await voidMatterResultNotifications(tx, matterId)
}

type NotificationChange = {
  telling: Partial<PetitionerNotificationTable>
  note: Partial<MatterNoteTable>
  verb: string
  reason: string
}

/** Updates a notification and its note, and recalculates the date on which the petitioner was first notified. */
async function changeNotification(
  tx: Tx,
  row: PetitionerNotificationTable,
  {telling, note, verb, reason}: NotificationChange,
): Promise<void> {
  const matter = await matters.locked(tx, row.matterId, null)
  const more = {unitId: matter.unitId, reason}
  const changed = await matterNotes.update(tx, await matterNotes.locked(tx, row.noteId, null), note)
  await petitionerNotifications.change(tx, row, telling, verb, {...changed, ...more})
  const days = (await listPetitionerNotifications(tx.db, [matter.id])).flatMap((each) =>
    each.withdrawnOn || !hasReachedPetitioner(matter, each) ? [] : each.onDay,
  )
  // `toldOn`, the date on which the petitioner was first notified, is recalculated as the earliest of `days`. Include
  // its current value if that is earlier than the notification being changed. It may come from a notification sent by
  // HR, which the centre's own list does not contain.
  if (matter.toldOn && matter.toldOn < row.onDay) days.push(matter.toldOn)
  await matters.change(tx, matter, {toldOn: days.sort()[0] ?? null}, 'changed', more)
}

/**
 * Withdraws a note. If the note is a notification, its copies are withdrawn too, and petitioners no longer see it.
 * @throws Refusal not-found; forbidden; conflict
 */
export const matterNoteWithdrawal = matterNotes.withdrawal({
  parent: lockEditableMatter,
  version: 'none',
  async apply(tx, row, {reason}: ReasonOnlyInput, {parent: {unitId}}) {
    if (!isWithdrawableNote(row.kind)) throw conflict('centreCorrection.problem.withdrawn')
    const note = {kind: 'mistaken'} as const
    const own = (await listPetitionerNotifications(tx.db, [row.matterId])).find(({noteId}) => noteId === row.id)
    if (!own) return matterNotes.change(tx, row, note, 'entry-withdrawn', {unitId, reason})
    const telling = {withdrawnOn: tx.today, stands: 0, helped: null}
    for (const each of await listNotificationWithCopies(tx.db, own.id))
      await changeNotification(tx, each, {telling, note, verb: 'entry-withdrawn', reason})
  },
})

/**
 * Corrects a notification's date, letter number or feedback. The date is also corrected on its copies, unless it
 * precedes the receipt of a copy's matter.
 * @throws Refusal not-found; forbidden; conflict
 */
export const notificationCorrection = petitionerNotifications.correction({
  parent: lockEditableMatter,
  version: 'parent',
  apply: (tx, own, input: NotificationCorrectionInput, {deps}) => correctNotification(tx, deps, own, input),
})

async function correctNotification(
  tx: Tx,
  deps: Deps,
  own: PetitionerNotificationTable,
  input: NotificationCorrectionInput,
): Promise<void> {
  if (own.withdrawnOn) throw conflict('centreCorrection.problem.withdrawn')
  const {letter, helped, reason} = input
  const onDay = input.onDay ?? own.onDay
  for (const each of await listNotificationWithCopies(tx.db, own.id)) {
    if (each.id !== own.id && onDay < (await matters.locked(tx, each.matterId, null)).receivedOn) continue
    const telling = each.id === own.id ? {onDay, letter, helped} : {onDay}
    await changeNotification(tx, each, {telling, note: {onDay}, verb: 'telling-corrected', reason})
  }
  if (own.way === 'letter' && (onDay !== own.onDay || letter !== own.letter))
    await archiveIssuedDocument(tx, deps, petitionerLetterTemplate, own.id, {on: onDay, reason, isSamePaper: true})
}

/** Records the number and date that a letter got after it was signed. @throws Refusal forbidden; conflict; invalid */
export async function recordPetitionerLetterNumber(
  tx: Tx,
  deps: Deps,
  id: string,
  {letter, signedOn}: LetterNumberAndDate,
): Promise<void> {
  const {matterId} = orNotFound(await findNotificationForLetter(tx.db, id))
  await lockEditableMatter(tx, matterId, null)
  const own = await petitionerNotifications.locked(tx, id, null)
  await correctNotification(tx, deps, own, {onDay: signedOn, letter, helped: own.helped, reason: letterNumberingReason})
}
