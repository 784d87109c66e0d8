// Evaluates a PMQA year: the checklist's criteria, which check points are met, and the resulting scores.
import {z} from 'zod'
import {type AssertSchemaAccepts, createImmutableJsonReader, readJson} from '#lib'
import type {DutyEvidenceTable, DutyItemTable, DutyTable} from '../duty.ts'
import {pmqaScoringSnapshotSchema} from './frozen-marks.schema.ts'
import {type PmqaAnswerTable, type PmqaAssessmentTable, type PmqaStage, pmqaAnswerParts} from './pmqa.ts'
import {
  type CheckPointCount,
  calculatePmqaItemScore,
  calculatePmqaTotals,
  createScoreFraction,
  type PmqaLevel,
  roundToHundredths,
} from './score.ts'
import {findPmqaScoreSource, type PmqaScoreSource, type PmqaTotals, parseManualPmqaTotals} from './score-basis.ts'

const labelSchema = z.string().trim().min(1).max(500)
const wholeNumberSchema = z.int().min(0).max(10_000)

const formulaSchema = z.object({
  categories: z.array(labelSchema).min(1),
  levels: z
    .array(
      z.object({
        name: labelSchema,
        worth: wholeNumberSchema,
        gated: z.boolean(),
        from: wholeNumberSchema,
        indicator: wholeNumberSchema,
      }),
    )
    .min(1)
    .refine((all) => all.every(({from}, at) => from > (all[at - 1]?.from ?? -1))),
})

export const parsePmqaFormula = ({more}: DutyTable): Pick<PmqaScoringData, 'categories' | 'levels'> =>
  formulaSchema.safeParse(readJson(more)).data ?? {categories: [], levels: []}

/**
 * The schema of one criterion in the PMQA (public sector management quality) checklist. `points` lists what is checked
 * at each level. `pages` lists the Mukda pages that are suggested as evidence.
 */
const criterionSchema = z.object({
  category: z.int().min(1),
  points: z.array(z.array(labelSchema).min(1).max(20)),
  pages: z.array(labelSchema).default([]),
})

/** All data from which a year's PMQA scores are calculated. */
export type PmqaScoringData = {
  categories: string[]
  levels: PmqaLevel[]
  items: {code: string; title: string; category: number; counts: CheckPointCount[]}[]
  /**
   * What the score is based on, and any totals entered by hand. Both are saved when the self-assessment is reviewed,
   * and are missing from reviews made in older Mukda versions.
   */
  basis?: PmqaScoreSource
  ownTotals?: string | null
}

export const parsePmqaScoringSnapshot = createImmutableJsonReader<
  AssertSchemaAccepts<typeof pmqaScoringSnapshotSchema, PmqaScoringData>
>('frozen marks', pmqaScoringSnapshotSchema)

/**
 * Calculates the item, category and overall scores. `overrides` maps item codes to scores in hundredths that replace
 * the calculated scores.
 */
export function calculatePmqaScores(
  {levels, items}: PmqaScoringData,
  overrides: Readonly<Record<string, number>> = {},
) {
  const other = new Map(Object.entries(overrides))
  const scored = items.map(({code, category, counts}) => {
    const score = other.get(code)
    return {
      code,
      category,
      score: score === undefined ? calculatePmqaItemScore(levels, counts) : createScoreFraction(score, 100),
    }
  })
  return {
    ...calculatePmqaTotals(scored),
    items: new Map(scored.map(({code, score}) => [code, roundToHundredths(score)])),
  }
}

/** For an improvement action, returns the code of the item whose gap it addresses. Returns null for other items. */
export const findImprovementTargetCode = ({listed, more}: DutyItemTable): string | null =>
  listed ? null : (readJson<{gap?: string}>(more).gap ?? null)

export type PmqaYearRows = {
  assessment: PmqaAssessmentTable | undefined
  items: DutyItemTable[]
  answers: PmqaAnswerTable[]
  /** The year's evidence, excluding withdrawn evidence. */
  evidence: DutyEvidenceTable[]
}

function buildCriterion(
  item: DutyItemTable,
  {category, points, pages}: z.output<typeof criterionSchema>,
  rows: PmqaYearRows,
) {
  const answer = rows.answers.find(({itemId}) => itemId === item.id)
  const evidence = rows.evidence.filter(({itemId}) => itemId === item.id)
  const claims = new Map(Object.entries(readJson(answer?.claims ?? '{}')))
  const checks = points.map((level) =>
    level.map((point) => ({point, claimed: claims.has(point), by: evidence.find(({id}) => id === claims.get(point))})),
  )
  const counts = checks.map((level) => ({done: level.filter(({by}) => by).length, all: level.length}))
  const complete = evidence.length > 0 && pmqaAnswerParts.every((part) => answer?.[part])
  return {item, category, pages, answer, evidence, checks, counts, complete}
}

export type PmqaCriterion = ReturnType<typeof buildCriterion>

/**
 * Chooses which PMQA scores to use. Totals that a user copied from the system of ก.พ.ร. (OPDC) take precedence over
 * those that Mukda computes.
 */
function chooseScores(
  marks: PmqaScoringData,
  {kind: origin}: PmqaScoreSource,
  assessment: PmqaAssessmentTable | undefined,
) {
  const assessorScores = readJson(assessment?.assessorScores ?? '{}')
  const computed = origin === 'typed' ? null : {...calculatePmqaScores(marks), origin}
  const recomputed =
    computed && assessment?.assessorScores ? {...calculatePmqaScores(marks, assessorScores), origin} : null
  const typed = parseManualPmqaTotals(assessment?.ownTotals)
  const keepsAssessor = origin === 'unconfirmed' || Object.keys(assessorScores).length > 0
  const own: PmqaTotals | null = typed ?? computed
  const assessed: PmqaTotals | null =
    parseManualPmqaTotals(assessment?.assessorTotals) ?? (typed && !keepsAssessor ? null : recomputed)
  const final = assessed ?? own
  return {
    /**
     * The scores calculated from which PMQA criteria (check points) were met. Null in a year whose scores are only
     * entered by hand.
     */
    computed,
    own,
    assessed,
    assessedItems: recomputed?.items ?? new Map(Object.entries(assessorScores)),
    /** The score that the pages show. */
    final,
    /**
     * The score that compliance rules and performance agreements may use. It is null if the score was computed from a
     * checklist that the office has not confirmed.
     */
    official: final?.origin === 'unconfirmed' ? null : final,
  }
}

/**
 * Builds a PMQA year's stage, criteria and scores from its rows. `wrong` lists the parts of the checklist that lack
 * valid scoring data.
 */
export function evaluatePmqaYear(duty: DutyTable, rows: PmqaYearRows) {
  const {categories, levels} = parsePmqaFormula(duty)
  const criteria: PmqaCriterion[] = []
  const wrong: string[] = levels.length > 0 ? [] : ['more']
  for (const item of rows.items.filter(({listed, state}) => listed === 1 && state !== 'dropped')) {
    const {data} = criterionSchema.safeParse(readJson(item.more))
    if (data && data.category <= categories.length && data.points.length === levels.length)
      criteria.push(buildCriterion(item, data, rows))
    else wrong.push(item.code)
  }
  const items = criteria.map(({item: {code, title}, category, counts}) => ({code, title, category, counts}))
  const now = {categories, levels, items}
  const {assessment} = rows
  const marks: PmqaScoringData = assessment?.marks ? parsePmqaScoringSnapshot(assessment.marks) : now
  const plan = rows.items.filter(findImprovementTargetCode)
  const stored = assessment?.state ?? 'profile'
  const stage: PmqaStage = stored === 'assessed' && plan.length > 0 ? 'plan-running' : stored
  const basis = findPmqaScoreSource(duty, assessment?.marks ? marks : null)
  const scores = chooseScores(marks, basis, assessment)
  const supported = calculatePmqaScores(now)
  return {
    ...{duty, assessment, stage, asked: criteria, wrong, plan, marks, basis, supported},
    levels,
    ...scores,
    /**
     * The codes of the items whose score, as saved at the review, is higher than the score calculated from the check
     * points that are met now.
     */
    pastGate: [...(scores.computed?.items ?? [])].flatMap(([code, score]) =>
      score > (supported.items.get(code) ?? 0) ? [code] : [],
    ),
    incomplete: criteria.flatMap(({item, complete}) => (complete ? [] : [item.code])),
  }
}

export type PmqaYear = ReturnType<typeof evaluatePmqaYear>
