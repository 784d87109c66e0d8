import {isDeepStrictEqual} from 'node:util'
import {type Ability, type Alert, type Deps, type NewEvent, type Reader, recordKinds, type Tx} from '#core'
import {conflict, type Message} from '#lib'
import {describeChangedFields} from '#services/history'
import {assertNoPendingComparison, type DatedSignature, replacePaperEntry} from '#services/signatures'
import {archiveCorrectedApproval, requirePriorPaperApproval} from './approved-earlier.ts'
import {updateDecision, updateDecisionStep} from './decision.store.ts'
import {hashRequestContent, loadApprovalKind, parseNamesAtSubmission} from './decision.ts'
import {findRequestTextDifferences} from './differences.ts'
import {buildApprovalRequest} from './request-wording.ts'
import {buildDecisionEvent} from './steps.ts'

/**
 * Records that a document was signed on paper, and that its text was typed into Mukda afterwards. `decisionId` is the
 * approval request for that text. It is not always the document's latest request, because a later one may have failed.
 */
type TranscriptionEntry = DatedSignature & {decisionId?: string | null}

/** Declares how to correct a type of record whose text may have been copied from a signed document. */
export type TextCorrection = {
  path(id: string): string
  /**
   * Functions that load or lock the record after checking the `propose` permission. Anyone who may submit the record
   * for approval may also enter it from paper and correct it.
   */
  records: {
    require(db: Reader, ability: Ability, id: string, action: 'propose'): Promise<unknown>
    lockForUpdate(tx: Tx, id: string, action: 'propose', version: null): Promise<unknown>
  }
  /**
   * If the record's current text was typed in from a signed paper document, returns the entry that logged this.
   * Otherwise returns undefined.
   * @throws Refusal conflict if it is too late to withdraw that entry, and therefore too late to correct the text
   */
  entryOf(db: Reader, id: string): Promise<TranscriptionEntry | undefined>
  /**
   * Validates the corrected text as on first entry, and updates the values calculated from it.
   * @throws Refusal
   */
  settle(tx: Tx, id: string, reason: string, deps: Deps): Promise<void>
  alert?: Alert
}

const correctedRecords = new WeakMap<Tx, string>()

/**
 * Whether this transaction is correcting typing errors in the record through `correctTranscribedText`. Editing actions
 * normally accept only drafts, and use this check to accept a signed record too.
 */
export const isBeingCorrected = (tx: Tx, id: string): boolean => correctedRecords.get(tx) === id

/**
 * A record's text may have been typed in from a document signed on paper. Returns the entry that registered that
 * document in Mukda.
 * @throws Refusal conflict if the text did not come from paper
 */
export async function requireSourcePaperEntry(
  db: Reader,
  correction: TextCorrection,
  id: string,
): Promise<TranscriptionEntry> {
  const entry = await correction.entryOf(db, id)
  if (!entry) throw conflict('textCorrection.problem.notFromPaper')
  return entry
}

/**
 * Corrects a mistake in text that was typed in from a signed document. `edit` changes the record. The snapshot stored
 * with the approval request is then updated, and a new edition of the document is archived.
 * @throws Refusal not-found, forbidden, conflict, invalid
 */
export async function correctTranscribedText(
  tx: Tx,
  deps: Deps,
  correction: TextCorrection,
  {id, part, reason, edit}: {id: string; part: string; reason: string; edit(tx: Tx): Promise<unknown>},
): Promise<void> {
  await correction.records.lockForUpdate(tx, id, 'propose', null)
  const entry = await requireSourcePaperEntry(tx.db, correction, id)
  const {decision, step} = await requirePriorPaperApproval(tx, entry)
  await assertNoPendingComparison({...deps, db: tx.db}, tx.caller, entry)
  const events: NewEvent[] = []
  const editing: Tx = {...tx, record: (...more) => events.push(...more)}
  correctedRecords.set(editing, id)
  await edit(editing)
  tx.record(...events)
  await correction.settle(tx, id, reason, deps)
  const kind = await loadApprovalKind(deps.modules, decision.matter)
  const names = parseNamesAtSubmission(decision) ?? {}
  const drawn = await buildApprovalRequest(tx.db, kind, id, {names, requestId: decision.id})
  const differences = await findRequestTextDifferences(deps, tx.db, decision)
  if (!drawn || !differences) throw conflict('decision.problem.changedSince')
  if (differences.length === 0 && !events.some(changesField)) throw conflict('textCorrection.problem.unchanged')
  const after = {title: drawn.title, contentHash: hashRequestContent(drawn)}
  await updateDecision(tx.db, decision, {
    ...after,
    amount: drawn.amount,
    content: JSON.stringify(drawn.document),
    facts: JSON.stringify(drawn.facts),
    names: JSON.stringify({...names, ...drawn.names}),
  })
  const before = {title: decision.title, contentHash: decision.contentHash}
  tx.record({...buildDecisionEvent('text-corrected', decision), before, after, reason})
  await archiveCorrectedApproval(tx, deps, decision, {on: entry.doneOn, reason})
  // List the actual changes for the second person who verifies this correction, so that they need not trust the reason
  // that the user gave.
  const facts = [
    {label: 'textCorrection.part', value: part},
    ...(await fieldFacts(tx, deps, events)),
    ...differences.flatMap(describeDifference),
  ]
  const {decisionId: _, ...signature} = entry
  const replacement = {label: 'textCorrection.title', reason, facts, alert: correction.alert}
  await updateDecisionStep(tx.db, step.id, {signatureId: await replacePaperEntry(tx, deps, signature, replacement)})
}

const changesField = ({before = {}, after = {}}: NewEvent): boolean =>
  Object.keys(before).some((field) => !isDeepStrictEqual(before[field], after[field]))

/**
 * Lists the changed fields with their old and new values. Comparing the text is not enough, because not every field is
 * printed.
 */
async function fieldFacts({db}: Tx, deps: Deps, events: NewEvent[]) {
  const changes = await Promise.all(events.map((event) => describeChangedFields(db, recordKinds(deps), event)))
  return changes.flat().map(({label, before, after}) => ({
    label: 'textCorrection.changed',
    value: `${label}: ${before ?? '–'} → ${after ?? '–'}`,
  }))
}

/** Lists what the text stated before the correction and what it states after it. */
function describeDifference({key, values = {}}: Message) {
  const before = (value: unknown) => ({label: 'textCorrection.before', value: String(value)})
  const after = (value: unknown) => ({label: 'textCorrection.after', value: String(value)})
  if (key === 'decision.difference.changed')
    return [before(`${values.label}: ${values.was}`), after(`${values.label}: ${values.is}`)]
  return key === 'decision.difference.onPaper' ? before(values.text) : after(values.text)
}
