import {can, canSome, type Deps, type Translate} from '#core'
import {forbidden} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {decisionPath, openDecision} from '#services/approvals'
import {showIssued} from '#services/documents'
import {listRoutes, plainList} from '#services/lists'
import {field, formGroup, loadById, plainOptions, type Routes} from '#web'
import {choice, optionalText} from '#web/fields'
import {giftTabs} from './gift.page.ts'
import {policiesPath, policyPath, policySubject} from './gift.ts'
import {proposePolicy, usualText, yearsOpen} from './policy.actions.ts'
import {policyApproval, policySheet} from './policy.paper.ts'
import {policies, policiesOf} from './policy.store.ts'

const yearField = (years: string[]) =>
  field.custom({kind: 'radios', options: plainOptions(years)}, choice(years).transform(Number))

const routeOptions = (t: Translate) => policyApproval.routes.map(({id, label}) => ({value: id, label: t(label)}))

export function policyRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, policyList(deps))
  const years = () => yearsOpen(deps.clock.today())
  const form = formGroup(router, deps, {
    messages: 'giftPolicy',
    keyOf: () => 'giftPolicy',
    above: (_, t) => [{label: t('giftPolicy.one'), href: policiesPath}],
  })
  form('new', {
    path: `${policiesPath}/new`,
    async load(ctx) {
      const unitId = (await provinceUnit(deps.db)) ?? ''
      if (!can(ctx.state.caller.ability, 'propose', policySubject, {unitId})) throw forbidden()
      return unitId
    },
    page: (_, t) => ({title: t('giftPolicy.add'), lead: t('giftPolicy.formLead')}),
    fields: {
      fiscalYear: yearField([]),
      words: field.textarea(8000, {rows: 12}),
      route: field.custom({kind: 'radios', options: routeOptions}, optionalText(60)),
    },
    adapt: () => ({fiscalYear: yearField(years())}),
    async values(unitId) {
      const earlier = await policiesOf(deps.db, unitId)
      const taken = earlier.filter(({state}) => state !== 'draft').map(({fiscalYear}) => String(fiscalYear))
      const fiscalYear = years().find((year) => !taken.includes(year))
      return {fiscalYear, words: earlier[0]?.words ?? usualText, route: policyApproval.routes[0].id}
    },
    run: (tx, unitId, input) => proposePolicy(tx, deps, unitId, input),
    redirect: decisionPath,
    created: true,
  })
  router.get(`${policyPath(':id')}/print`, async (ctx) => {
    const {id} = await loadById(deps, policies, 'read')(ctx)
    await showIssued(ctx, deps, policySheet, id)
  })
}

const tones = {draft: 'attention', proposed: 'info', declared: 'good'}

const policyList = (deps: Deps) =>
  plainList(deps, {
    path: policiesPath,
    messages: 'giftPolicy',
    title: 'giftPolicy.one',
    lead: 'giftPolicy.lead',
    allows: (ability) => canSome(ability, 'read', policySubject),
    async items({ability, t}) {
      const rows = await policies.all(deps.db, ability).orderBy('fiscalYear', 'desc').orderBy('id', 'desc').execute()
      const items = []
      for (const {id, fiscalYear: year, state, declaredOn} of rows) {
        const approvalRequest = state === 'proposed' ? await openDecision(deps.db, policySubject, id) : null
        const href =
          approvalRequest && can(ability, 'read', 'Decision', approvalRequest)
            ? decisionPath(approvalRequest.id)
            : `${policyPath(id)}/print`
        items.push({href, name: t('giftPolicy.year', {year}), state, declaredOn})
      }
      return items
    },
    head: 'giftPolicy.field.fiscalYear',
    columns: [
      {label: 'giftPolicy.field.declaredOn', of: ({declaredOn}) => declaredOn, isDay: true},
      {label: 'gift.standing', of: ({state}, {t}) => ({tone: tones[state], label: t(`giftPolicy.state.${state}`)})},
    ],
    add: {
      path: `${policiesPath}/new`,
      label: 'giftPolicy.add',
      allows: (ability) => canSome(ability, 'propose', policySubject),
    },
    place: (reader) => giftTabs(policiesPath, reader),
  })
