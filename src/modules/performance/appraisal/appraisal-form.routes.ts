// The forms with which an appraisal is reviewed, acknowledged or complained about.

import {type Action, can, type Deps} from '#core'
import {conflict, forbidden, notFound, orNotFound} from '#lib'
import {fullName} from '#thai'
import {
  type Ctx,
  correctionReason,
  field,
  formGroup,
  idParam,
  optionsOf,
  type Routes,
  withdrawalButton,
  withdrawalForm,
} from '#web'
import {problemAt} from '#web/fields'
import {
  acknowledge,
  developmentWithdrawal,
  fileGrievance,
  grievanceWithdrawal,
  outcomeWithdrawal,
  planDevelopment,
  recordOutcome,
  recordReviewOnPaper,
  recordToldOnPaper,
  reviewForm,
  takeBackStep,
} from './appraisal.actions.ts'
import {
  checkReview,
  developmentFields,
  grievanceFields,
  outcomeFields,
  reviewFields,
  reviewOnPaperFields,
  toldOnPaperFields,
} from './appraisal.fields.ts'
import {crumbsOf} from './appraisal.page.ts'
import {type AppraisalRow, grievancesOf, visibleAppraisal} from './appraisal.store.ts'
import {appraisalSubject, formPath, grievanceSubject, reversibleSteps, stepsToTakeBack} from './appraisal.ts'
import {forms} from './records.store.ts'
import {formatScore} from './share-card.page.ts'

const one = formPath(':id')

/**
 * Builds the form options that require a permission on the appraisal. The permission depends on the status, so it is
 * not checked in `load`: a user who submits a stale form is told that the appraisal has changed.
 */
const openTo = (action: Action<'Appraisal'>) => ({
  requireOpen(row: AppraisalRow, ctx: Ctx) {
    if (!can(ctx.state.caller.ability, action, appraisalSubject, row)) throw forbidden()
  },
  lead: (row: AppraisalRow) => ({name: fullName(row), score: formatScore(row.score) ?? '-', grade: row.grade ?? '-'}),
})

export function appraisalFormRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<AppraisalRow>(router, deps, {
    messages: 'appraisal',
    keyOf: (name) => `appraisal.${name}`,
    load: (ctx) => formOf(ctx, deps),
    above: (row, t) => [...crumbsOf(row, {t}), {label: fullName(row), href: formPath(row.id)}],
  })
  form('review', {
    path: `${one}/review`,
    ...openTo('review'),
    fields: reviewFields,
    version: (row) => row.version,
    check: checkReview,
    run: (tx, {id}, input, {version}) => reviewForm(tx, id, {...input, version}),
    flash: 'appraisal.said.reviewed',
  })
  form('reviewOnPaper', {
    path: `${one}/review/paper`,
    ...openTo('transcribe'),
    fields: reviewOnPaperFields,
    values: () => ({agrees: 'yes', on: deps.clock.today()}),
    version: (row) => row.version,
    check: checkReview,
    run: (tx, {id}, input, {version}) => recordReviewOnPaper(tx, deps, id, {...input, version}),
    flash: 'appraisal.said.reviewed',
  })
  form('acknowledge', {
    postTo: `${one}/acknowledgement`,
    run: (tx, {id}, _, {version}) => acknowledge(tx, id, version),
    flash: 'appraisal.said.acknowledged',
  })
  form('toldOnPaper', {
    path: `${one}/paper`,
    ...openTo('witness'),
    fields: toldOnPaperFields,
    values: () => ({signed: 'yes', on: deps.clock.today()}),
    version: (row) => row.version,
    check: ({signed, witness}) =>
      signed === false && witness === null ? [problemAt('witness', 'appraisal.problem.witness')] : [],
    run: (tx, {id}, input, {version}) => recordToldOnPaper(tx, id, {...input, version}),
    flash: 'appraisal.said.toldOnPaper',
  })
  form('develop', {
    path: `${one}/development/new`,
    postTo: `${one}/development`,
    ...openTo('develop'),
    fields: developmentFields,
    run: (tx, {id}, input) => planDevelopment(tx, id, input),
    flash: 'appraisal.said.planned',
  })
  form('dropDevelopment', {
    postTo: `${one}/development/:entry/removal`,
    ...withdrawalButton(deps, developmentWithdrawal, 'entry'),
    flash: 'appraisal.said.dropped',
  })
  form('grieve', {
    path: `${one}/grievances/new`,
    postTo: `${one}/grievances`,
    ...openTo('grieve'),
    fields: grievanceFields,
    values: () => ({filedOn: deps.clock.today()}),
    run: (tx, {id}, input) => fileGrievance(tx, id, input),
    flash: 'appraisal.said.grieved',
  })
  form('outcome', {
    path: `${one}/grievances/:grievance`,
    load: (ctx: Ctx) => grievanceOf(ctx, deps, 'edit'),
    fields: outcomeFields,
    values: () => ({decidedOn: deps.clock.today()}),
    version: ({entry}) => entry.version,
    page: ({entry}) => ({lead: entry.reason}),
    run: (tx, {id, entry}, input, {version}) => recordOutcome(tx, id, entry.id, {...input, version}),
    flash: 'appraisal.said.decided',
  })
  for (const [name, action, withdrawal] of [
    ['withdrawal', 'withdraw', grievanceWithdrawal],
    ['reopening', 'edit', outcomeWithdrawal],
  ] as const)
    form(`grievance.${name}`, {
      path: `${one}/grievances/:grievance/${name}`,
      load: (ctx: Ctx) => grievanceOf(ctx, deps, action),
      ...withdrawalForm(deps, withdrawal),
    })
  form('correction', {
    path: `${one}/correction`,
    async load(ctx: Ctx) {
      const row = await formOf(ctx, deps)
      if (!can(ctx.state.caller.ability, 'edit', appraisalSubject, row)) throw forbidden()
      return {...row, ability: ctx.state.caller.ability}
    },
    requireOpen(row) {
      if (stepsToTakeBack(row).length === 0) throw conflict('appraisal.problem.nothingToTakeBack')
    },
    fields: {
      step: field.radios(reversibleSteps, 'appraisal.correction.step', {label: 'appraisal.correction.which'}),
      reason: correctionReason,
    },
    widgets: (row, t) => ({step: {options: optionsOf(stepsToTakeBack(row), 'appraisal.correction.step', t)}}),
    version: (row) => row.version,
    async follows(db, {id, ability}, t) {
      const {state, score, toldOn} = await forms.require(db, ability, id, 'edit')
      return [
        {label: t('appraisal.one'), value: t(`appraisal.state.${state}`)},
        {label: t('appraisal.correction.inFile'), value: toldOn && formatScore(score)},
      ]
    },
    run: (tx, row, input, {version}) => takeBackStep(tx, row, {...input, version}),
  })
}

async function grievanceOf(ctx: Ctx, deps: Deps, action: Action<'AppraisalGrievance'>) {
  const row = await formOf(ctx, deps)
  const {ability} = ctx.state.caller
  const entry = (await grievancesOf(deps.db, ability, row.id)).find(({id}) => id === ctx.params.grievance)
  if (!entry) throw notFound()
  if (!can(ability, action, grievanceSubject, entry)) throw forbidden()
  return {...row, entry}
}

/**
 * Loads the appraisal identified in the URL.
 * @throws Refusal not-found if it does not exist or the user may not see it.
 */
export async function formOf(ctx: Ctx, deps: Deps) {
  return orNotFound(await visibleAppraisal(deps.db, ctx.state.caller.ability, idParam(ctx)))
}
