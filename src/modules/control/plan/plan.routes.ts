import {z} from 'zod'
import type {Translate} from '#core'
import {notFound} from '#lib'
import {readerOf} from '#modules/audit'
import {decisionPath, proposal} from '#services/approvals'
import {showIssued} from '#services/documents'
import {addMonths, fiscalYearOf} from '#thai'
import {type Ctx, type DefinePages, queryOf} from '#web'
import {flag, readForm, requiredText, wholeNumber} from '#web/fields'
import {planPath, planSubject, progresses} from '../control.ts'
import {showRecord} from '../page.ts'
import {editableProvince, field, finder, passage, proposalFields, radios, stepRoute, valuesOf} from '../step.ts'
import type {PlanTable} from '../tables.ts'
import * as act from './plan.actions.ts'
import {planPage} from './plan.page.ts'
import {isAhead, planSheets} from './plan.paper.ts'
import {plans, risksOf} from './plan.store.ts'
import {responses, resultInput, riskInput, riskKinds, scores} from './plan.ts'

const one = planPath(':id')

const recordOf = ({id, fiscalYear}: PlanTable, t: Translate) => ({
  label: t('control.name.plan', {fiscalYear}),
  href: planPath(id),
})

const riskFields = (t: Translate) => [
  radios('kind', riskKinds, t),
  passage('process', {rows: 2}),
  passage('risk'),
  radios('likelihood', scores, t, 'matrix.likelihood'),
  radios('impact', scores, t, 'matrix.impact'),
  radios('response', responses, t),
  passage('measure'),
  field('owner', 'text', {max: 240}),
  field('dueOn', 'date', {optional: true}),
]

export const planRoutes: DefinePages = (router, deps) => {
  const seen = finder(deps, plans, planSubject, 'read')
  const editable = finder(deps, plans, planSubject, 'edit')
  stepRoute(router, deps, {
    path: planPath('new'),
    name: 'begin',
    created: true,
    find: editableProvince(deps, planSubject),
    form: (_unitId, _t, ctx) => ({
      fields: [field('fiscalYear', 'number', {width: 'short'}), field('copy', 'checkbox')],
      values: {fiscalYear: queryOf(ctx).year ?? String(fiscalYearOf(addMonths(deps.clock.today(), 3))), copy: 'yes'},
    }),
    async act(tx, unitId, body) {
      const now = fiscalYearOf(tx.today)
      const {fiscalYear, copy} = readForm(z.object({fiscalYear: wholeNumber(now - 1, now + 1), copy: flag()}), body)
      return planPath(await act.beginPlan(tx, unitId, fiscalYear, copy))
    },
  })
  router.get(one, async (input) => {
    const ctx = input as Ctx
    const plan = await seen(ctx)
    await showRecord(ctx, deps, planSubject, plan, planPage(plan, await risksOf(deps.db, plan.id), readerOf(ctx, deps)))
  })
  for (const [which, print, path, name, propose] of [
    ['plan', 'print', 'proposal', 'proposePlan', act.proposePlan],
    ['results', 'results/print', 'results', 'proposeResults', act.proposeResults],
  ] as const) {
    router.get(`${one}/${print}`, async (ctx) => {
      const plan = await seen(ctx as Ctx)
      const drafting = isAhead(which, plan, await risksOf(deps.db, plan.id))
      await showIssued(ctx as Ctx, deps, planSheets[which], plan.id, {drafting})
    })
    stepRoute(router, deps, {
      path: `${one}/${path}`,
      name,
      find: editable,
      form: (plan, t) => ({record: recordOf(plan, t), version: plan.version, ...proposalFields(t)}),
      act: async (tx, {id}, body, version) =>
        decisionPath(await propose(tx, deps, id, readForm(proposal, body), version)),
    })
  }
  stepRoute(router, deps, {
    path: `${one}/revision`,
    name: 'revise',
    find: editable,
    form: (plan, t) => ({record: recordOf(plan, t), fields: [passage('reason')], version: plan.version}),
    async act(tx, {id}, body, version) {
      await act.revisePlan(tx, id, readForm(z.object({reason: requiredText(2000)}), body).reason, version)
      return planPath(id)
    },
  })
  riskRoutes(router, deps)
}

const riskRoutes: DefinePages = (router, deps) => {
  const editable = finder(deps, plans, planSubject, 'edit')
  async function withRisk(ctx: Ctx) {
    const plan = await editable(ctx)
    const risk = (await risksOf(deps.db, plan.id)).find(({id}) => id === ctx.params.risk)
    if (!risk) throw notFound()
    return {plan, risk}
  }
  const formOf = ({plan, risk}: Awaited<ReturnType<typeof withRisk>>, t: Translate) => ({
    record: recordOf(plan, t),
    values: valuesOf(risk),
    version: risk.version,
    words: {risk: risk.risk},
  })
  stepRoute(router, deps, {
    path: `${one}/risks/new`,
    name: 'addRisk',
    find: editable,
    form: (plan, t) => ({record: recordOf(plan, t), fields: riskFields(t)}),
    async act(tx, {id}, body) {
      await act.addRisk(tx, id, readForm(riskInput, body))
      return planPath(id)
    },
  })
  stepRoute(router, deps, {
    path: `${one}/risks/:risk`,
    name: 'changeRisk',
    find: withRisk,
    form: (it, t) => ({...formOf(it, t), fields: riskFields(t)}),
    async act(tx, {plan, risk}, body, version) {
      await act.changeRisk(tx, plan.id, risk.id, readForm(riskInput, body), version)
      return planPath(plan.id)
    },
  })
  stepRoute(router, deps, {
    path: `${one}/risks/:risk/removal`,
    name: 'removeRisk',
    find: withRisk,
    form: formOf,
    async act(tx, {plan, risk}, _body, version) {
      await act.removeRisk(tx, plan.id, risk.id, version)
      return planPath(plan.id)
    },
  })
  stepRoute(router, deps, {
    path: `${one}/risks/:risk/result`,
    name: 'result',
    find: withRisk,
    form: (it, t) => ({
      ...formOf(it, t),
      fields: [
        radios('progress', progresses, t),
        passage('progressWords'),
        radios('likelihoodAfter', scores, t, 'matrix.likelihood'),
        radios('impactAfter', scores, t, 'matrix.impact'),
      ],
    }),
    async act(tx, {plan, risk}, body, version) {
      await act.writeResult(tx, plan.id, risk.id, readForm(resultInput, body), version)
      return planPath(plan.id)
    },
  })
}
