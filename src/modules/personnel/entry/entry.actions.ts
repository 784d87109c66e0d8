import {type Alert, can, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, type Keys, newId, notFound, orNotFound} from '#lib'
import {listOversightOfficerAccounts} from '#services/accounts'
import {isSamePerson} from '#services/signatures'
import {type Day, fullName} from '#thai'
import type {Upload} from '#web'
import {renameOfficial} from '../official/official.actions.ts'
import {lockVisibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {findCurrentEntry, insertEntry, listOfficialEntries, supersedeEntry} from './entry.store.ts'
import type {PersonnelEntry} from './entry.ts'
import {buildEntryEvent, toEntryEventFields} from './entry-event.ts'
import {attachEntryDocuments} from './entry-files.ts'
import type {EntryInput} from './entry-input.ts'
import type {EntryKind} from './entry-kind.ts'
import {assertFieldsSetByOrderUnchanged, assertManualEntryChangeAllowed} from './entry-ordered.ts'
import {buildFormerNamesSearchText, deriveNameAsOf, getNameBeforeChange} from './name-history.ts'

/**
 * Returns a security alert if a family entry involves an oversight officer. An officer is barred from cases about
 * relatives, so a false family entry could be used to lock the officer out of a case. The alert names no relative,
 * because only HR may read family data.
 * @throws Refusal invalid if users enter themselves as an oversight officer's relative.
 */
async function checkOverseerKinship(
  tx: Tx,
  row: OfficialRow,
  {details}: {details: {relative?: unknown}},
): Promise<Alert | undefined> {
  if (!details.relative) return undefined
  const relative = {name: String(details.relative)}
  const overseers = await listOversightOfficerAccounts(tx.db, tx.today)
  const owner = overseers.find((each) => isSamePerson(each, {name: fullName(row), officialId: row.id}))
  if (owner && isSamePerson(relative, tx.actor)) throw invalidField('relative', 'entry.problem.ownKin')
  const name = (owner ?? overseers.find((each) => isSamePerson(each, relative)))?.name
  return name ? {key: 'official.alert.kin', values: {name}} : undefined
}

/** Identifies where an entry belongs: the official's personnel file and the entry type. */
type EntryTarget = {officialId: string; kind: EntryKind}

/** An entry's input that has passed `validateFileEntry`, with its uploaded documents. */
type EntrySubmission = {input: EntryInput; uploads: readonly Upload[]; keys: Keys}

type Reasoned = {version: number; reason: string}

/**
 * Whether somebody may write entries of this kind for an official. Whoever may correct the file may write all but the
 * confidential kinds.
 */
export const canEditEntryKind = (ability: Tx['ability'], kind: EntryKind, row: object): boolean =>
  kind.narrow ? can(ability, 'edit', 'OfficialFamily', row) : can(ability, 'correct', 'Official', row)

export const canReadEntryKind = (ability: Tx['ability'], kind: EntryKind, row: object): boolean =>
  kind.narrow ? can(ability, 'read', 'OfficialFamily', row) : can(ability, 'read', 'Official', row, kind.reads)

/**
 * Locks an official, and checks that the user may write entries of this type in their file.
 * @throws Refusal not-found or forbidden.
 */
async function lockEditableOfficial(tx: Tx, {officialId, kind}: EntryTarget): Promise<OfficialRow> {
  const row = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, officialId))
  assertCanEditEntryKind(tx, kind, row)
  return row
}

/**
 * Checks that the user may edit an official's entries of this type.
 * @throws Refusal forbidden, or not-found if the user may not even read them.
 */
export function assertCanEditEntryKind(
  {ability, actor}: Pick<Tx, 'ability' | 'actor'>,
  kind: EntryKind,
  row: OfficialRow,
) {
  if (canEditEntryKind(ability, kind, row)) return
  if (!canReadEntryKind(ability, kind, row)) throw notFound()
  throw row.id === actor.officialId ? forbidden('official.file.ownFile') : forbidden()
}

/** Adds an entry. @returns its id @throws Refusal not-found, forbidden, invalid */
export async function recordEntry(
  tx: Tx,
  place: EntryTarget,
  {input, uploads, keys}: EntrySubmission,
): Promise<string> {
  const row = await lockEditableOfficial(tx, place)
  const {kind} = place
  if (kind.of && row.personnelType !== kind.of) throw conflict(`entry.problem.notOf.${kind.name}`)
  const entry = entryRow(tx, place, input, {deed: 'added', reason: null, version: 1, entryId: newId()})
  await insertEntry(tx.db, entry)
  tx.record({
    ...buildEntryEvent('recorded', entry, row.unitId),
    after: toEntryEventFields(entry),
    alert: await checkOverseerKinship(tx, row, entry),
  })
  await attachEntryDocuments(tx, keys, kind, entry, row, uploads)
  await syncOfficialName(tx, row, kind, {was: null, is: entry, reason: String(entry.details.nameDocument ?? '')})
  return entry.entryId
}

/** Corrects an entry. The wrong row is kept as superseded. @throws Refusal not-found, forbidden, invalid, conflict */
export async function correctEntry(
  tx: Tx,
  place: EntryTarget,
  entryId: string,
  sent: EntrySubmission & Reasoned,
): Promise<void> {
  const row = await lockEditableOfficial(tx, place)
  const {kind} = place
  const isOrdered = await assertManualEntryChangeAllowed(tx.db, tx.ability, {kind, row, entryId, verb: 'correction'})
  const {input, version, reason} = sent
  const before = await requireCurrentEntry(tx, place, entryId, version)
  if (isOrdered) assertFieldsSetByOrderUnchanged(kind, before, input)
  const after = entryRow(tx, place, input, {deed: 'corrected', reason, version: before.version + 1, entryId})
  const isSame = JSON.stringify(toEntryEventFields(before)) === JSON.stringify(toEntryEventFields(after))
  if (isSame && sent.uploads.length === 0) throw invalid([{field: '', message: {key: 'official.form.nothingChanged'}}])
  if (!isSame) await replaceEntryRow(tx, before, after)
  tx.record({
    ...buildEntryEvent('corrected', after, row.unitId),
    before: toEntryEventFields(before),
    after: toEntryEventFields(after),
    alert: await checkOverseerKinship(tx, row, after),
    reason,
  })
  await attachEntryDocuments(tx, sent.keys, kind, after, row, sent.uploads)
  await syncOfficialName(tx, row, kind, {was: before, is: isSame ? before : after, reason})
}

/**
 * Sets the end date of an entry in a personnel file.
 * @throws Refusal not-found, forbidden, invalid, conflict
 */
export async function endEntry(
  tx: Tx,
  place: EntryTarget,
  entryId: string,
  {validTo, version, reason}: Reasoned & {validTo: Day},
): Promise<void> {
  const row = await lockEditableOfficial(tx, place)
  const {kind} = place
  if (kind.to === 'none') throw notFound()
  await assertManualEntryChangeAllowed(tx.db, tx.ability, {kind, row, entryId, verb: 'end'})
  const before = await requireCurrentEntry(tx, place, entryId, version)
  const input = {validFrom: before.validFrom, validTo, details: before.details}
  const after = entryRow(tx, place, input, {deed: 'ended', reason, version: before.version + 1, entryId})
  await replaceEntryRow(tx, before, after)
  tx.record({
    ...buildEntryEvent('ended', after, row.unitId),
    before: {entryKind: kind.name, toDay: before.validTo},
    after: {entryKind: kind.name, toDay: validTo},
    reason,
  })
}

/**
 * Removes an entry that was never true. It is kept as superseded, with the reason.
 * @throws Refusal not-found, forbidden, conflict
 */
export async function removeEntry(
  tx: Tx,
  place: EntryTarget,
  entryId: string,
  {version, reason}: Reasoned,
): Promise<void> {
  const row = await lockEditableOfficial(tx, place)
  await assertManualEntryChangeAllowed(tx.db, tx.ability, {kind: place.kind, row, entryId, verb: 'removal'})
  const before = await requireCurrentEntry(tx, place, entryId, version)
  const by = {at: tx.now, name: tx.actor.name, removed: {reason}}
  if (!(await supersedeEntry(tx.db, before.id, by))) throw conflict('official.form.changedMeanwhile')
  tx.record({
    ...buildEntryEvent('removed', before, row.unitId),
    before: toEntryEventFields(before),
    reason,
    alert: await checkOverseerKinship(tx, row, before),
  })
  await syncOfficialName(tx, row, place.kind, {was: before, is: null, reason})
}

async function requireCurrentEntry(
  tx: Tx,
  {officialId, kind}: EntryTarget,
  entryId: string,
  version: number,
): Promise<PersonnelEntry> {
  const entry = orNotFound(await findCurrentEntry(tx.db, officialId, kind.name, entryId))
  if (entry.version !== version) throw conflict('official.form.changedMeanwhile')
  return entry
}

async function replaceEntryRow(tx: Tx, before: PersonnelEntry, after: PersonnelEntry): Promise<void> {
  if (!(await supersedeEntry(tx.db, before.id, {at: tx.now, name: tx.actor.name})))
    throw conflict('official.form.changedMeanwhile')
  await insertEntry(tx.db, after)
}

type Revision = Pick<PersonnelEntry, 'deed' | 'reason' | 'version' | 'entryId'>

const entryRow = (tx: Tx, {officialId, kind}: EntryTarget, input: EntryInput, revision: Revision): PersonnelEntry => ({
  id: newId(),
  officialId,
  kind: kind.name,
  ...input,
  ...revision,
  recordedAt: tx.now,
  recordedByName: tx.actor.name,
  supersededAt: null,
  supersededByName: null,
  removed: 0,
})

/** Updates the official's current name if changing a name entry from `was` to `is` results in a different name. */
async function syncOfficialName(tx: Tx, row: OfficialRow, kind: EntryKind, {was, is, reason}: EntryChange) {
  if (kind.name !== 'name') return
  const entries = await listOfficialEntries(tx.db, row.id, ['name'])
  const others = entries.filter(({supersededAt, id}) => supersededAt === null && id !== is?.id)
  const moment = {asOf: tx.today, knownOn: null}
  const before = deriveNameAsOf(was ? [...others, {...was, supersededAt: null}] : others, moment, row)
  const after = deriveNameAsOf(is ? [...others, is] : others, moment, was ? getNameBeforeChange(was) : row)
  const isChanged = fullName(before) !== fullName(after)
  const name = isChanged ? after : row
  await renameOfficial(tx, row, name, buildFormerNamesSearchText(entries, tx.today, name), reason)
}

type EntryChange = {was: PersonnelEntry | null; is: PersonnelEntry | null; reason: string}

/** Records in an official's audit trail that the user viewed their family data. */
export async function recordFamilyViewed(tx: Tx, row: OfficialRow): Promise<void> {
  tx.require('read', 'OfficialFamily', row)
  tx.record({
    type: 'personnel.family.viewed',
    subject: 'Official',
    subjectId: row.id,
    unitId: row.unitId,
  })
}
