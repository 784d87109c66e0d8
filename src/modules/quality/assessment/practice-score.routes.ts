import type {Translate} from '#core'
import {can, type Deps} from '#core'
import {conflict, idsOf, notFound} from '#lib'
import {filesForMany} from '#services/files'
import type {Day} from '#thai'
import {type Ctx, field, formGroup, panelsOf, type Routes, readerOf, rowField, show, translatorFor} from '#web'
import {evidenceSubject} from '../evidence/evidence.ts'
import {readEarlierActions} from '../improvement/improvement.store.ts'
import {readReadiness} from '../readiness/read-readiness.ts'
import {addedTo, shownEvidence} from '../readiness/shown-evidence.page.ts'
import type {Standard} from '../standard/standard.ts'
import {edition} from '../standard/standard.ts'
import {checkGap, practiceFields, scoreOn, scoreRows} from './assessment.fields.ts'
import {assessmentOf} from './assessment.routes.ts'
import {assessmentsOf} from './assessment.store.ts'
import {assessmentPath, assessmentsPath, isCompleted, isOpen} from './assessment.ts'
import {assessmentCrumbs, loadAssessment} from './assessment-forms.ts'
import {scoreOptions} from './assessment-text.page.ts'
import {practicePath} from './practice-rows.page.ts'
import {answerPractice, practiceOf, writePractice, writeScores} from './practice-score.actions.ts'
import {type PracticeRead, partLabel, practicePage, scoreTablePage} from './practice-score.page.ts'
import {offeredReasons, scoresOfAssessments} from './practice-score.store.ts'
import {lackForDraft, practicesOf} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

const one = `${assessmentsPath}/:id`

/** The subject under which other parts may add panels to a practice's page. */
const practiceSubject = 'PracticeScore'

export function practiceScoreRoutes(router: Routes, deps: Deps): void {
  scoreTableRoutes(router, deps)
  router.get(`${one}/practices/:practice`, (ctx) => showPractice(ctx, deps))
  practiceFormRoutes(router, deps)
}

function requireScoring(row: QualityAssessmentTable): void {
  if (!isOpen(row)) throw conflict('assessment.problem.notScoring')
}

type Offer = {year: number; reason: string} | undefined

const offerWidget = (offer: Offer) => (offer ? {values: {...offer, year: String(offer.year)}} : null)

/** Returns the reason that the user typed, or else the previous year's reason if the user chose to keep it. */
const reasonOf = ({reason, keepReason}: {reason: string | null; keepReason: boolean}, offer: Offer) =>
  reason ?? (keepReason && offer ? offer.reason : null)

function scoreTableRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'assessment'})('scores', {
    path: `${one}/scores`,
    async load(ctx: Ctx) {
      const row = await loadAssessment(deps, 'score')(ctx)
      const scores = await scoresOfAssessments(deps.db, [row.id])
      return {row, by: edition(row.edition), scores, offers: await offeredReasons(deps.db, row, scores)}
    },
    requireOpen: ({row}) => requireScoring(row),
    fields: {rows: scoreRows([])},
    adapt({row, by, scores}, ctx) {
      const codes = practicesOf(by)
        .map(({practice}) => practice.code)
        .filter((code) => scores.some(({practice}) => practice === code))
      return {rows: scoreRows(codes, by.scale, scoreOptions(by.scale, row.lang, translatorFor(ctx)))}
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
      const before = await scoresOfAssessments(deps.db, idsOf((await assessmentsBefore(ctx, deps, row)).slice(0, 1)))
      return scoreTablePage({row, by, scores, shown, before}, shownForm, readerOf(ctx, deps))
    },
    run(tx, {row, offers}, {rows}, {ctx}) {
      // Rows that were not sent are left as they are.
      const sent = rows.filter(({key}) => ctx.state.body[rowField('seen', key)] !== undefined)
      return writeScores(
        tx,
        row.id,
        sent.map(({key, score, seen, ...input}) => ({
          practice: key,
          score,
          reason: reasonOf(input, offers.get(key)),
          seen: seen ?? '',
        })),
      )
    },
    redirect: (_, {row}) => assessmentPath(row.id),
    flash: 'assessment.said.scored',
  })
}

async function withPractice<Row extends QualityAssessmentTable>(ctx: Ctx, {db}: Deps, row: Row) {
  const {standard, practice} = practiceOf(row, String(ctx.params.practice))
  const score = (await scoresOfAssessments(db, [row.id])).find((each) => each.practice === practice.code)
  if (!score) throw notFound()
  return {row, by: edition(row.edition), standard, practice, score}
}

function practiceFormRoutes(router: Routes, deps: Deps): void {
  const loadFor = (action: 'score' | 'answer') => async (ctx: Ctx) => {
    const found = await withPractice(ctx, deps, await loadAssessment(deps, action)(ctx))
    return {...found, offer: (await offeredReasons(deps.db, found.row, [found.score])).get(found.practice.code)}
  }
  const form = formGroup(router, deps, {
    messages: 'assessment',
    load: loadFor('score'),
    above: ({row}, t) => assessmentCrumbs(row, t),
    back: ({row, practice}) => practicePath(row.id, practice.code),
  })
  form('practice', {
    path: `${one}/practices/:practice/edit`,
    requireOpen: ({row}) => requireScoring(row),
    fields: practiceFields,
    adapt: ({by}) => ({score: field.parsedBy(practiceFields.score, scoreOn(by.scale))}),
    widgets: ({row, by, offer}, t) => ({
      keepReason: offerWidget(offer),
      score: {options: scoreOptions(by.scale, row.lang, t)},
      reason: {label: partLabel(row, 'reason'), ...(row.onPaper === 0 && {help: 'assessment.reasonHelp'})},
      evidence: {label: partLabel(row, 'evidence')},
      gap: {label: partLabel(row, 'gap')},
      remedy: {label: partLabel(row, 'remedy')},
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
      const reader = readerOf(ctx, deps)
      return {
        ...(await page()),
        evidence: shownEvidence(standard, await readShown(deps, row, standard, reader.t), reader),
      }
    },
    check: (input, {by}) => checkGap(input, by.scale),
    async run(tx, {row, practice, offer}, {keepReason, ...input}, {version}) {
      const reason = reasonOf({...input, keepReason}, offer)
      await writePractice(tx, row.id, practice.code, {...input, reason, version})
      return nextOpen(row, await scoresOfAssessments(tx.db, [row.id]), practice.code)
    },
    redirect: (next) => next,
    flash: (_, {practice}) => ({key: 'assessment.said.practice', values: {code: practice.code}}),
  })
  form('answer', {
    path: `${one}/practices/:practice/answer`,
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
    run: (tx, {row, practice}, {answer}, {version}) => answerPractice(tx, row.id, practice.code, {answer, version}),
    flash: 'assessment.said.answered',
  })
}

const isOfUnit = (ctx: Ctx, {unitId}: QualityAssessmentTable): boolean =>
  can(ctx.state.caller.ability, 'read', 'ImprovementAction', {unitId})

/**
 * Lists the unit's earlier assessments, latest first. The list is empty for external assessors, so that they judge
 * independently.
 */
const assessmentsBefore = async (ctx: Ctx, deps: Deps, row: QualityAssessmentTable) =>
  isOfUnit(ctx, row) ? (await assessmentsOf(deps.db, row.unitId)).filter((each) => isBefore(each, row)) : []

async function readPractice(ctx: Ctx, deps: Deps): Promise<PracticeRead> {
  const {db} = deps
  const {row, by, standard, practice, score} = await withPractice(ctx, deps, await assessmentOf(ctx, deps))
  const {code} = practice
  const unitSide = isOfUnit(ctx, row)
  const others = await assessmentsBefore(ctx, deps, row)
  const scores = await scoresOfAssessments(db, idsOf(others.slice(0, mostBefore)))
  const earlier = unitSide && !isCompleted(row) ? await readEarlierActions(db, row, deps.clock.today()) : []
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
    shown: await readShown(deps, row, standard, translatorFor(ctx)),
    panels: await panelsOf(deps, ctx.state.caller, {subject: practiceSubject, id: score.id}, ctx.state.lang),
  }
}

async function readShown(deps: Deps, row: QualityAssessmentTable, standard: Standard, t: Translate) {
  const past = await readReadiness(deps, {unitId: row.unitId, days: daysOf(row, deps.clock.today()), years: 1})
  return {past, files: await filesForMany(deps, evidenceSubject, idsOf(addedTo(standard, past)), t)}
}

const mostBefore = 5

/**
 * Returns the dates for which evidence is loaded: the completion date and today, so that evidence withdrawn in between
 * is still shown.
 */
const daysOf = ({completedOn}: QualityAssessmentTable, today: Day): Day[] => [...new Set([completedOn ?? today, today])]

const isBefore = (each: QualityAssessmentTable, row: QualityAssessmentTable): boolean =>
  each.completedOn !== null && each.id !== row.id && each.edition === row.edition && each.fiscalYear <= row.fiscalYear

async function showPractice(ctx: Ctx, deps: Deps): Promise<void> {
  show(ctx, deps, 'quality/assessment/practice', practicePage(await readPractice(ctx, deps), readerOf(ctx, deps)))
}

/**
 * Returns the path of the next incomplete practice (no score, or a low score without a gap) in the edition's order, or
 * else the assessment's path.
 */
function nextOpen(row: QualityAssessmentTable, scores: readonly PracticeScoreTable[], code: string): string {
  const codes = practicesOf(edition(row.edition)).map(({practice}) => practice.code)
  const at = codes.indexOf(code)
  const order = [...codes.slice(at + 1), ...codes.slice(0, at)]
  const lacking = scores.filter((each) => lackForDraft(each, edition(row.edition).scale))
  const open = order.find((each) => lacking.some(({practice}) => practice === each))
  return open ? `${practicePath(row.id, open)}/edit` : assessmentPath(row.id)
}
