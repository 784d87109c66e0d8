import {type Ability, assertUnchanged, type Deps, type Reader, recordKinds, type Tx} from '#core'
import {conflict, forbidden, invalidField, newId, notFound} from '#lib'
import {storeFile} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {scanKinds} from './paper-record.fields.ts'
import {insertEntry, lockedEntry, paperEntriesOf, readableEntries, updateEntry} from './paper-record.store.ts'
import {type ActedOn, type Paper, type PaperFacts, type PaperRecordTable, paperAct, scansOf} from './paper-record.ts'

const eventOf = (verb: string, {subject, subjectId, unitId}: PaperRecordTable) => ({
  type: `paper.record.${verb}`,
  subject,
  subjectId,
  unitId,
})

/** Under names of their own, because the history is that of a record which may have a `signer` itself. */
const logged = ({doneOn, paperNumber, signer}: PaperFacts) => ({paperDay: doneOn, paperNumber, paperSigner: signer})

/** @throws Refusal invalid at `doneOn` */
export function assertPast(tx: Tx, doneOn: Day): void {
  if (doneOn > tx.today) throw invalidField('doneOn', 'paperRecord.problem.notYet')
}

async function newEntry(tx: Tx, deps: Deps, act: string, on: ActedOn, facts: PaperFacts): Promise<PaperRecordTable> {
  return {
    id: newId(),
    act,
    subject: (await paperAct(deps.modules, act)).subject,
    subjectId: on.subjectId,
    partId: on.partId ?? null,
    unitId: on.unitId,
    fromPaper: 1,
    doneOn: facts.doneOn,
    paperNumber: facts.paperNumber,
    signer: facts.signer,
    scans: '[]',
    recordedOn: tx.today,
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
    withdrawnOn: null,
    version: 1,
  }
}

/** @returns the entry's `scans` with these added */
async function withScans(tx: Tx, deps: Deps, entry: PaperRecordTable, uploads: readonly Upload[]): Promise<string> {
  const {subject, subjectId, unitId} = entry
  const isSecret = await recordKinds(deps).get(subject)?.isSecret?.({db: tx.db, modules: deps.modules}, subjectId)
  const owner = {subject, subjectId, unitId, kinds: scanKinds, ...(isSecret && {sealWith: deps.keys})}
  const ids = scansOf(entry)
  for (const {name, bytes, field} of uploads) ids.push(await storeFile(tx, {...owner, name, bytes, field}))
  return JSON.stringify(ids)
}

/**
 * Marks an act as recorded from paper and stores its scans. The module checks the permission and writes the true day
 * into its own record, in the same transaction. A paper that is about several records keeps its scans with the first.
 * @throws Refusal invalid: a day to come, or a file that is no scan
 */
export async function markFromPaper(tx: Tx, deps: Deps, act: string, on: ActedOn | ActedOn[], paper: Paper) {
  assertPast(tx, paper.doneOn)
  let scans: string | undefined
  for (const record of [on].flat()) {
    const entry = await newEntry(tx, deps, act, record, paper)
    scans ??= await withScans(tx, deps, entry, paper.scans)
    await insertEntry(tx.db, {...entry, scans})
    tx.record({...eventOf('made', entry), after: logged(entry)})
  }
}

/**
 * For a form that asks only for the day of an act. If that day has passed, the act gets into the auditors' list; the
 * record's page is not marked.
 */
export async function noteLateEntry(tx: Tx, deps: Deps, act: string, on: ActedOn, doneOn: Day): Promise<void> {
  if (doneOn >= tx.today) return
  const entry = await newEntry(tx, deps, act, on, {doneOn, paperNumber: null, signer: null})
  await insertEntry(tx.db, {...entry, fromPaper: 0})
  tx.record({...eventOf('late', entry), after: {paperDay: doneOn}})
}

/** The entry's act, for somebody who keeps its record. @throws Refusal not-found; forbidden */
export async function keptAct(deps: Deps, db: Reader, ability: Ability, entry: PaperRecordTable) {
  if (!entry.fromPaper || !(await readableEntries(deps, db, ability, [entry])).has(entry.id)) throw notFound()
  const act = await paperAct(deps.modules, entry.act)
  if (!(await act.mayKeep?.(db, ability, entry))) throw forbidden()
  return act
}

async function lockKept(tx: Tx, deps: Deps, id: string, version: number) {
  const entry = await lockedEntry(tx.db, id)
  if (!entry) throw notFound()
  const act = await keptAct(deps, tx.db, tx.ability, entry)
  if (entry.withdrawnOn) throw conflict('paperRecord.problem.withdrawn')
  assertUnchanged(entry, version)
  return {entry, act}
}

type Correction = Paper & {reason: string | null; version: number}

/** Corrects day, number or signer, or adds scans, which needs no reason. @throws Refusal invalid; conflict */
export async function correctEntry(tx: Tx, deps: Deps, id: string, input: Correction): Promise<void> {
  const {entry, act} = await lockKept(tx, deps, id, input.version)
  const {doneOn, paperNumber, signer, reason, scans} = input
  const facts = {doneOn, paperNumber, signer}
  const isChanged = doneOn !== entry.doneOn || paperNumber !== entry.paperNumber || signer !== entry.signer
  if (!isChanged && scans.length === 0) throw conflict('paperRecord.problem.unchanged')
  if (isChanged) {
    if (reason === null) throw invalidField('reason', 'paperRecord.problem.reason')
    assertPast(tx, doneOn)
    await act.correct?.(tx, entry, facts, deps)
    tx.record({...eventOf('corrected', entry), before: logged(entry), after: logged(facts), reason})
  }
  // Otherwise an act could be entered on time and moved back later without getting into the auditors' list.
  const typed = doneOn < entry.doneOn && {recordedOn: tx.today, recordedAt: tx.now, recordedByName: tx.actor.name}
  await updateEntry(tx.db, entry, {...facts, ...typed, scans: await withScans(tx, deps, entry, scans)})
}

/** Withdraws an act that was entered by mistake. @throws Refusal not-found: it has no such way back; conflict */
export async function withdrawEntry(tx: Tx, deps: Deps, id: string, input: {reason: string; version: number}) {
  const {entry, act} = await lockKept(tx, deps, id, input.version)
  if (!act.withdraw) throw notFound()
  await markWithdrawn(tx, entry, input.reason)
  await act.withdraw(tx, entry, input.reason, deps)
}

async function markWithdrawn(tx: Tx, entry: PaperRecordTable, reason: string): Promise<void> {
  await updateEntry(tx.db, entry, {withdrawnOn: tx.today})
  tx.record({...eventOf('withdrawn', entry), before: logged(entry), reason})
}

type Withdrawn = {subject: string; id: string; partId?: string}

/** Takes the marks off a record, or off one of its parts, that the module itself withdraws as a mistake. */
export async function withdrawMarks(tx: Tx, {subject, id, partId}: Withdrawn, reason: string): Promise<void> {
  for (const entry of await paperEntriesOf(tx.db, {subject, id}))
    if (partId === undefined || entry.partId === partId) await markWithdrawn(tx, entry, reason)
}
