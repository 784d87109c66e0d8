import type {Deps, Translate} from '#core'
import {readJson} from '#lib'
import {offerRequestSigners, paperApprovalFields, requestDocumentName, submissionDateField} from '#services/approvals'
import {buildDraftLinksNotice, showIssuedDocument} from '#services/documents'
import {createSignerWidgets} from '#services/signatures'
import type {Day} from '#thai'
import {type Ctx, correctionReason, type FormViewContext, field, formGroup, type Routes} from '#web'
import {buildFieldError, requiredChoice} from '#web/fields'
import {dutyOwnerOptions, listPossibleItemOwners} from '../item/owner.store.ts'
import {buildChecklistWarning} from '../list/warning.ts'
import {requireDutyYear} from '../year/load.ts'
import {
  amendPmqaAssessment,
  assignPmqaCategories,
  correctPmqaDates,
  type PmqaStep,
  recordPmqaAssessorResult,
  recordPmqaScoreAsIndicatorResult,
  recordPmqaSelfAssessedScore,
  recordPmqaSubmission,
  savePmqaProfile,
  submitPmqaReview,
} from './assessment.actions.ts'
import {type PmqaDates, pmqaDateOrder} from './assessment.invariants.ts'
import {
  buildCategoryOwnerFields,
  buildPmqaItemScoreFields,
  buildPmqaTotalsConfirmations,
  pmqaAssessorFields,
  pmqaProfileFields,
  pmqaTotalsFields,
  pmqaTotalsFormValues,
  toManualPmqaTotals,
  validatePmqaTotals,
} from './pmqa.fields.ts'
import {buildWarningsCallout, listPmqaIndicators} from './pmqa.page.ts'
import {pmqaDocument} from './pmqa.paper.ts'
import {countStaffByLevel, loadPmqaYear} from './pmqa.store.ts'
import {hasReachedPmqaStage, pmqaDocumentType, pmqaProfileParts, pmqaYearPath} from './pmqa.ts'
import {formatPmqaScore} from './score.ts'
import type {PmqaTotals} from './score-basis.ts'
import {buildPmqaDocumentNotes, listPmqaEvidenceWarnings, listPmqaScoringWarnings} from './warnings.ts'

async function loadAssessmentContext(ctx: Ctx, deps: Deps, action: 'read' | 'edit') {
  const reading = await requireDutyYear(ctx, deps, action, 'pmqa')
  return {...reading, ...(await loadPmqaYear(deps.db, reading.duty))}
}
type AssessmentContext = Awaited<ReturnType<typeof loadAssessmentContext>>

/** Adds these notes and the year's warnings above a form, unless the form is already showing an error. */
async function withNotes(year: AssessmentContext, shown: FormViewContext, notes: string[] = []) {
  const page = await shown.page()
  return {...page, refused: page.refused ?? buildWarningsCallout([...notes, ...listPmqaScoringWarnings(year, year.t)])}
}

/**
 * Returns the common form options for a step of the assessment.
 * @param lead supplies the values for the form's introductory text
 */
const stepFormOptions = (name: PmqaStep, lead?: (year: AssessmentContext) => Promise<Values> | Values) => ({
  path: pmqaYearPath(':id', name),
  version: ({assessment}: AssessmentContext) => assessment?.version ?? 0,
  async page(year: AssessmentContext, t: Translate) {
    const title = t(`pmqa.way.${name}`)
    return {title, verb: title, lead: t(`pmqa.lead.${name}`, await lead?.(year))}
  },
  model: (year: AssessmentContext, shown: FormViewContext) => withNotes(year, shown),
})

const scoreOrMissing = (totals: PmqaTotals | null, t: Translate) =>
  totals ? formatPmqaScore(totals.overall) : t('pmqa.notRecorded')

type Values = Record<string, string | number>

/** Returns the owner of a category if one person owns all its items, and otherwise null. */
function findCategoryOwner({asked: criteria}: AssessmentContext, number: number) {
  const owners = new Set(criteria.flatMap(({item, category}) => (category === number ? [item.ownerId] : [])))
  return owners.size === 1 ? [...owners][0] : null
}

function reviewNotes(year: AssessmentContext): string[] {
  const {duty, asked: criteria, incomplete, t} = year
  const codes = (those: AssessmentContext['asked']) => those.map(({item}) => item.code).join(', ')
  const doubt = buildChecklistWarning(duty, t)
  const lacks = {
    incomplete: incomplete.join(', '),
    unfinished: codes(criteria.filter(({item, complete}) => complete && item.state === 'open')),
  }
  return [
    ...Object.entries(lacks).flatMap(([name, codes]) => (codes ? [t(`pmqa.${name}`, {codes})] : [])),
    ...listPmqaEvidenceWarnings(year, t),
    ...(doubt ? [doubt.text] : []),
  ]
}

export function pmqaAssessmentRoutes(router: Routes, deps: Deps): void {
  /** A date that could not be read counts as empty, because its field already has an error. */
  const checkDates = (
    {assessment}: AssessmentContext,
    typed: Partial<Record<keyof PmqaDates, Day | null | undefined>>,
  ) => {
    if (!assessment) return []
    const dates = Object.fromEntries(Object.entries(typed).map(([name, day]) => [name, day ?? null]))
    return pmqaDateOrder.listProblems(deps.clock.today(), {...assessment, ...dates}, assessment)
  }
  const form = formGroup(router, deps, {
    messages: 'duty',
    flashOf: (name) => `pmqa.said.${name}`,
    load: (ctx) => loadAssessmentContext(ctx, deps, 'edit'),
    above: ({above}) => above,
  })
  form('profile', {
    ...stepFormOptions('profile', async ({duty}) => ({
      total: (await countStaffByLevel(deps.db, duty.unitId)).reduce((all, {count}) => all + count, 0),
    })),
    fields: pmqaProfileFields,
    values: ({assessment}) => Object.fromEntries(pmqaProfileParts.map((name) => [name, assessment?.[name]])),
    run: (tx, {duty}, input, {version}) => savePmqaProfile(tx, duty.id, version, input),
  })
  form('owners', {
    ...stepFormOptions('owners'),
    fields: {owners: buildCategoryOwnerFields([], [])},
    adapt: async ({duty, marks}) => ({
      owners: buildCategoryOwnerFields(
        marks.categories,
        dutyOwnerOptions(await listPossibleItemOwners(deps.db, duty.unitId, deps.clock.today())),
      ),
    }),
    values: (year) =>
      Object.fromEntries(year.marks.categories.map((_, at) => [`category-${at + 1}`, findCategoryOwner(year, at + 1)])),
    check: ({owners}) =>
      owners?.every(({ownerId}) => ownerId === null) ? [buildFieldError('category-1', 'form.choiceRequired')] : [],
    run(tx, year, {owners}) {
      const changed = owners.flatMap(({key, ownerId}) =>
        ownerId && ownerId !== findCategoryOwner(year, Number(key)) ? [[Number(key), ownerId] as const] : [],
      )
      return assignPmqaCategories(tx, year.duty.id, new Map(changed))
    },
  })
  const reviewStep = stepFormOptions('review', ({own, t}) => ({score: scoreOrMissing(own, t)}))
  form('review', {
    ...reviewStep,
    async page(year, t) {
      const {id, closedOn} = year.duty
      const links = buildDraftLinksNotice(t, requestDocumentName(pmqaDocumentType), id, pmqaYearPath(id, 'print'))
      return {
        ...(await reviewStep.page(year, t)),
        callout: closedOn || hasReachedPmqaStage(year.stage, 'reviewed') ? null : links,
      }
    },
    fields: {proposedOn: submissionDateField, note: field.textarea(2000, {label: 'pmqa.note', optional: true})},
    model: (year, shown) => withNotes(year, shown, reviewNotes(year)),
    run: (tx, {duty}, input, {version}) => submitPmqaReview(tx, deps, duty.id, version, input),
  })
  form('from-paper', {
    ...stepFormOptions('from-paper', ({own, t}) => ({score: scoreOrMissing(own, t)})),
    fields: paperApprovalFields,
    widgets: ({duty}, t, ctx) => createSignerWidgets(deps, 'pmqa-approved')(duty, t, ctx),
    model: (year, shown) => withNotes(year, shown, reviewNotes(year)),
    run: (tx, {duty}, paper, {version}) => submitPmqaReview(tx, deps, duty.id, version, {note: null}, paper),
    flash: 'dutyItem.said',
  })
  form('correction', {
    ...stepFormOptions('correction'),
    fields: {
      firstSubmittedOn: field.actDay({optional: true}),
      submittedOn: field.actDay({optional: true}),
      assessedOn: field.actDay({optional: true}),
      reason: correctionReason,
    },
    adapt: ({assessment}) => ({
      ...(!assessment?.assessedOn && {assessedOn: null}),
      ...(!assessment?.firstSubmittedOn && {firstSubmittedOn: null}),
    }),
    values: ({assessment}) => assessment,
    follows: async (db, {duty}, t) => [
      {label: t('duty.field.overall'), value: scoreOrMissing((await loadPmqaYear(db, duty)).final, t)},
    ],
    check: ({firstSubmittedOn, submittedOn, assessedOn}, year) => [
      ...(assessedOn && submittedOn === null ? [buildFieldError('submittedOn', 'form.required')] : []),
      ...checkDates(year, {firstSubmittedOn, submittedOn, assessedOn}),
    ],
    run: (tx, {duty}, input, {version}) => correctPmqaDates(tx, duty.id, version, input),
    flash: 'dutyItem.said',
  })
  form('amendment', {
    ...stepFormOptions('amendment'),
    fields: {reason: field.textarea(2000)},
    run: (tx, {duty}, {reason}, {version}) => amendPmqaAssessment(tx, duty.id, version, reason),
  })
  form('submission', {
    ...stepFormOptions('submission'),
    fields: {submittedOn: field.actDay()},
    values: ({assessment}) => ({submittedOn: assessment?.submittedOn ?? deps.clock.today()}),
    run: (tx, {duty}, {submittedOn}, {version}) => recordPmqaSubmission(tx, duty.id, version, submittedOn),
  })
  form('score', {
    ...stepFormOptions('score'),
    fields: pmqaTotalsFields(),
    adapt: pmqaTotalsFields,
    values: ({assessment}) => pmqaTotalsFormValues(assessment?.ownTotals),
    check: validatePmqaTotals,
    questions: (_, input) => buildPmqaTotalsConfirmations(input),
    run: (tx, {duty}, input, {version}) => recordPmqaSelfAssessedScore(tx, duty.id, version, toManualPmqaTotals(input)),
  })
  form('assessor', {
    ...stepFormOptions('assessor'),
    fields: pmqaAssessorFields,
    adapt: (year) => ({...pmqaTotalsFields(year), scores: buildPmqaItemScoreFields(year)}),
    check: (input, year) => [...checkDates(year, {assessedOn: input.assessedOn}), ...validatePmqaTotals(input)],
    questions: (_, input) => buildPmqaTotalsConfirmations(input),
    values({assessment, marks}) {
      const stored = new Map(Object.entries<number>(readJson(assessment?.assessorScores ?? '{}')))
      const scores = marks.items.map(({code}, at) => {
        const score = stored.get(code)
        return [`score-${at + 1}`, score === undefined ? null : formatPmqaScore(score)]
      })
      const assessedOn = assessment?.assessedOn ?? deps.clock.today()
      return {
        assessedOn,
        assessorNote: assessment?.assessorNote,
        ...pmqaTotalsFormValues(assessment?.assessorTotals),
        ...Object.fromEntries(scores),
      }
    },
    run(tx, {duty, marks}, {scores: rows, overall, categories, ...input}, {version}) {
      const scores = marks.items.flatMap(({code}, at) => {
        const score = rows[at]?.score ?? null
        return score === null ? [] : [[code, score] as const]
      })
      return recordPmqaAssessorResult(tx, duty.id, version, {
        ...input,
        totals: toManualPmqaTotals({overall, categories}),
        scores: Object.fromEntries(scores),
      })
    },
  })
  const indicatorField = (ids: string[]) =>
    field.custom({kind: 'radios', label: 'duty.field.indicator'}, requiredChoice(ids))
  form('indicator', {
    ...stepFormOptions('indicator', ({official, t}) => ({score: scoreOrMissing(official, t)})),
    async load(ctx: Ctx) {
      const year = await loadAssessmentContext(ctx, deps, 'edit')
      return {...year, indicators: await listPmqaIndicators(deps, year, year.t)}
    },
    fields: {indicatorId: indicatorField([])},
    adapt: ({indicators}) => ({indicatorId: indicatorField(indicators.all.map(({id}) => id))}),
    widgets: ({indicators}, t) => ({
      indicatorId: {
        options: indicators.all.map(({id, name, aims}) => ({
          value: id,
          label: name,
          help: t('pmqa.aims', {aims: aims.join(' / ')}),
        })),
      },
    }),
    values: ({indicators}) => ({indicatorId: indicators.chosen?.id}),
    model(year, shown) {
      const {all, notYet} = year.indicators
      return withNotes(year, shown, all.length === 0 ? [year.t('pmqa.noIndicator')] : notYet ? [notYet] : [])
    },
    run: (tx, {duty}, {indicatorId}, {version}) => recordPmqaScoreAsIndicatorResult(tx, duty.id, version, indicatorId),
  })
  router.get(pmqaYearPath(':id', 'print'), async (ctx) => {
    const year = await loadAssessmentContext(ctx, deps, 'read')
    const {duty, stage, t} = year
    const drafting = !hasReachedPmqaStage(stage, 'approved')
    const toSign = {matter: pmqaDocumentType, subjectId: duty.id, unitId: duty.unitId}
    const since = [
      ...buildPmqaDocumentNotes(year, t),
      ...(drafting ? await offerRequestSigners(ctx, deps, toSign) : []),
    ]
    await showIssuedDocument(ctx, deps, pmqaDocument, duty.id, {drafting, since})
  })
}
