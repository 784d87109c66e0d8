// The forms with which an appraisal is reviewed, acknowledged or complained about.

import {type Action, can, type Deps} from '#core'
import {conflict, forbidden, notFound, orNotFound} from '#lib'
import {fullName} from '#thai'
import {
  buildTranslatedOptions,
  type Ctx,
  correctionReason,
  field,
  formGroup,
  idParam,
  type Routes,
  withdrawalButton,
  withdrawalForm,
} from '#web'
import {buildFieldError} from '#web/fields'
import {
  acknowledgeAppraisal,
  addAppraisalDevelopmentNeed,
  developmentNeedWithdrawal,
  fileAppraisalGrievance,
  grievanceOutcomeWithdrawal,
  grievanceWithdrawal,
  recordAcknowledgementOnPaper,
  recordGrievanceOutcome,
  recordReviewOnPaper,
  revertAppraisalStep,
  reviewAppraisal,
} from './appraisal.actions.ts'
import {
  appraisalReviewFields,
  developmentNeedFields,
  grievanceFields,
  grievanceOutcomeFields,
  paperAcknowledgementFields,
  reviewOnPaperFields,
  validateAppraisalReview,
} from './appraisal.fields.ts'
import {buildAppraisalCrumbs} from './appraisal.page.ts'
import {type AppraisalRow, findVisibleAppraisal, listAppraisalGrievances} from './appraisal.store.ts'
import {
  appraisalFormPath,
  appraisalSubject,
  grievanceSubject,
  listReversibleAppraisalSteps,
  reversibleAppraisalSteps,
} from './appraisal.ts'
import {appraisalForms} from './records.store.ts'
import {formatAppraisalScore} from './share-card.page.ts'

const appraisalRoutePattern = appraisalFormPath(':id')

/**
 * Builds the form options that check a permission on the appraisal. The permission depends on the appraisal's status.
 * Checking it in `load` would give a user with an outdated form 'forbidden' instead of 'the appraisal has changed', so
 * it is checked later.
 */
const requirePermissionOptions = (action: Action<'Appraisal'>) => ({
  requireOpen(row: AppraisalRow, ctx: Ctx) {
    if (!can(ctx.state.caller.ability, action, appraisalSubject, row)) throw forbidden()
  },
  lead: (row: AppraisalRow) => ({
    name: fullName(row),
    score: formatAppraisalScore(row.score) ?? '-',
    grade: row.grade ?? '-',
  }),
})

export function appraisalFormRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<AppraisalRow>(router, deps, {
    messages: 'appraisal',
    keyOf: (name) => `appraisal.${name}`,
    load: (ctx) => loadRequestedAppraisal(ctx, deps),
    above: (row, t) => [...buildAppraisalCrumbs(row, {t}), {label: fullName(row), href: appraisalFormPath(row.id)}],
  })
  form('review', {
    path: `${appraisalRoutePattern}/review`,
    ...requirePermissionOptions('review'),
    fields: appraisalReviewFields,
    version: (row) => row.version,
    check: validateAppraisalReview,
    run: (tx, {id}, input, {version}) => reviewAppraisal(tx, id, {...input, version}),
    flash: 'appraisal.said.reviewed',
  })
  form('reviewOnPaper', {
    path: `${appraisalRoutePattern}/review/paper`,
    ...requirePermissionOptions('transcribe'),
    fields: reviewOnPaperFields,
    values: () => ({agrees: 'yes', on: deps.clock.today()}),
    version: (row) => row.version,
    check: validateAppraisalReview,
    run: (tx, {id}, input, {version}) => recordReviewOnPaper(tx, deps, id, {...input, version}),
    flash: 'appraisal.said.reviewed',
  })
  form('acknowledge', {
    postTo: `${appraisalRoutePattern}/acknowledgement`,
    run: (tx, {id}, _, {version}) => acknowledgeAppraisal(tx, id, version),
    flash: 'appraisal.said.acknowledged',
  })
  form('toldOnPaper', {
    path: `${appraisalRoutePattern}/paper`,
    ...requirePermissionOptions('witness'),
    fields: paperAcknowledgementFields,
    values: () => ({signed: 'yes', on: deps.clock.today()}),
    version: (row) => row.version,
    check: ({signed, witness}) =>
      signed === false && witness === null ? [buildFieldError('witness', 'appraisal.problem.witness')] : [],
    run: (tx, {id}, input, {version}) => recordAcknowledgementOnPaper(tx, id, {...input, version}),
    flash: 'appraisal.said.toldOnPaper',
  })
  form('develop', {
    path: `${appraisalRoutePattern}/development/new`,
    postTo: `${appraisalRoutePattern}/development`,
    ...requirePermissionOptions('develop'),
    fields: developmentNeedFields,
    run: (tx, {id}, input) => addAppraisalDevelopmentNeed(tx, id, input),
    flash: 'appraisal.said.planned',
  })
  form('dropDevelopment', {
    postTo: `${appraisalRoutePattern}/development/:entry/removal`,
    ...withdrawalButton(deps, developmentNeedWithdrawal, 'entry'),
    flash: 'appraisal.said.dropped',
  })
  form('grieve', {
    path: `${appraisalRoutePattern}/grievances/new`,
    postTo: `${appraisalRoutePattern}/grievances`,
    ...requirePermissionOptions('grieve'),
    fields: grievanceFields,
    values: () => ({filedOn: deps.clock.today()}),
    run: (tx, {id}, input) => fileAppraisalGrievance(tx, id, input),
    flash: 'appraisal.said.grieved',
  })
  form('outcome', {
    path: `${appraisalRoutePattern}/grievances/:grievance`,
    load: (ctx: Ctx) => loadRequestedGrievance(ctx, deps, 'edit'),
    fields: grievanceOutcomeFields,
    values: () => ({decidedOn: deps.clock.today()}),
    version: ({entry}) => entry.version,
    page: ({entry}) => ({lead: entry.reason}),
    run: (tx, {id, entry}, input, {version}) => recordGrievanceOutcome(tx, id, entry.id, {...input, version}),
    flash: 'appraisal.said.decided',
  })
  for (const [name, action, withdrawal] of [
    ['withdrawal', 'withdraw', grievanceWithdrawal],
    ['reopening', 'edit', grievanceOutcomeWithdrawal],
  ] as const)
    form(`grievance.${name}`, {
      path: `${appraisalRoutePattern}/grievances/:grievance/${name}`,
      load: (ctx: Ctx) => loadRequestedGrievance(ctx, deps, action),
      ...withdrawalForm(deps, withdrawal),
    })
  form('correction', {
    path: `${appraisalRoutePattern}/correction`,
    async load(ctx: Ctx) {
      const row = await loadRequestedAppraisal(ctx, deps)
      if (!can(ctx.state.caller.ability, 'edit', appraisalSubject, row)) throw forbidden()
      return {...row, ability: ctx.state.caller.ability}
    },
    requireOpen(row) {
      if (listReversibleAppraisalSteps(row).length === 0) throw conflict('appraisal.problem.nothingToTakeBack')
    },
    fields: {
      step: field.radios(reversibleAppraisalSteps, 'appraisal.correction.step', {label: 'appraisal.correction.which'}),
      reason: correctionReason,
    },
    widgets: (row, t) => ({
      step: {options: buildTranslatedOptions(listReversibleAppraisalSteps(row), 'appraisal.correction.step', t)},
    }),
    version: (row) => row.version,
    async follows(db, {id, ability}, t) {
      const {state, score, toldOn} = await appraisalForms.require(db, ability, id, 'edit')
      return [
        {label: t('appraisal.one'), value: t(`appraisal.state.${state}`)},
        {label: t('appraisal.correction.inFile'), value: toldOn && formatAppraisalScore(score)},
      ]
    },
    run: (tx, row, input, {version}) => revertAppraisalStep(tx, row, {...input, version}),
  })
}

async function loadRequestedGrievance(ctx: Ctx, deps: Deps, action: Action<'AppraisalGrievance'>) {
  const row = await loadRequestedAppraisal(ctx, deps)
  const {ability} = ctx.state.caller
  const entry = (await listAppraisalGrievances(deps.db, ability, row.id)).find(({id}) => id === ctx.params.grievance)
  if (!entry) throw notFound()
  if (!can(ability, action, grievanceSubject, entry)) throw forbidden()
  return {...row, entry}
}

/**
 * Loads the appraisal identified in the URL.
 * @throws Refusal not-found if it does not exist or the user may not see it.
 */
export async function loadRequestedAppraisal(ctx: Ctx, deps: Deps) {
  return orNotFound(await findVisibleAppraisal(deps.db, ctx.state.caller.ability, idParam(ctx)))
}
