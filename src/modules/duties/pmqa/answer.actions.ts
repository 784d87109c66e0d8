// Actions on one item of the PMQA (management quality) self-assessment: saving the answer, planning an improvement for
// a weakness, and copying answers and improvements to the next year.

import {type Deps, type Tx, translator} from '#core'
import {conflict, invalid, invalidField, orNotFound, type Problem, readJson} from '#lib'
import {copyFiles, filesOfRecord} from '#services/files'
import type {Day} from '#thai'
import {dutyEvidence, dutyItems, listDutyEvidence} from '../duty.store.ts'
import {type DutyItemTable, dutyEvidenceSubject} from '../duty.ts'
import {addDutyEvidence} from '../evidence/evidence.actions.ts'
import {generateLivePage} from '../evidence/live.ts'
import {addExtraDutyItem, finishDutyItem, lockDutyItem, reopenDutyItem, waiveDutyItem} from '../item/item.actions.ts'
import type {DutyKindHooks} from '../kind-hooks.ts'
import {findImprovementTargetCode, type PmqaCriterion, type PmqaYear} from './evaluation.ts'
import {loadPmqaYearById, loadPmqaYears, pmqaAnswers, pmqaAssessments} from './pmqa.store.ts'
import {
  type EvidenceIdByCheckPoint,
  estimatePrintedLineCount,
  hasReachedPmqaStage,
  type PmqaAnswerTexts,
  pmqaAnswerParts,
  pmqaPageLimits,
  pmqaProfileParts,
} from './pmqa.ts'

const thai = translator('th')

/**
 * Returns the PMQA criterion for a duty item.
 * @throws Refusal not-found if the item is not a scored item
 */
export function requirePmqaCriterion({asked}: PmqaYear, itemId: string): PmqaCriterion {
  return orNotFound(asked.find(({item}) => item.id === itemId))
}

/** The form value for a check point that is claimed as met but has no evidence yet. */
export const noEvidenceChoice = 'bare'
export const toLivePageOptionValue = (page: string): string => `page:${page}`

/**
 * The user's claim that one criterion (check point) of a PMQA self-assessment is met. `by` names the proof: an evidence
 * ID, a suggested Mukda page, or `noEvidenceChoice`. Errors are shown at the form field `field`.
 */
type Claim = {point: string; field: string; by: string}
export type PmqaAnswerInput = PmqaAnswerTexts & {ties: string[]; claims: Claim[]; done: boolean; version: number}

/**
 * Validates that an answer's texts together fit the page limit and, if the item is marked as done, that none is empty.
 */
export function validatePmqaAnswerTexts(input: Partial<PmqaAnswerTexts>, done: boolean): Problem[] {
  const lines = pmqaAnswerParts.map((part) => estimatePrintedLineCount([input[part] ?? null]))
  const all = lines.reduce((sum, each) => sum + each)
  const values = {
    lines: all,
    most: pmqaPageLimits.lines,
    letters: (all - pmqaPageLimits.lines) * pmqaPageLimits.letters,
  }
  return pmqaAnswerParts.flatMap((field, at): Problem[] => {
    if (all > pmqaPageLimits.lines && at === lines.indexOf(Math.max(...lines)))
      return [{field, message: {key: 'pmqa.problem.tooLong', values}}]
    return done && !input[field] ? [{field, message: {key: 'pmqa.problem.partMissing'}}] : []
  })
}

async function resolveClaimEvidence(
  tx: Tx,
  deps: Deps,
  criterion: PmqaCriterion,
  fiscalYear: number,
  {field, by}: Claim,
) {
  if (by === noEvidenceChoice) return ''
  if (criterion.evidence.some(({id}) => id === by)) return by
  const live = {
    form: 'page',
    page: criterion.pages.find((page) => toLivePageOptionValue(page) === by) ?? '',
    fiscalYear,
  } as const
  if (!(await generateLivePage(deps, tx.db, criterion.item.unitId, live)))
    throw invalidField(field, 'pmqa.problem.evidenceGone')
  return addDutyEvidence(tx, deps, criterion.item.id, live)
}

/**
 * Saves the answer to one item of the PMQA self-assessment. If the user chose a suggested Mukda-generated page as proof
 * of a requirement, that page is added to the item's evidence.
 * @throws Refusal
 */
export async function savePmqaAnswer(tx: Tx, deps: Deps, itemId: string, input: PmqaAnswerInput): Promise<void> {
  const {dutyId, unitId, state} = await lockDutyItem(tx, itemId, 'answer')
  const pmqaYear = await loadPmqaYearById(tx.db, dutyId)
  const criterion = requirePmqaCriterion(pmqaYear, itemId)
  if (hasReachedPmqaStage(pmqaYear.stage, 'reviewed')) throw conflict('pmqa.problem.reviewed')
  if ((criterion.answer?.version ?? 0) !== input.version) throw conflict('refusal.changed')
  const problems = validatePmqaAnswerTexts(input, input.done)
  if (problems.length > 0) throw invalid(problems)
  // The form hides the check points while the checklist is unconfirmed, and so submits none. Keep the stored record of
  // which check points are met, because it is needed again once the checklist is confirmed.
  const isHidden = !pmqaYear.computed && input.claims.length === 0
  const claims: EvidenceIdByCheckPoint = isHidden ? readJson(criterion.answer?.claims ?? '{}') : {}
  for (const claim of input.claims)
    claims[claim.point] = await resolveClaimEvidence(tx, deps, criterion, pmqaYear.duty.fiscalYear, claim)
  const {approach, deployment, outcome} = input
  const payload = {approach, deployment, outcome, ties: JSON.stringify(input.ties), claims: JSON.stringify(claims)}
  await pmqaAnswers.put(tx, criterion.answer, {itemId, dutyId, unitId, ...payload}, 'pmqa-answered')
  if (input.done && state !== 'done') await finishDutyItem(tx, itemId)
  if (!input.done && state === 'done') await reopenDutyItem(tx, itemId)
}

export type PmqaImprovementInput = {opportunity: string; action: string; ownerId: string; dueOn: Day}

/**
 * Adds an improvement action for an item's gap. The action is an ordinary duty item of the same year.
 * @returns the action's ID
 * @throws Refusal
 */
export async function planPmqaImprovement(
  tx: Tx,
  itemId: string,
  {opportunity, action, ownerId, dueOn}: PmqaImprovementInput,
): Promise<string> {
  const {dutyId, code} = await lockDutyItem(tx, itemId, 'edit')
  requirePmqaCriterion(await loadPmqaYearById(tx.db, dutyId), itemId)
  const demands = [thai('pmqa.closes', {code, opportunity: opportunity.replaceAll('\n', ' ')})]
  const id = await addExtraDutyItem(tx, dutyId, {title: action, demands, ownerId, dueOn})
  await dutyItems.update(tx, await dutyItems.locked(tx, id, null), {more: JSON.stringify({gap: code})})
  return id
}

/**
 * Carries an unfinished improvement action over to the new year, with its due date and evidence. The copy of a finished
 * action is removed.
 */
async function carryOverAction(
  tx: Tx,
  {keys}: Deps,
  from: DutyItemTable,
  to: DutyItemTable,
  year: number,
): Promise<void> {
  if (from.state !== 'open') return dutyItems.remove(tx, to, 'pmqa-settled')
  await dutyItems.change(tx, to, {dueOn: from.dueOn})
  for (const {id, form, title, url, page, fiscalYear, onDay, withdrawnOn} of await listDutyEvidence(
    tx.db,
    'itemId',
    from.id,
  )) {
    if (withdrawnOn !== null) continue
    const copy = {form, title, url, page, fiscalYear, onDay, itemId: to.id, dutyId: to.dutyId}
    const owner = {
      subject: dutyEvidenceSubject,
      subjectId: await dutyEvidence.add(tx, copy, 'evidenced'),
      unitId: to.unitId,
    }
    await copyFiles(tx, keys, await filesOfRecord(tx.db, dutyEvidenceSubject, id), owner)
  }
  await waiveDutyItem(tx, from.id, null, thai('pmqa.carried', {year}))
}

/**
 * Copies last year's organisation profile and PMQA answers to a new year as drafts. A copied check point adds nothing
 * to the score until evidence from the new year is attached.
 */
export const copyPmqaYear: NonNullable<DutyKindHooks['copy']> = async (tx, years, pairs, deps) => {
  const [last] = await loadPmqaYears(tx.db, [years.from])
  const ofYear = {dutyId: years.to.id, unitId: years.to.unitId}
  const profile = Object.fromEntries(pmqaProfileParts.map((part) => [part, last?.assessment?.[part] ?? null]))
  if (last?.assessment)
    await pmqaAssessments.add(tx, {...ofYear, ...profile, state: 'profile', staff: '[]'}, 'pmqa-copied')
  const copies = pairs.flatMap(({from, to}) => {
    const answer = last?.asked.find(({item}) => item.id === from.id)?.answer
    if (!answer) return []
    const {approach, deployment, outcome, ties} = answer
    const claims = JSON.stringify(Object.fromEntries(Object.keys(readJson(answer.claims)).map((point) => [point, ''])))
    return [{...ofYear, itemId: to.id, approach, deployment, outcome, ties, claims}]
  })
  await pmqaAnswers.addAll(tx, copies, 'pmqa-copied')
  for (const {from, to} of pairs)
    if (findImprovementTargetCode(from)) await carryOverAction(tx, deps, from, to, years.to.fiscalYear)
}
