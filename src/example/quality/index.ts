// Seeds the example audit unit's quality records: its last external assessment, a self-assessment for each year since,
// and the preparation for the next external assessment.
import type {Deps, Reader, Tx} from '#core'
import {listOpenAuditUnits} from '#modules/audit'
import {beginSelfAssessment, concludeAssessment} from '#modules/quality/assessment/assessment.actions.ts'
import {assessmentById} from '#modules/quality/assessment/assessment.store.ts'
import {proposeAssessment} from '#modules/quality/assessment/assessment-report.actions.ts'
import {savePracticeScore} from '#modules/quality/assessment/practice-score.actions.ts'
import {scoresOfAssessments} from '#modules/quality/assessment/practice-score.store.ts'
import {listEditionPractices} from '#modules/quality/assessment/practice-score.ts'
import {addReceivedReport} from '#modules/quality/assessment/received-report.actions.ts'
import {listAuditUnitStaff} from '#modules/quality/colleagues.ts'
import {
  followUpImprovement,
  markImprovementAsDuplicate,
  planImprovement,
  verifyImprovement,
} from '#modules/quality/improvement/improvement.actions.ts'
import {listActiveImprovements, listAssessmentImprovements} from '#modules/quality/improvement/improvement.store.ts'
import {isImprovementActive, isImprovementPlanned} from '#modules/quality/improvement/improvement.ts'
import type {ImprovementActionTable} from '#modules/quality/improvement/tables.ts'
import {requireStandardsEdition} from '#modules/quality/standard/standard.ts'
import {signApprovalRequest} from '#services/approvals'
import {addDays, addMonths, addYears, type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {createBackdatedRunner} from '../acting.ts'
import {seedNextExternalAssessment} from './next-cycle.ts'
import {qualityText as text} from './texts/index.ts'

/**
 * The example shortcomings, keyed by the audit practice that they concern. A shortcoming appears in every assessment
 * older than `until` fiscal years, and is fixed in later ones.
 */
const gaps: Record<string, {until: number; gap: string; remedy: string}> = {
  '1000.1': {until: 2, ...text.gaps.charter},
  '1220.1': {until: 0, ...text.gaps.review},
  '1230.1': {until: 0, ...text.gaps.training},
  '2010.1': {until: 3, ...text.gaps.planning},
  '2500.1': {until: 1, ...text.gaps.followUp},
}

/**
 * Returns the shortcoming that the demo assessment of `ago` fiscal years ago found in the audit practice `code`, or
 * null if it found none.
 */
const findGap = (code: string, ago: number) => {
  const lacks = gaps[code]
  return lacks && ago > lacks.until ? lacks : null
}

/** Returns the example score of a practice. `ago` is how many fiscal years ago the assessment was made. */
function exampleScore(code: string, at: number, ago: number): string {
  const lacks = findGap(code, ago)
  if (lacks) return ago > lacks.until + 1 ? '2' : '3'
  // Make the demo scores improve over time: each year, another sixth of the practices gets the top score of 5.
  return at % 6 >= ago - 1 ? '5' : ago > 3 && at % 4 === 0 ? '3' : '4'
}

const reasonOf = (score: string): string => (Number(score) >= 5 ? text.scoreReasons.full : text.scoreReasons.partial)

const findAuditUnitId = async ({db}: {db: Reader}): Promise<string> => (await listOpenAuditUnits(db))[0]?.unitId ?? ''

export async function demo(deps: Deps): Promise<void> {
  const year = fiscalYearOf(deps.clock.today())
  // The demo users' roles begin at about this date, so they cannot do anything earlier. Older assessments are therefore
  // entered on this date, as if copied from paper records.
  const entered = addMonths(fiscalYearStart(year - 2), -2)
  const lastFromOutside = addDays(fiscalYearStart(year - 5), 272)
  await recordReport(deps, entered, lastFromOutside)
  for (const ago of [4, 3, 2, 1]) {
    const completedOn = addDays(fiscalYearStart(year - ago + 1), -10)
    if (completedOn <= deps.clock.today())
      await seedSelfAssessment(deps, {
        year,
        ago,
        on: completedOn > entered ? completedOn : addDays(entered, 5 - ago),
        completedOn,
      })
  }
  await seedNextExternalAssessment(deps, addYears(lastFromOutside, 5))
}

type SelfAssessmentDates = {year: number; ago: number; on: Day; completedOn: Day}

/** Records the Comptroller General's report, which the governor of that time saw on paper. */
async function recordReport(deps: Deps, on: Day, completedOn: Day): Promise<void> {
  const id = await createBackdatedRunner(deps, on)('chief-auditor', async (tx, then) =>
    addReceivedReport(tx, then, await findAuditUnitId(tx), {
      kind: 'comptroller-general',
      form: 'full',
      year: null,
      edition: null,
      completedOn,
      assessorNames: text.external.assessorNames,
      verdict: text.external.verdict,
      statedScore: null,
      summary: summaryOf(true),
      coversAllStandards: true,
      assessorsConfirmed: true,
      improvementPlanOn: addDays(completedOn, 45),
      reportedOn: addDays(completedOn, 33),
      files: [],
      wrongScans: [],
      reason: null,
      recommendations: Object.entries(gaps).map(([practice, {gap, remedy}]) => ({
        key: practice,
        practice,
        gap,
        recommendation: remedy,
      })),
    }),
  )
  await seedImprovementPlan(deps, id, {on, ago: 5})
}

/**
 * Seeds one year's quality self-assessment: scores it, submits it to the governor and carries out its improvement plan.
 */
async function seedSelfAssessment(deps: Deps, {year, ago, on, completedOn}: SelfAssessmentDates): Promise<void> {
  const id = await createBackdatedRunner(deps, on)('chief-auditor', async (tx) =>
    beginSelfAssessment(tx, await findAuditUnitId(tx), year - ago),
  )
  const approvalRequestId = await createBackdatedRunner(deps, on)('chief-auditor', async (tx, then) => {
    await scoreAllPractices(tx, id, ago)
    const version = (await assessmentById(tx.db, id))?.version ?? 1
    await concludeAssessment(tx, then, id, {
      verdict: text.selfAssessment.verdict,
      verdictReason: null,
      summary: summaryOf(false),
      recommendations: [],
      completedOn,
      improvementPlanOn: null,
      reportedOn: null,
      version,
    })
    await linkRepeated(tx, id)
    return proposeAssessment(tx, then, id, {route: 'governor', note: null})
  })
  await createBackdatedRunner(deps, on)('governor', (tx, then) =>
    signApprovalRequest(tx, then, approvalRequestId, {outcome: 'note', words: null, returnTo: null, version: 1}),
  )
  await seedImprovementPlan(deps, id, {on, ago})
}

/**
 * Marks a recommendation of this assessment as a duplicate if the external assessment already has an open
 * recommendation on the same practice.
 */
async function linkRepeated(tx: Tx, assessmentId: string): Promise<void> {
  const open = await listActiveImprovements(tx.db, await findAuditUnitId(tx))
  for (const {id, practice, version} of await listAssessmentImprovements(tx.db, assessmentId)) {
    const first = open.find((each) => each.practice === practice && each.id !== id)
    if (first)
      await markImprovementAsDuplicate(tx, id, {
        sameAsId: first.id,
        onDay: tx.today,
        words: text.improvement.sameAsExternal,
        version,
      })
  }
}

const summaryOf = (fromOutside: boolean): string => (fromOutside ? text.external.summary : text.selfAssessment.summary)

async function scoreAllPractices(tx: Tx, id: string, ago: number): Promise<void> {
  const row = await assessmentById(tx.db, id)
  if (!row) return
  const scores = await scoresOfAssessments(tx.db, [id])
  for (const [at, {practice}] of listEditionPractices(requireStandardsEdition(row.edition)).entries()) {
    const score = exampleScore(practice.code, at, ago)
    const {gap = null, remedy = null} = findGap(practice.code, ago) ?? {}
    const version = scores.find((each) => each.practice === practice.code)?.version ?? 1
    const reason = gap ?? reasonOf(score)
    await savePracticeScore(tx, id, practice.code, {score, reason, evidence: null, gap, remedy, version})
  }
}

/**
 * Assigns an owner and a due date to every improvement action. If the next example assessment no longer reports the
 * shortcoming, the action is also marked as completed and verified.
 */
async function seedImprovementPlan(deps: Deps, id: string, {on, ago}: {on: Day; ago: number}): Promise<void> {
  for (const [at, action] of (await listAssessmentImprovements(deps.db, id)).entries())
    if (isImprovementActive(action) && !isImprovementPlanned(action)) await plan(deps, action, {on, at})
  const now = addMonths(on, ago > 2 ? 0 : 8)
  const done = (await listActiveImprovements(deps.db, await findAuditUnitId(deps))).filter(
    ({practice}) => !findGap(practice, ago - 1),
  )
  for (const action of now <= deps.clock.today() ? done : []) await close(deps, action, now)
}

const plan = (deps: Deps, {id, unitId, remedy, version}: ImprovementActionTable, {on, at}: {on: Day; at: number}) =>
  createBackdatedRunner(deps, on)('chief-auditor', async (tx) => {
    const people = await listAuditUnitStaff(tx.db, unitId)
    const owner = people[at % people.length]
    // These due dates make the first improvement overdue today.
    if (owner)
      await planImprovement(tx, id, {
        remedy,
        ownerId: owner.id,
        dueOn: addMonths(on, 28 + at),
        plannedOn: null,
        version,
      })
  })

async function close(deps: Deps, {id, remedy, ownerId, version}: ImprovementActionTable, on: Day): Promise<void> {
  const as = createBackdatedRunner(deps, on)
  const done = {outcome: 'done', onDay: on, words: text.improvement.done(remedy), version} as const
  const chiefs = await as('chief-auditor', async (tx, _deps, self) => {
    await followUpImprovement(tx, id, done, [])
    return ownerId === self
  })
  const looked = {outcome: 'closed', onDay: on, words: text.improvement.verified, version: version + 1} as const
  await as(chiefs ? 'auditor' : 'chief-auditor', (tx) => verifyImprovement(tx, id, looked))
}
