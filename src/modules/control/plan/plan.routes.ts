import type {Translate} from '#core'
import {approvalFields} from '#services/approvals'
import {showIssued} from '#services/documents'
import {offerSigners} from '#services/from-paper'
import {addMonths, fiscalYearOf} from '#thai'
import {correctionForm, type DefinePages, field, loadById, loadEntry, queryOf, readerOf, withdrawalForm} from '#web'
import {controlPath, planPath, planSubject} from '../control.ts'
import {controlForms, editableProvince, proposal} from '../forms.ts'
import {showRecord} from '../page.ts'
import type {PlanTable, RiskTable} from '../tables.ts'
import {recordApprovedPlan} from './from-paper.actions.ts'
import * as act from './plan.actions.ts'
import {planPage} from './plan.page.ts'
import {isAhead, planSheets} from './plan.paper.ts'
import {plans, risksOf} from './plan.store.ts'
import {checkRisk, resultFields, riskFields} from './plan.ts'

const one = planPath(':id')

const crumbOf = ({id, fiscalYear}: PlanTable, t: Translate) => ({
  label: t('control.name.plan', {fiscalYear}),
  href: planPath(id),
})

export const planRoutes: DefinePages = (router, deps) => {
  const readable = loadById(deps, plans, 'read')
  const editable = loadById(deps, plans, 'edit')
  const form = controlForms(router, deps, crumbOf)
  const nearYear = () => {
    const now = fiscalYearOf(deps.clock.today())
    return field.integer(now - 1, now + 1)
  }
  controlForms(router, deps)('begin', {
    path: planPath('new'),
    load: editableProvince(deps, planSubject),
    fields: {fiscalYear: nearYear(), copy: field.checkbox()},
    adapt: () => ({fiscalYear: nearYear()}),
    values: (_, ctx) => ({fiscalYear: queryOf(ctx).year ?? fiscalYearOf(addMonths(deps.clock.today(), 3)), copy: true}),
    run: (tx, unitId, {fiscalYear, copy}) => act.beginPlan(tx, unitId, fiscalYear, copy),
    redirect: planPath,
    created: true,
  })
  router.get(one, async (ctx) => {
    const plan = await readable(ctx)
    await showRecord(ctx, deps, planSubject, plan, planPage(plan, await risksOf(deps.db, plan.id), readerOf(ctx, deps)))
  })
  for (const [which, print, path, name, propose] of [
    ['plan', 'print', 'proposal', 'proposePlan', act.proposePlan],
    ['results', 'results/print', 'results', 'proposeResults', act.proposeResults],
  ] as const) {
    router.get(`${one}/${print}`, async (ctx) => {
      const plan = await readable(ctx)
      const drafting = isAhead(which, plan, await risksOf(deps.db, plan.id))
      await showIssued(ctx, deps, planSheets[which], plan.id, {drafting})
    })
    form(name, {
      path: `${one}/${path}`,
      load: editable,
      ...proposal,
      version: ({version}) => version,
      run: (tx, {id}, input, {version}) => propose(tx, deps, id, input, version),
    })
  }
  form('planFromPaper', {
    path: `${one}/from-paper`,
    load: editable,
    requireOpen: ({id}) => act.requireRisks(deps.db, id),
    fields: approvalFields,
    widgets: offerSigners(deps, 'risk-plan-approved'),
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => recordApprovedPlan(tx, deps, id, input, version),
  })
  form('revise', {
    path: `${one}/revision`,
    load: editable,
    fields: {reason: field.textarea(2000, {rows: 3})},
    version: ({version}) => version,
    run: (tx, {id}, {reason}, {version}) => act.revisePlan(tx, id, reason, version),
  })
  form('removePlan', {
    path: `${one}/removal`,
    load: editable,
    ...withdrawalForm(deps, act.planWithdrawal),
    page: () => ({grave: true}),
    redirect: () => controlPath,
  })
  form('addRisk', {
    path: `${one}/risks/new`,
    load: editable,
    fields: riskFields,
    check: checkRisk,
    run: (tx, {id}, input) => act.addRisk(tx, id, input),
  })

  const ofRisk = {
    load: loadEntry(deps, editable, risksOf, 'risk'),
    lead: ({entry}: {entry: RiskTable}) => ({risk: entry.risk}),
  }
  form('changeRisk', {
    path: `${one}/risks/:risk`,
    ...ofRisk,
    ...correctionForm(deps, act.riskCorrection),
    fields: riskFields,
    check: checkRisk,
  })
  form('removeRisk', {
    path: `${one}/risks/:risk/removal`,
    ...ofRisk,
    ...withdrawalForm(deps, act.riskWithdrawal),
    fields: {},
  })
  form('result', {
    path: `${one}/risks/:risk/result`,
    ...ofRisk,
    fields: resultFields,
    values: ({entry}) => entry,
    version: ({entry}) => entry.version,
    run: (tx, {id, entry}, input, {version}) => act.writeResult(tx, id, entry.id, input, version),
  })
}
