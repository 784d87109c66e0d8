import {type Deps, insertMany, insertOrRejectDuplicate, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalidField, newId, orNotFound} from '#lib'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  submitForApproval,
  supersedeEarlierRequests,
  withdrawReturnedRequest,
} from '#services/approvals'
import type {ProposalAnswers} from '#services/proposed-texts'
import {loadOfficeNames} from '#services/signatures'
import {acquireCheckLock} from '../check.store.ts'
import {findRootUnitId} from '../office-parameter.store.ts'
import {deleteSecretResults, listStatementEditions, statementEditions} from './edition.store.ts'
import {remedyPrefix, statementTexts} from './edition.texts.ts'
import {
  assertStatementDraft,
  emptyStatementCommentary,
  parseStatementRemedies,
  type StatementEdition,
  statementDocumentType,
  statementSubject,
} from './edition.ts'
import {countSecretResultsByRecord, loadOfficeWideStatementFigures, requireComplianceYear} from './figures.ts'
import type {StatementRemedies, StatementRule} from './statement.ts'
import {buildStatementText} from './statement-text.ts'

/**
 * Begins a year's statement or, if that is signed, its next edition with the same texts.
 * @throws Refusal conflict: an edition is being prepared; invalid: a later edition has no reason
 */
export async function beginStatementEdition(tx: Tx, fiscalYear: number, reason: string | null): Promise<string> {
  const unitId = orNotFound(await findRootUnitId(tx.db))
  tx.require('propose', statementSubject, {unitId})
  const [latest] = await listStatementEditions(tx.db, fiscalYear)
  const previous = latest && (await statementEditions.locked(tx, latest.id, null))
  if (previous && previous.state !== 'signed') throw conflict('statement.problem.underWay')
  if (previous && !reason) throw invalidField('reason', 'form.required')
  const {conclusion, remarks, remedies} = previous ?? emptyStatementCommentary
  const row = {unitId, fiscalYear, edition: (previous?.edition ?? 0) + 1, reason, conclusion, remarks, remedies}
  const execute = () => statementEditions.add(tx, null, {...row, state: 'draft'}, 'drafted')
  const id = await insertOrRejectDuplicate({execute}, () => conflict('statement.problem.underWay'))
  if (previous) await statementTexts.copyBases(tx, previous.id, id)
  return id
}

async function lockDraft(tx: Tx, id: string, version: number | null): Promise<StatementEdition> {
  const row = await statementEditions.lockForUpdate(tx, id, 'propose', version)
  assertStatementDraft(row)
  return row
}

export async function editStatementTexts(
  tx: Tx,
  deps: Deps,
  id: string,
  version: number,
  texts: Pick<StatementEdition, 'conclusion' | 'remarks' | 'reason'>,
  answers?: ProposalAnswers,
) {
  const row = await lockDraft(tx, id, version)
  await statementEditions.change(tx, row, await statementTexts.save(tx, deps, row, texts, answers), 'edited')
}

export async function editStatementRemedy(
  tx: Tx,
  deps: Deps,
  id: string,
  version: number,
  rule: StatementRule,
  {owner, remedy}: StatementRemedies[string],
  answers?: ProposalAnswers,
) {
  const row = await lockDraft(tx, id, version)
  const prefix = remedyPrefix(rule.id)
  const saved = await statementTexts.save(
    tx,
    deps,
    row,
    {[`${prefix}owner`]: owner, [`${prefix}remedy`]: remedy},
    answers,
  )
  const input = {owner: saved[`${prefix}owner`] ?? null, remedy: saved[`${prefix}remedy`] ?? null}
  const before = parseStatementRemedies(row)
  await statementEditions.change(tx, row, {remedies: JSON.stringify({...before, [rule.id]: input})}, 'edited', {
    before: {...before[rule.id]},
    after: {ruleTitle: rule.title.th, ...input},
  })
}

/** Freezes today's figures, the text and the secret annex, and sends the edition for signature. Returns the request's id. */
export async function proposeStatementEdition(
  tx: Tx,
  deps: Deps,
  id: string,
  routing: ApprovalSubmissionInput,
): Promise<string> {
  const {db} = tx
  const row = await lockDraft(tx, id, null)
  // Blocks compliance checks while the figures are read, so that no result changes between one counting query and the
  // next.
  await acquireCheckLock(db)
  await statementTexts.requireReviewed(tx, deps, row)
  const figures = await loadOfficeWideStatementFigures(deps, db, row.fiscalYear)
  const secret = await countSecretResultsByRecord(deps, db, await requireComplianceYear(deps, db, row.fiscalYear))
  await insertMany(
    db,
    'statementSecretResult',
    secret.map(({subject, groupId, tally}) => ({
      id: newId(),
      statementId: id,
      subject,
      subjectId: groupId ?? '',
      ruleId: tally.ruleId,
      tally: JSON.stringify(tally),
    })),
  )
  const {office} = await loadOfficeNames(deps, db, row.unitId)
  const document = JSON.stringify(buildStatementText(figures, row, office))
  await statementEditions.change(tx, row, {state: 'proposed', figures: JSON.stringify(figures), document}, 'proposed')
  return submitForApproval(tx, deps, {matter: statementDocumentType, subjectId: id, ...routing})
}

/** Marks an approved edition as signed. An edition that is returned, rejected or recalled becomes a draft again. */
export async function applyStatementDecision(
  tx: Tx,
  id: string,
  {decisionId, state, on}: ApprovalResult,
): Promise<void> {
  const row = await statementEditions.locked(tx, id, null)
  if (state === 'approved') {
    // The earlier editions are superseded here, because each edition is a separate record and the approval service
    // cannot tell that they are related.
    for (const {id: subjectId, edition} of await listStatementEditions(tx.db, row.fiscalYear))
      if (edition < row.edition)
        await supersedeEarlierRequests(tx, {id: decisionId, matter: statementDocumentType, subjectId})
    return statementEditions.change(tx, row, {state: 'signed', signedOn: on}, 'signed')
  }
  await deleteSecretResults(tx.db, id)
  await statementEditions.change(tx, row, {state: 'draft', figures: null, document: null}, 'returned')
}

/**
 * Undoes a statement's signature that was recorded by mistake.
 * @throws Refusal conflict: the edition was returned, or a later edition exists
 */
export async function undoStatementSignature(tx: Tx, id: string): Promise<void> {
  const row = await statementEditions.locked(tx, id, null)
  const [latest] = await listStatementEditions(tx.db, row.fiscalYear)
  if (row.state !== 'signed' || latest?.id !== id) throw conflict('decision.problem.tookEffect')
  await statementEditions.change(tx, row, {state: 'proposed', signedOn: null}, 'decision-undone')
}

export const statementDraftWithdrawal = statementEditions.withdrawal({
  action: 'propose',
  guard: (_db, row) => assertStatementDraft(row),
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    await withdrawReturnedRequest(tx, statementSubject, row.id)
    await statementEditions.remove(tx, row, 'discarded', {reason})
  },
})
