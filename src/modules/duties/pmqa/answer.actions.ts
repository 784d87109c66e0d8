// Actions on a single PMQA item: answering it, planning an improvement action for its gap, and carrying both over to a
// new year.

import {type Deps, type Tx, translator} from '#core'
import {conflict, invalid, invalidField, orNotFound, type Problem, readJson} from '#lib'
import {copyFiles, filesOfRecord} from '#services/files'
import type {Day} from '#thai'
import {evidence, evidenceOf, items} from '../duty.store.ts'
import {evidenceSubject, type ItemTable} from '../duty.ts'
import {addEvidence} from '../evidence/evidence.actions.ts'
import {drawLive} from '../evidence/live.ts'
import {addItem, finishItem, lockItem, reopenItem, waiveItem} from '../item/item.actions.ts'
import type {DutyKindHooks} from '../work-of-kind.ts'
import {answers, assessments, standingById, standingsOf} from './pmqa.store.ts'
import {answerParts, type Claims, hasReached, pageLimits, printedLineCount, profileParts, type Texts} from './pmqa.ts'
import {type Criterion, gapOf, type Standing} from './standing.ts'

const thai = translator('th')

/**
 * Returns the PMQA criterion for a duty item.
 * @throws Refusal not-found if the item is not a scored item
 */
export function criterionIn({asked}: Standing, itemId: string): Criterion {
  return orNotFound(asked.find(({item}) => item.id === itemId))
}

/** The form value for a check point that is claimed as met but has no evidence yet. */
export const bare = 'bare'
export const pageChoice = (page: string): string => `page:${page}`

/**
 * A claim that a check point is met. `field` is the form field for errors. `by` is an evidence ID, a suggested live
 * page, or `noEvidenceChoice`.
 */
type Claim = {point: string; field: string; by: string}
export type NewAnswer = Texts & {ties: string[]; claims: Claim[]; done: boolean; version: number}

/**
 * Validates that an answer's texts together fit the page limit and, if the item is marked as done, that none is empty.
 */
export function textProblems(input: Partial<Texts>, done: boolean): Problem[] {
  const lines = answerParts.map((part) => printedLineCount([input[part] ?? null]))
  const all = lines.reduce((sum, each) => sum + each)
  const values = {lines: all, most: pageLimits.lines, letters: (all - pageLimits.lines) * pageLimits.letters}
  return answerParts.flatMap((field, at): Problem[] => {
    if (all > pageLimits.lines && at === lines.indexOf(Math.max(...lines)))
      return [{field, message: {key: 'pmqa.problem.tooLong', values}}]
    return done && !input[field] ? [{field, message: {key: 'pmqa.problem.partMissing'}}] : []
  })
}

async function evidenceFor(tx: Tx, deps: Deps, criterion: Criterion, fiscalYear: number, {field, by}: Claim) {
  if (by === bare) return ''
  if (criterion.evidence.some(({id}) => id === by)) return by
  const live = {form: 'page', page: criterion.pages.find((page) => pageChoice(page) === by) ?? '', fiscalYear} as const
  if (!(await drawLive(deps, tx.db, criterion.item.unitId, live)))
    throw invalidField(field, 'pmqa.problem.evidenceGone')
  return addEvidence(tx, deps, criterion.item.id, live)
}

/**
 * Saves the answer to a PMQA item. A suggested live page that is chosen for a check point is added to the item's
 * evidence.
 * @throws Refusal
 */
export async function writeAnswer(tx: Tx, deps: Deps, itemId: string, input: NewAnswer): Promise<void> {
  const {dutyId, unitId, state} = await lockItem(tx, itemId, 'answer')
  const standing = await standingById(tx.db, dutyId)
  const criterion = criterionIn(standing, itemId)
  if (hasReached(standing.stage, 'reviewed')) throw conflict('pmqa.problem.reviewed')
  if ((criterion.answer?.version ?? 0) !== input.version) throw conflict('refusal.changed')
  const problems = textProblems(input, input.done)
  if (problems.length > 0) throw invalid(problems)
  // While the form hides the check points, keep the stored claims for when the checklist is confirmed.
  const isHidden = !standing.computed && input.claims.length === 0
  const claims: Claims = isHidden ? readJson(criterion.answer?.claims ?? '{}') : {}
  for (const claim of input.claims)
    claims[claim.point] = await evidenceFor(tx, deps, criterion, standing.duty.fiscalYear, claim)
  const {approach, deployment, outcome} = input
  const payload = {approach, deployment, outcome, ties: JSON.stringify(input.ties), claims: JSON.stringify(claims)}
  await answers.put(tx, criterion.answer, {itemId, dutyId, unitId, ...payload}, 'pmqa-answered')
  if (input.done && state !== 'done') await finishItem(tx, itemId)
  if (!input.done && state === 'done') await reopenItem(tx, itemId)
}

export type Gap = {opportunity: string; action: string; ownerId: string; dueOn: Day}

/**
 * Adds an improvement action for an item's gap. The action is an ordinary duty item of the same year.
 * @returns the action's ID
 * @throws Refusal
 */
export async function planGap(tx: Tx, itemId: string, {opportunity, action, ownerId, dueOn}: Gap): Promise<string> {
  const {dutyId, code} = await lockItem(tx, itemId, 'edit')
  criterionIn(await standingById(tx.db, dutyId), itemId)
  const demands = [thai('pmqa.closes', {code, opportunity: opportunity.replaceAll('\n', ' ')})]
  const id = await addItem(tx, dutyId, {title: action, demands, ownerId, dueOn})
  await items.update(tx, await items.locked(tx, id, null), {more: JSON.stringify({gap: code})})
  return id
}

/**
 * Carries an unfinished improvement action over to the new year, with its due date and evidence. The copy of a finished
 * action is removed.
 */
async function carryOn(tx: Tx, {keys}: Deps, from: ItemTable, to: ItemTable, year: number): Promise<void> {
  if (from.state !== 'open') return items.remove(tx, to, 'pmqa-settled')
  await items.change(tx, to, {dueOn: from.dueOn})
  for (const {id, form, title, url, page, fiscalYear, onDay, withdrawnOn} of await evidenceOf(
    tx.db,
    'itemId',
    from.id,
  )) {
    if (withdrawnOn !== null) continue
    const copy = {form, title, url, page, fiscalYear, onDay, itemId: to.id, dutyId: to.dutyId}
    const owner = {subject: evidenceSubject, subjectId: await evidence.add(tx, copy, 'evidenced'), unitId: to.unitId}
    await copyFiles(tx, keys, await filesOfRecord(tx.db, evidenceSubject, id), owner)
  }
  await waiveItem(tx, from.id, null, thai('pmqa.carried', {year}))
}

/**
 * Copies last year's profile and answers to a new year as drafts. No check point counts until it has evidence from the
 * new year.
 */
export const copyYear: NonNullable<DutyKindHooks['copy']> = async (tx, years, pairs, deps) => {
  const [last] = await standingsOf(tx.db, [years.from])
  const ofYear = {dutyId: years.to.id, unitId: years.to.unitId}
  const profile = Object.fromEntries(profileParts.map((part) => [part, last?.assessment?.[part] ?? null]))
  if (last?.assessment) await assessments.add(tx, {...ofYear, ...profile, state: 'profile', staff: '[]'}, 'pmqa-copied')
  const copies = pairs.flatMap(({from, to}) => {
    const answer = last?.asked.find(({item}) => item.id === from.id)?.answer
    if (!answer) return []
    const {approach, deployment, outcome, ties} = answer
    const claims = JSON.stringify(Object.fromEntries(Object.keys(readJson(answer.claims)).map((point) => [point, ''])))
    return [{...ofYear, itemId: to.id, approach, deployment, outcome, ties, claims}]
  })
  await answers.addAll(tx, copies, 'pmqa-copied')
  for (const {from, to} of pairs) if (gapOf(from)) await carryOn(tx, deps, from, to, years.to.fiscalYear)
}
