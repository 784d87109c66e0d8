import {can, canSome, type Deps, type Translate} from '#core'
import {forbidden, notFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {decisionPath, openDecision} from '#services/approvals'
import {showIssued} from '#services/documents'
import {formatDay} from '#thai'
import {type Ctx, field, formGroup, listPage, loadById, plainOptions, type Routes, readerOf, show} from '#web'
import {choice, optionalText} from '#web/fields'
import {giftTabs} from './gift.page.ts'
import {policiesPath, policyPath, policySubject} from './gift.ts'
import {proposePolicy, usualText, yearsOpen} from './policy.actions.ts'
import {policyPaper, policySheet} from './policy.paper.ts'
import {policies, policiesOf} from './policy.store.ts'

const yearField = (years: string[]) =>
  field.custom({kind: 'radios', options: plainOptions(years)}, choice(years).transform(Number))

const routeOptions = (t: Translate) => policyPaper.routes.map(({id, label}) => ({value: id, label: t(label)}))

export function policyRoutes(router: Routes, deps: Deps): void {
  router.get(policiesPath, (ctx) => showPolicies(ctx, deps))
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
      return {fiscalYear, words: earlier[0]?.words ?? usualText, route: policyPaper.routes[0].id}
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

async function showPolicies(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability, lang, t} = readerOf(ctx, deps)
  if (!canSome(ability, 'read', policySubject)) throw notFound()
  const rows = await policies.all(deps.db, ability).orderBy('fiscalYear', 'desc').orderBy('id', 'desc').execute()
  const place = {
    title: t('giftPolicy.one'),
    crumbs: [{label: t('giftPolicy.one'), href: null}],
    lead: t('giftPolicy.lead'),
    add: canSome(ability, 'propose', policySubject) ? `${policiesPath}/new` : null,
    addLabel: t('giftPolicy.add'),
    ...giftTabs(policiesPath, {ability, t}),
    empty: {why: t('giftPolicy.none'), todo: null, action: null},
  }
  const items = []
  for (const {id, fiscalYear: year, state, declaredOn} of rows) {
    const paper = state === 'proposed' ? await openDecision(deps.db, policySubject, id) : null
    const href = paper && can(ability, 'read', 'Decision', paper) ? decisionPath(paper.id) : `${policyPath(id)}/print`
    items.push({href, name: t('giftPolicy.year', {year}), state, declaredOn})
  }
  const page = listPage(
    place,
    'giftPolicy.field.fiscalYear',
    items,
    [
      {label: 'giftPolicy.field.declaredOn', of: ({declaredOn}) => declaredOn && formatDay(declaredOn, lang, 'short')},
      {label: 'gift.standing', of: ({state}) => ({tone: tones[state], label: t(`giftPolicy.state.${state}`)})},
    ],
    t,
  )
  show(ctx, deps, 'list', page)
}
