import type {Ability, Alert, Deps, Reader, Tx} from '#core'
import {conflict, type Message} from '#lib'
import {type PaperRecordTable, recordAgain} from '#services/from-paper'
import {archiveCorrected, lastApproval} from './approved-earlier.ts'
import {updateDecision} from './decision.store.ts'
import {approvalKind, hashOf, namesOf} from './decision.ts'
import {textDifferences} from './differences.ts'
import {eventOf} from './steps.ts'

/** What a module declares of a kind of record whose text can be a copy of a signed paper. */
export type TextCorrection = {
  path(id: string): string
  /** Whoever may propose a record may record it from paper, and so correct it. */
  records: {
    require(db: Reader, ability: Ability, id: string, action: 'propose'): Promise<unknown>
    lockForUpdate(tx: Tx, id: string, action: 'propose', version: null): Promise<unknown>
  }
  /** The entry of its present text, if that came from paper. @throws Refusal conflict wherever its withdrawal would */
  entryOf(db: Reader, id: string): Promise<PaperRecordTable | undefined>
  /** Checks the corrected text as the first entry did, and updates what is calculated from it. @throws Refusal */
  settle(tx: Tx, id: string, reason: string, deps: Deps): Promise<void>
  alert?: Alert
}

const correctedRecords = new WeakMap<Tx, string>()

/** Whether the actions for a draft may change this signed record: only as the `edit` of `correctText`. */
export const isBeingCorrected = (tx: Tx, id: string): boolean => correctedRecords.get(tx) === id

/** @throws Refusal conflict */
export async function requireCopy(db: Reader, correction: TextCorrection, id: string): Promise<PaperRecordTable> {
  const entry = await correction.entryOf(db, id)
  if (!entry) throw conflict('textCorrection.problem.notFromPaper')
  return entry
}

/** @throws Refusal not-found, forbidden, conflict, invalid */
export async function correctText(
  tx: Tx,
  deps: Deps,
  correction: TextCorrection,
  {id, reason, edit}: {id: string; reason: string; edit(): Promise<unknown>},
): Promise<void> {
  await correction.records.lockForUpdate(tx, id, 'propose', null)
  const entry = await requireCopy(tx.db, correction, id)
  const {decision} = await lastApproval(tx, entry)
  correctedRecords.set(tx, id)
  await edit()
  correctedRecords.delete(tx)
  await correction.settle(tx, id, reason, deps)
  const kind = await approvalKind(deps.modules, decision.matter)
  const names = namesOf(decision) ?? {}
  const drawn = await kind.draw(tx.db, id, names)
  const differences = await textDifferences(deps, tx.db, decision)
  if (!drawn || !differences) throw conflict('decision.problem.changedSince')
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
  await recordAgain(tx, deps, entry, {reason, facts: differences.flatMap(changedLine), alert: correction.alert})
}

/** The second person is shown what changes, and need not rely on the reason to find it. */
function changedLine({key, values}: Message) {
  const label = key === 'decision.difference.onPaper' ? 'textCorrection.before' : 'textCorrection.after'
  return values ? [{label, value: String(values.text)}] : []
}
