import {isDeepStrictEqual} from 'node:util'
import {type Ability, type Alert, type Deps, type NewEvent, type Reader, recordKinds, type Tx} from '#core'
import {conflict, type Message} from '#lib'
import {type PaperRecordTable, recordAgain, requireNoneWaiting} from '#services/from-paper'
import {changedFields} from '#services/history'
import {archiveCorrected, lastApproval} from './approved-earlier.ts'
import {updateDecision} from './decision.store.ts'
import {approvalKind, hashOf, namesOf} from './decision.ts'
import {textDifferences} from './differences.ts'
import {drawRequest} from './request-wording.ts'
import {eventOf} from './steps.ts'

/** `decisionId`: its approval, if a later request may have come to nothing. */
type Copy = PaperRecordTable & {decisionId?: string | null}

/** What a module declares of a kind of record whose text can be a copy of a signed paper. */
export type TextCorrection = {
  path(id: string): string
  /** Whoever may propose a record may record it from paper, and so correct it. */
  records: {
    require(db: Reader, ability: Ability, id: string, action: 'propose'): Promise<unknown>
    lockForUpdate(tx: Tx, id: string, action: 'propose', version: null): Promise<unknown>
  }
  /** The entry of its present text, if that came from paper. @throws Refusal conflict wherever its withdrawal would */
  entryOf(db: Reader, id: string): Promise<Copy | undefined>
  /** Checks the corrected text as the first entry did, and updates what is calculated from it. @throws Refusal */
  settle(tx: Tx, id: string, reason: string, deps: Deps): Promise<void>
  alert?: Alert
}

const correctedRecords = new WeakMap<Tx, string>()

/** Whether the actions for a draft may change this signed record: only as the `edit` of `correctText`. */
export const isBeingCorrected = (tx: Tx, id: string): boolean => correctedRecords.get(tx) === id

/** @throws Refusal conflict */
export async function requireCopy(db: Reader, correction: TextCorrection, id: string): Promise<Copy> {
  const entry = await correction.entryOf(db, id)
  if (!entry) throw conflict('textCorrection.problem.notFromPaper')
  return entry
}

/** @throws Refusal not-found, forbidden, conflict, invalid */
export async function correctText(
  tx: Tx,
  deps: Deps,
  correction: TextCorrection,
  {id, part, reason, edit}: {id: string; part: string; reason: string; edit(tx: Tx): Promise<unknown>},
): Promise<void> {
  await correction.records.lockForUpdate(tx, id, 'propose', null)
  const entry = await requireCopy(tx.db, correction, id)
  const {decision} = await lastApproval(tx, entry)
  await requireNoneWaiting({...deps, db: tx.db}, tx.caller, entry)
  const events: NewEvent[] = []
  const editing: Tx = {...tx, record: (...more) => events.push(...more)}
  correctedRecords.set(editing, id)
  await edit(editing)
  tx.record(...events)
  await correction.settle(tx, id, reason, deps)
  const kind = await approvalKind(deps.modules, decision.matter)
  const names = namesOf(decision) ?? {}
  const drawn = await drawRequest(tx.db, kind, id, {names, requestId: decision.id})
  const differences = await textDifferences(deps, tx.db, decision)
  if (!drawn || !differences) throw conflict('decision.problem.changedSince')
  if (differences.length === 0 && !events.some(changesField)) throw conflict('textCorrection.problem.unchanged')
  const after = {title: drawn.title, contentHash: hashOf(drawn)}
  await updateDecision(tx.db, decision, {
    ...after,
    amount: drawn.amount,
    content: JSON.stringify(drawn.document),
    names: JSON.stringify({...names, ...drawn.names}),
  })
  const before = {title: decision.title, contentHash: decision.contentHash}
  tx.record({...eventOf('text-corrected', decision), before, after, reason})
  await archiveCorrected(tx, deps, decision, {on: entry.doneOn, reason})
  // the second person is shown what changes, and need not rely on the reason to find it
  const facts = [
    {label: 'textCorrection.part', value: part},
    ...(await fieldFacts(tx, deps, events)),
    ...lineFacts(differences),
  ]
  await recordAgain(tx, deps, entry, {label: 'textCorrection.title', reason, facts, alert: correction.alert})
}

const changesField = ({before = {}, after = {}}: NewEvent): boolean =>
  Object.keys(before).some((field) => !isDeepStrictEqual(before[field], after[field]))

/** Not every field is printed in the document. */
async function fieldFacts({db}: Tx, deps: Deps, events: NewEvent[]) {
  const changes = await Promise.all(events.map((event) => changedFields(db, recordKinds(deps), event)))
  return changes.flat().map(({label, before, after}) => ({
    label: 'textCorrection.changed',
    value: `${label}: ${before ?? '–'} → ${after ?? '–'}`,
  }))
}

/** Without their running numbers, which change for every item after a removed one. */
function lineFacts(differences: Message[]) {
  const lines = (side: string) =>
    new Set(
      differences
        .filter(({key}) => key === side)
        .map(({values}) => String(values?.text).replace(/^\p{Nd}+(\.? ·|\.) /u, '')),
    )
  const before = lines('decision.difference.onPaper')
  const after = lines('decision.difference.inRecords')
  return [
    ...[...before.difference(after)].map((value) => ({label: 'textCorrection.before', value})),
    ...[...after.difference(before)].map((value) => ({label: 'textCorrection.after', value})),
  ]
}
