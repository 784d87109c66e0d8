import type {Deps} from '#core'
import {notFound} from '#lib'
import {type Ctx, confirmButton, formGroup, type Routes, translatorFor, withdrawalButton} from '#web'
import {buildFieldError} from '#web/fields'
import {listUnitAssessments} from '../assessment/assessment.store.ts'
import {assessmentsPath, isSelfAssessment} from '../assessment/assessment.ts'
import {assessmentCrumbs, loadAssessment} from '../assessment/assessment-forms.ts'
import {loadAuditUnitStaffOptions} from '../colleagues.ts'
import {cycleStepPath} from './cycle.page.ts'
import {findPreparationStep} from './cycle.store.ts'
import {addCycleStep, changeCycleStep, cycleStepFields, cycleStepWithdrawal} from './cycle-step.actions.ts'
import {findPreparationStepLink} from './step-work.ts'

const stepsRoute = `${assessmentsPath}/:id/steps`

export function cycleStepRoutes(router: Routes, deps: Deps): void {
  const preparable = loadAssessment(deps, 'prepare')
  const form = formGroup(router, deps, {messages: 'cycle', load: preparable, above: assessmentCrumbs})

  /**
   * Loads the assessment, the step named in the URL (if any), and the link to the page where that step is carried out.
   */
  async function load(ctx: Ctx) {
    const row = await preparable(ctx)
    const step = ctx.params.step ? await findPreparationStep(deps.db, row.id, ctx.params.step) : null
    if (step === undefined) throw notFound()
    const task =
      step &&
      findPreparationStepLink(
        step,
        {kind: row.kind, rows: await listUnitAssessments(deps.db, row.unitId)},
        row.lang,
        translatorFor(ctx),
      )
    return {...row, step, work: task, finishedOn: step?.doneOn ? null : task?.doneOn}
  }

  for (const [name, flash, paths] of [
    ['new', 'added', {path: `${stepsRoute}/new`, postTo: stepsRoute}],
    ['edit', 'changed', {path: `${stepsRoute}/:step`}],
  ] as const)
    form(name, {
      ...paths,
      load,
      fields: cycleStepFields,
      async widgets(row) {
        // This form does not exist for a self-assessment. The check is not in `load`, which also runs on submission: a
        // submitted form must reach the action and get a conflict error instead of not-found.
        if (isSelfAssessment(row)) throw notFound()
        const options = await loadAuditUnitStaffOptions(deps.db, row.unitId)
        const {ownerId, ownerName} = row.step ?? {}
        if (ownerId && !options.some(({value}) => value === ownerId))
          options.push({value: ownerId, label: ownerName ?? ''})
        return {ownerId: {options}}
      },
      values: ({step, finishedOn}) => ({...step, doneOn: step?.doneOn ?? finishedOn}),
      version: ({step}) => step?.version ?? 0,
      page: ({work, finishedOn}, t) => ({
        title: t(`cycle.stepForm.${name}`),
        lead: finishedOn
          ? t('cycle.work.filledIn', {name: work?.label ?? '', day: finishedOn})
          : t('cycle.stepForm.lead'),
        verb: t('form.save'),
      }),
      view: 'quality/cycle/step',
      async model({step, work}, {page}, ctx) {
        const t = translatorFor(ctx)
        const button = {label: t('cycle.remove'), what: t('cycle.removeWhat')}
        return {
          ...(await page()),
          work: work && {label: work.label, href: work.href},
          removal:
            step?.doneOn === null ? confirmButton({action: `${cycleStepPath(step)}/removal`, ...button}, t) : null,
        }
      },
      check: ({doneOn}) =>
        doneOn && doneOn > deps.clock.today() ? [buildFieldError('doneOn', 'cycle.problem.future')] : [],
      run: (tx, {id, step}, input, {version}) =>
        step ? changeCycleStep(tx, id, step.id, {...input, version}) : addCycleStep(tx, id, {...input, version}),
      flash: `cycle.said.${flash}`,
    })
  form('removal', {
    postTo: `${stepsRoute}/:step/removal`,
    ...withdrawalButton(deps, cycleStepWithdrawal, 'step'),
    flash: 'cycle.said.removed',
  })
}
