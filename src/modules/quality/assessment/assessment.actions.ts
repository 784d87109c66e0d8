import {type Action, type EventExtras, insertOrRefuse, type NewRow, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {fiscalYearOf} from '#thai'
import {forgetAssessors} from '../assessor/selection.actions.ts'
import {stepsOf} from '../cycle/cycle.ts'
import {deleteStepsOf, steps} from '../cycle/cycle-step.store.ts'
import {edition, standardsOn} from '../standard/standard.ts'
import type {GivenUp, NewExternalAssessment} from './assessment.fields.ts'
import {assessments, latestSelfAssessment} from './assessment.store.ts'
import {assessmentsPath, isBeforeReport, isCompleted, isOpen, selfKind} from './assessment.ts'
import {externalKind} from './external-kind.ts'
import {deleteScores, scores, scoresOfAssessments} from './practice-score.store.ts'
import {practicesOf} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

/** @throws Refusal forbidden; invalid at `year` when there is one of this kind already */
const begin = (
  tx: Tx,
  action: Action<'QualityAssessment'>,
  row: NewRow<'qualityAssessment'>,
  verb: string,
  more?: EventExtras,
) =>
  insertOrRefuse({execute: () => assessments.add(tx, action, row, verb, more)}, () =>
    invalidField('year', 'assessment.problem.there', {year: row.fiscalYear}),
  )

/**
 * Begins the unit's assessment of itself, by the standards in force. @throws Refusal invalid at `year` when there is
 * one already, or the year has not begun
 */
export async function beginSelfAssessment(tx: Tx, unitId: string, year: number): Promise<string> {
  tx.require('prepare', 'QualityAssessment', {unitId})
  if (year > fiscalYearOf(tx.today)) throw invalidField('year', 'assessment.problem.notBegun')
  const {edition: by} = standardsOn(tx.today)
  const row = {
    unitId,
    kind: selfKind,
    fiscalYear: year,
    edition: by,
    onPaper: 0,
    startsOn: tx.today,
    state: 'scoring',
  } as const
  const id = await begin(tx, 'prepare', row, 'begun')
  await addPractices(tx, {...row, id})
  return id
}

/**
 * Begins to prepare an external assessment, with the steps of its kind counted back from the day it is due. If its year
 * is over, the assessment has been made already, and what its assessors wrote can be entered at once. @throws Refusal
 * invalid at `year` or `dueOn`
 */
export async function prepareExternalAssessment(
  tx: Tx,
  unitId: string,
  {kind, form, year, dueOn}: NewExternalAssessment,
): Promise<string> {
  tx.require('edit', 'QualityAssessment', {unitId})
  const over = year < fiscalYearOf(tx.today)
  if (dueOn < tx.today && !over) throw invalidField('dueOn', 'assessment.problem.past')
  if (dueOn >= tx.today && over) throw invalidField('dueOn', 'assessment.problem.yearOver')
  const known = externalKind(kind)
  const startsOn = over ? dueOn : tx.today
  const row = {
    unitId,
    kind,
    form,
    fiscalYear: year,
    edition: standardsOn(startsOn).edition,
    onPaper: over || known?.onPaper ? 1 : 0,
    startsOn,
    dueOn,
    state: over ? 'scoring' : 'preparing',
  } as const
  const id = await begin(tx, 'edit', row, 'prepared', {after: {kind: known?.name.th}})
  if (over) await addPractices(tx, {...row, id})
  else await steps.insertAll(tx, stepsOf({...row, id}, dueOn))
  return id
}

/** `known`: what has been written about practices before, by their codes. */
async function addPractices(
  tx: Tx,
  {id, unitId, edition: by}: Pick<QualityAssessmentTable, 'id' | 'unitId' | 'edition'>,
  known = new Map<string, PracticeScoreTable>(),
) {
  const rows = practicesOf(edition(by)).map(({standard, practice}) => {
    const {reason = null, evidence = null, gap = null, remedy = null} = known.get(practice.code) ?? {}
    const of = {assessmentId: id, unitId, standard: standard.code, practice: practice.code}
    return {...of, reason, evidence, gap, remedy}
  })
  await scores.insertAll(tx, rows)
}

/**
 * Records that the assessors begin, by the standards in force on that day. If they validate a self-assessment, they
 * start with what the unit wrote about itself, and give scores of their own. @throws Refusal conflict when they have
 * begun already, or there is no self-assessment to validate
 */
export async function startAssessment(tx: Tx, id: string): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'edit', null)
  if (row.state !== 'preparing') throw conflict('assessment.problem.state')
  const started = {edition: standardsOn(tx.today).edition, startsOn: tx.today, state: 'scoring' as const}
  const own = row.form === 'validated-self-assessment' ? await ownScores(tx, row, started.edition) : undefined
  await addPractices(tx, {...row, ...started}, own)
  await assessments.change(tx, row, started, 'started')
}

async function ownScores(tx: Tx, {unitId}: QualityAssessmentTable, by: string) {
  const latest = await latestSelfAssessment(tx.db, unitId, by)
  if (!latest)
    throw conflict('assessment.problem.nothingToValidate', {remedy: {label: 'assessment.many', href: assessmentsPath}})
  return new Map((await scoresOfAssessments(tx.db, [latest.id])).map((each) => [each.practice, each]))
}

/**
 * Changes to the edition that has come into force meanwhile. What was written about practices that it also has is kept;
 * the rest is deleted. @throws Refusal conflict when nothing is being scored, or there is no other edition
 */
export async function adoptEdition(tx: Tx, id: string, version: number): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'edit', version)
  const next = standardsOn(tx.today)
  if (!isOpen(row) || isCompleted(row) || next.edition === row.edition) throw conflict('assessment.problem.state')
  const rows = await scoresOfAssessments(tx.db, [id])
  const there = new Set(practicesOf(next).map(({practice}) => practice.code))
  const gone = rows.filter(({practice}) => !there.has(practice))
  const known = new Map(rows.map((each) => [each.practice, each]))
  await deleteScores(tx.db, id)
  await addPractices(tx, {...row, edition: next.edition}, known)
  const practices = gone.map(({practice}) => practice).join(', ')
  await assessments.change(tx, row, {edition: next.edition}, 'edition-changed', {before: {practices}})
}

/**
 * Deletes an assessment that was begun by mistake or called off; the reason stays in the trail. @throws Refusal
 * conflict when it is concluded or reported
 */
export async function giveUpAssessment(tx: Tx, id: string, {reason, version}: GivenUp): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'edit', version)
  if (!isBeforeReport(row) || isCompleted(row)) throw conflict('assessment.problem.reported')
  await forgetAssessors(tx, row, reason)
  await deleteScores(tx.db, id)
  await deleteStepsOf(tx.db, id)
  await assessments.remove(tx, row, 'given-up', {reason})
}
