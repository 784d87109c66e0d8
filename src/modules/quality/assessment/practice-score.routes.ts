import type {Translate} from '#core'
import {can, type Deps} from '#core'
import {conflict, notFound, pluckIds} from '#lib'
import {listFileViewsByRecord} from '#services/files'
import type {Day} from '#thai'
import {
  type Ctx,
  field,
  formGroup,
  getPageViewerContext,
  loadRecordPanels,
  type Routes,
  rowField,
  show,
  translatorFor,
} from '#web'
import {evidenceSubject} from '../evidence/evidence.ts'
import {readEarlierImprovements} from '../improvement/improvement.store.ts'
import {readReadiness} from '../readiness/read-readiness.ts'
import {buildEvidencePanel, listManuallyAddedEvidence} from '../readiness/shown-evidence.page.ts'
import type {Standard} from '../standard/standard.ts'
import {requireStandardsEdition} from '../standard/standard.ts'
import {buildScoreTableField, practiceFields, practiceScoreSchema, validateGapAndRemedy} from './assessment.fields.ts'
import {requireVisibleAssessment} from './assessment.routes.ts'
import {listUnitAssessments} from './assessment.store.ts'
import {assessmentPath, assessmentsPath, isAssessmentCompleted, isOpenForScoring} from './assessment.ts'
import {assessmentCrumbs, loadAssessment} from './assessment-forms.ts'
import {scoreOptions} from './assessment-text.page.ts'
import {practicePath} from './practice-rows.page.ts'
import {
  requirePractice,
  respondToPracticeScore,
  savePracticeScore,
  savePracticeScores,
} from './practice-score.actions.ts'
import {type PracticePageData, practicePage, practiceScoreFieldLabelKey, scoreTablePage} from './practice-score.page.ts'
import {scoresOfAssessments, suggestPreviousScoreJustifications} from './practice-score.store.ts'
import {findScoreFieldRequiredForDraft, listEditionPractices} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

const assessmentRoute = `${assessmentsPath}/:id`

/** The record type name that other code uses to add panels to the page of a scored practice. */
const practiceSubject = 'PracticeScore'

export function practiceScoreRoutes(router: Routes, deps: Deps): void {
  scoreTableRoutes(router, deps)
  router.get(`${assessmentRoute}/practices/:practice`, (ctx) => showPractice(ctx, deps))
  practiceFormRoutes(router, deps)
}

function requireScoring(row: QualityAssessmentTable): void {
  if (!isOpenForScoring(row)) throw conflict('assessment.problem.notScoring')
}

type SuggestedReason = {year: number; reason: string} | undefined

const offerWidget = (offer: SuggestedReason) => (offer ? {values: {...offer, year: String(offer.year)}} : null)

/** Returns the reason that the user typed, or else the previous year's reason if the user chose to keep it. */
const chooseReason = ({reason, keepReason}: {reason: string | null; keepReason: boolean}, offer: SuggestedReason) =>
  reason ?? (keepReason && offer ? offer.reason : null)

function scoreTableRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'assessment'})('scores', {
    path: `${assessmentRoute}/scores`,
    async load(ctx: Ctx) {
      const row = await loadAssessment(deps, 'score')(ctx)
      const scores = await scoresOfAssessments(deps.db, [row.id])
      return {
        row,
        by: requireStandardsEdition(row.edition),
        scores,
        offers: await suggestPreviousScoreJustifications(deps.db, row, scores),
      }
    },
    requireOpen: ({row}) => requireScoring(row),
    fields: {rows: buildScoreTableField([])},
    adapt({row, by, scores}, ctx) {
      const codes = listEditionPractices(by)
        .map(({practice}) => practice.code)
        .filter((code) => scores.some(({practice}) => practice === code))
      return {rows: buildScoreTableField(codes, by.scale, scoreOptions(by.scale, row.lang, translatorFor(ctx)))}
    },
    widgets: ({scores, offers}) =>
      Object.fromEntries(
        scores.map(({practice}) => [rowField('keepReason', practice), offerWidget(offers.get(practice))]),
      ),
    values: ({scores}) =>
      Object.fromEntries(
        scores.flatMap((each) =>
          (['score', 'reason'] as const).map((part) => [rowField(part, each.practice), each[part]]),
        ),
      ),
    view: 'quality/assessment/scores',
    async model({row, by, scores}, shownForm, ctx) {
      const today = deps.clock.today()
      const shown = (await readReadiness(deps, {unitId: row.unitId, days: [today], years: 1})).get(today) ?? new Map()
      const before = await scoresOfAssessments(deps.db, pluckIds((await assessmentsBefore(ctx, deps, row)).slice(0, 1)))
      return scoreTablePage({row, by, scores, shown, before}, shownForm, getPageViewerContext(ctx, deps))
    },
    run(tx, {row, offers}, {rows}, {ctx}) {
      // Rows that were not sent are left as they are.
      const sent = rows.filter(({key}) => ctx.state.body[rowField('seen', key)] !== undefined)
      return savePracticeScores(
        tx,
        row.id,
        sent.map(({key, score, seen, ...input}) => ({
          practice: key,
          score,
          reason: chooseReason(input, offers.get(key)),
          seen: seen ?? '',
        })),
      )
    },
    redirect: (_, {row}) => assessmentPath(row.id),
    flash: 'assessment.said.scored',
  })
}

async function withPractice<Row extends QualityAssessmentTable>(ctx: Ctx, {db}: Deps, row: Row) {
  const {standard, practice} = requirePractice(row, String(ctx.params.practice))
  const score = (await scoresOfAssessments(db, [row.id])).find((each) => each.practice === practice.code)
  if (!score) throw notFound()
  return {row, by: requireStandardsEdition(row.edition), standard, practice, score}
}

function practiceFormRoutes(router: Routes, deps: Deps): void {
  const loadFor = (action: 'score' | 'answer') => async (ctx: Ctx) => {
    const found = await withPractice(ctx, deps, await loadAssessment(deps, action)(ctx))
    return {
      ...found,
      offer: (await suggestPreviousScoreJustifications(deps.db, found.row, [found.score])).get(found.practice.code),
    }
  }
  const form = formGroup(router, deps, {
    messages: 'assessment',
    load: loadFor('score'),
    above: ({row}, t) => assessmentCrumbs(row, t),
    back: ({row, practice}) => practicePath(row.id, practice.code),
  })
  form('practice', {
    path: `${assessmentRoute}/practices/:practice/edit`,
    requireOpen: ({row}) => requireScoring(row),
    fields: practiceFields,
    adapt: ({by}) => ({score: field.withSchema(practiceFields.score, practiceScoreSchema(by.scale))}),
    widgets: ({row, by, offer}, t) => ({
      keepReason: offerWidget(offer),
      score: {options: scoreOptions(by.scale, row.lang, t)},
      reason: {
        label: practiceScoreFieldLabelKey(row, 'reason'),
        ...(row.onPaper === 0 && {help: 'assessment.reasonHelp'}),
      },
      evidence: {label: practiceScoreFieldLabelKey(row, 'evidence')},
      gap: {label: practiceScoreFieldLabelKey(row, 'gap')},
      remedy: {label: practiceScoreFieldLabelKey(row, 'remedy')},
    }),
    values: ({score}) => score,
    version: ({score}) => score.version,
    page: ({row: {lang}, standard, practice}, t) => ({
      title: `${practice.code} ${practice[lang]}`,
      lead: t('assessment.ofStandard', {code: standard.code, name: standard[lang]}),
      verb: t('assessment.saveAndNext'),
    }),
    view: 'quality/assessment/practice-form',
    async model({row, standard}, {page}, ctx) {
      const reader = getPageViewerContext(ctx, deps)
      return {
        ...(await page()),
        evidence: buildEvidencePanel(standard, await readStandardEvidence(deps, row, standard, reader.t), reader),
      }
    },
    check: (input, {by}) => validateGapAndRemedy(input, by.scale),
    async run(tx, {row, practice, offer}, {keepReason, ...input}, {version}) {
      const reason = chooseReason({...input, keepReason}, offer)
      await savePracticeScore(tx, row.id, practice.code, {...input, reason, version})
      return nextIncompletePath(row, await scoresOfAssessments(tx.db, [row.id]), practice.code)
    },
    redirect: (next) => next,
    flash: (_, {practice}) => ({key: 'assessment.said.practice', values: {code: practice.code}}),
  })
  form('answer', {
    path: `${assessmentRoute}/practices/:practice/answer`,
    load: loadFor('answer'),
    requireOpen({row}) {
      if (row.state !== 'answering') throw conflict('assessment.problem.notAnswering')
    },
    fields: {answer: field.textarea(8000, {label: 'assessment.part.answer', optional: true, rows: 6})},
    values: ({score}) => score,
    version: ({score}) => score.version,
    page: ({row, practice, score}, t) => ({
      title: t('assessment.answer.title', {code: practice.code}),
      lead: [score.reason, score.gap, score.remedy].filter(Boolean).join(' · ') || practice[row.lang],
      verb: t('form.save'),
    }),
    run: (tx, {row, practice}, {answer}, {version}) =>
      respondToPracticeScore(tx, row.id, practice.code, {answer, version}),
    flash: 'assessment.said.answered',
  })
}

const canReadUnitProgramme = (ctx: Ctx, {unitId}: QualityAssessmentTable): boolean =>
  can(ctx.state.caller.ability, 'read', 'ImprovementAction', {unitId})

/**
 * Lists the unit's earlier assessments, latest first. The list is empty for external assessors, so that they judge
 * independently.
 */
const assessmentsBefore = async (ctx: Ctx, deps: Deps, row: QualityAssessmentTable) =>
  canReadUnitProgramme(ctx, row)
    ? (await listUnitAssessments(deps.db, row.unitId)).filter((each) => isBefore(each, row))
    : []

async function readPractice(ctx: Ctx, deps: Deps): Promise<PracticePageData> {
  const {db} = deps
  const {row, by, standard, practice, score} = await withPractice(ctx, deps, await requireVisibleAssessment(ctx, deps))
  const {code} = practice
  const unitSide = canReadUnitProgramme(ctx, row)
  const others = await assessmentsBefore(ctx, deps, row)
  const scores = await scoresOfAssessments(db, pluckIds(others.slice(0, maxEarlierAssessments)))
  const earlier =
    unitSide && !isAssessmentCompleted(row) ? await readEarlierImprovements(db, row, deps.clock.today()) : []
  return {
    row,
    by,
    of: {standard, practice},
    score,
    before: others.flatMap((each) => {
      const theirs = scores.find(({assessmentId, practice}) => assessmentId === each.id && practice === code)
      return theirs ? [{row: each, score: theirs}] : []
    }),
    earlier: earlier.filter(({practice}) => practice === code),
    shown: await readStandardEvidence(deps, row, standard, translatorFor(ctx)),
    panels: await loadRecordPanels(deps, ctx.state.caller, {subject: practiceSubject, id: score.id}, ctx.state.lang),
  }
}

async function readStandardEvidence(deps: Deps, row: QualityAssessmentTable, standard: Standard, t: Translate) {
  const past = await readReadiness(deps, {unitId: row.unitId, days: evidenceDates(row, deps.clock.today()), years: 1})
  return {
    past,
    files: await listFileViewsByRecord(deps, evidenceSubject, pluckIds(listManuallyAddedEvidence(standard, past)), t),
  }
}

const maxEarlierAssessments = 5

/**
 * Returns the dates for which evidence is loaded: the completion date and today, so that evidence withdrawn in between
 * is still shown.
 */
const evidenceDates = ({completedOn}: QualityAssessmentTable, today: Day): Day[] => [
  ...new Set([completedOn ?? today, today]),
]

const isBefore = (each: QualityAssessmentTable, row: QualityAssessmentTable): boolean =>
  each.completedOn !== null && each.id !== row.id && each.edition === row.edition && each.fiscalYear <= row.fiscalYear

async function showPractice(ctx: Ctx, deps: Deps): Promise<void> {
  show(
    ctx,
    deps,
    'quality/assessment/practice',
    practicePage(await readPractice(ctx, deps), getPageViewerContext(ctx, deps)),
  )
}

/**
 * Returns the URL of the next practice in the audit standards that the assessor has not finished. A practice is
 * unfinished if it has no score, or a low score with no description of the shortcoming. If all are finished, returns
 * the assessment's URL.
 */
function nextIncompletePath(row: QualityAssessmentTable, scores: readonly PracticeScoreTable[], code: string): string {
  const codes = listEditionPractices(requireStandardsEdition(row.edition)).map(({practice}) => practice.code)
  const at = codes.indexOf(code)
  const order = [...codes.slice(at + 1), ...codes.slice(0, at)]
  const lacking = scores.filter((each) =>
    findScoreFieldRequiredForDraft(each, requireStandardsEdition(row.edition).scale),
  )
  const open = order.find((each) => lacking.some(({practice}) => practice === each))
  return open ? `${practicePath(row.id, open)}/edit` : assessmentPath(row.id)
}
