import {type Alert, type Deps, type NewEvent, recordKinds, type Tx} from '#core'
import {conflict, idsOf, invalidField, newId} from '#lib'
import {filesOfRecord, removeFile, storeFile} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {scanKinds} from './paper-record.fields.ts'
import {insertEntry, latestEntryOf, paperEntriesOf, signaturesOf, updateEntry} from './paper-record.store.ts'
import {
  type ActedOn,
  eventOf,
  type Paper,
  type PaperFacts,
  type PaperRecordTable,
  paperAct,
  scansOf,
} from './paper-record.ts'
import {guardSignature, type SignerOptions} from './signature.actions.ts'

/** Under names of their own, because the history is that of a record which may have a `signer` itself. */
export const logged = ({doneOn, paperNumber, signer}: PaperFacts) => ({
  paperDay: doneOn,
  paperNumber,
  paperSigner: signer,
})

/** @throws Refusal invalid at `doneOn` */
export function assertPast(tx: Tx, doneOn: Day): void {
  if (doneOn > tx.today) throw invalidField('doneOn', 'paperRecord.problem.notYet')
}

function newEntry(tx: Tx, act: string, on: ActedOn & {subject: string}, facts: PaperFacts): PaperRecordTable {
  return {
    id: newId(),
    act,
    subject: on.subject,
    subjectId: on.subjectId,
    partId: on.partId ?? null,
    unitId: on.unitId,
    fromPaper: 1,
    doneOn: facts.doneOn,
    paperNumber: facts.paperNumber,
    signer: facts.signer,
    signerId: null,
    signerOffice: null,
    unverified: null,
    comparedByName: null,
    scans: '[]',
    recordedOn: tx.today,
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
    withdrawnOn: null,
    version: 1,
  }
}

/** @returns the ids of the new files */
export async function storeScans(
  tx: Tx,
  deps: Deps,
  entry: PaperRecordTable,
  uploads: readonly Upload[],
): Promise<string[]> {
  const {subject, subjectId, unitId} = entry
  const isSecret = await recordKinds(deps).get(subject)?.isSecret?.({db: tx.db, modules: deps.modules}, subjectId)
  const owner = {subject, subjectId, unitId, kinds: scanKinds, ...(isSecret && {sealWith: deps.keys})}
  const ids: string[] = []
  for (const {name, bytes, field} of uploads) ids.push(await storeFile(tx, {...owner, name, bytes, field}))
  return ids
}

/**
 * Marks an act as recorded from paper and stores its scans. The module checks the permission and writes the true day
 * into its own record, in the same transaction. A paper that is about several records keeps its scans with the first.
 * @throws Refusal invalid: a day to come, somebody who could not sign, or a file that is no scan
 */
export async function markFromPaper(
  tx: Tx,
  deps: Deps,
  act: string,
  on: ActedOn | ActedOn[],
  paper: Paper,
  options?: SignerOptions,
) {
  assertPast(tx, paper.doneOn)
  const {subject} = await paperAct(deps.modules, act)
  let scans: string | undefined
  for (const record of [on].flat()) {
    const entry = newEntry(tx, act, {...record, subject}, paper)
    const signature = await guardSignature(tx, deps, entry, options)
    scans ??= JSON.stringify(await storeScans(tx, deps, entry, paper.scans))
    await insertEntry(tx.db, {...entry, ...signature, scans})
    tx.record({...eventOf('made', entry), after: logged(entry)})
  }
}

/**
 * For a record that stores its signer and its scan itself. The signature passes the same guards and gets into the same
 * lists, but the record's page is not marked. @throws Refusal invalid: somebody who could not sign
 */
export async function noteSignature(
  tx: Tx,
  deps: Deps,
  act: string,
  on: ActedOn,
  facts: PaperFacts,
  options?: SignerOptions,
) {
  const {subject} = await paperAct(deps.modules, act)
  const entry = newEntry(tx, act, {...on, subject}, facts)
  await insertEntry(tx.db, {...entry, ...(await guardSignature(tx, deps, entry, options)), fromPaper: 0})
  if (facts.doneOn < tx.today) tx.record({...eventOf('late', entry), after: {paperDay: facts.doneOn}})
}

type Again = {label: string; reason: string; facts: NonNullable<SignerOptions['facts']>; alert: Alert | undefined}

/**
 * For a signed text that was corrected. Its entry is withdrawn and made again with the same scans, so that the guards
 * and the auditors' list treat it as if that had been done by hand. @throws Refusal conflict; invalid
 */
export async function recordAgain(tx: Tx, deps: Deps, entry: PaperRecordTable, again: Again) {
  const {label, reason, facts, alert} = again
  const fileIds = scansOf(entry)
  if (fileIds.length === 0) throw conflict('paperRecord.problem.scanFirst')
  await updateEntry(tx.db, entry, {withdrawnOn: tx.today})
  const next = {...newEntry(tx, entry.act, entry, entry), scans: entry.scans}
  const options = {field: '', label, fileIds, facts: [{label: 'paperRecord.field.reason', value: reason}, ...facts]}
  await insertEntry(tx.db, {...next, ...(await guardSignature(tx, deps, next, options))})
  tx.record({...eventOf('corrected', next), after: logged(next), reason, ...(alert && {alert})})
}

/** Marks what `noteSignature` listed as withdrawn, when the record takes that signature back or corrects it. */
export async function withdrawSignatures(tx: Tx, {subjectId, partId}: Omit<ActedOn, 'unitId'>): Promise<void> {
  for (const entry of await signaturesOf(tx.db, [subjectId]))
    if (!entry.fromPaper && (partId === undefined || entry.partId === partId))
      await updateEntry(tx.db, entry, {withdrawnOn: tx.today})
}

/**
 * For the day of an act that is no `field.actDay`, as in an import. If that day has passed, the act gets into the
 * auditors' list; the record's page is not marked.
 */
export async function noteLateEntry(tx: Tx, deps: Deps, act: string, on: ActedOn, doneOn: Day): Promise<void> {
  if (doneOn >= tx.today) return
  const {subject} = await paperAct(deps.modules, act)
  const entry = newEntry(tx, act, {...on, subject}, {doneOn, paperNumber: null, signer: null})
  await insertEntry(tx.db, {...entry, fromPaper: 0})
  tx.record({...eventOf('late', entry), after: {paperDay: doneOn}})
}

/** Lists the past days of a form, each for the records whose events name it, or else for those of its first event. */
export async function notePastDays(tx: Tx, days: readonly Day[], events: readonly NewEvent[]): Promise<void> {
  const acts = events.filter(({type}) => !/^(files|paper|trail)\./.test(type))
  for (const doneOn of days) {
    // the action has listed it itself
    if (events.some(({after}) => after?.paperDay === doneOn)) continue
    const first = acts.find(({after = {}}) => Object.values(after).includes(doneOn)) ?? acts[0]
    const byRecord = new Map(acts.filter(({type}) => type === first?.type).map((event) => [event.subjectId, event]))
    for (const {type, subject, subjectId, unitId = null} of byRecord.values()) {
      const entry = newEntry(tx, type, {subject, subjectId, unitId}, {doneOn, paperNumber: null, signer: null})
      await insertEntry(tx.db, {...entry, fromPaper: 0})
    }
  }
}

export type WrongScans = {wrongScans: readonly string[]; reason: string | null}

/** Deletes files of a record that were attached by mistake. The caller checks the permission. @throws Refusal invalid */
export async function removeScans(tx: Tx, subject: string, subjectId: string, {wrongScans, reason}: WrongScans) {
  if (wrongScans.length === 0) return
  if (reason === null) throw invalidField('reason', 'paperRecord.problem.reason')
  const own = idsOf(await filesOfRecord(tx.db, subject, subjectId))
  if (!wrongScans.every((id) => own.includes(id))) throw invalidField('wrongScans', 'form.choiceUnknown')
  for (const id of new Set(wrongScans)) await removeFile(tx, id, reason)
}

export async function markWithdrawn(tx: Tx, entry: PaperRecordTable, reason: string): Promise<void> {
  await updateEntry(tx.db, entry, {withdrawnOn: tx.today})
  tx.record({...eventOf('withdrawn', entry), before: logged(entry), reason})
}

type Withdrawn = {act?: string; subject: string; id: string; partId?: string}

/** Takes the marks off a record, or off one of its parts, that the module itself withdraws as a mistake. */
export async function withdrawMarks(tx: Tx, {subject, id, partId, act}: Withdrawn, reason: string): Promise<void> {
  for (const entry of await paperEntriesOf(tx.db, {subject, id}))
    if ((partId === undefined || entry.partId === partId) && (!act || entry.act === act))
      await markWithdrawn(tx, entry, reason)
}

/** Puts the latest mark back on a record that the module reinstates. Earlier ones were replaced by corrections. */
export async function restoreMark(tx: Tx, record: {subject: string; id: string}, reason: string): Promise<void> {
  const entry = await latestEntryOf(tx.db, record)
  if (!entry?.withdrawnOn) return
  await updateEntry(tx.db, entry, {withdrawnOn: null})
  tx.record({...eventOf('restored', entry), after: logged(entry), reason})
}
