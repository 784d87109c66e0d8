import {can, canSome, type Deps, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {decisionPath, openDecision} from '#services/approvals'
import {showIssued} from '#services/documents'
import {formatDay} from '#thai'
import {type Ctx, callerOf, type FormState, fieldsIn, formPage, formRoute, listPage, type Routes, show} from '#web'
import {requestedRow} from '../record-form.ts'
import {giftTabs} from './gift.page.ts'
import {readerOf} from './gift.routes.ts'
import {policiesPath, policyPath, policySubject} from './gift.ts'
import {proposePolicy, usualText, yearsOpen} from './policy.actions.ts'
import {policyPaper, policySheet} from './policy.paper.ts'
import {policies, policiesOf} from './policy.store.ts'

export function policyRoutes(router: Routes, deps: Deps): void {
  router.get(policiesPath, (ctx) => showPolicies(ctx as Ctx, deps))
  formRoute(router, {
    path: `${policiesPath}/new`,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    async submit(ctx) {
      const unitId = (await provinceUnit(deps.db)) ?? ''
      const location = await transact(deps, callerOf(ctx), async (tx) =>
        decisionPath(await proposePolicy(tx, deps, unitId, ctx.state.body)),
      )
      return {location, flash: {key: 'giftPolicy.said'}, created: true}
    },
  })
  router.get(`${policyPath(':id')}/print`, async (ctx) => {
    const {id} = await requestedRow({rows: policies}, ctx as Ctx, deps)
    await showIssued(ctx as Ctx, deps, policySheet, id)
  })
}

const tones = {draft: 'attention', proposed: 'info', declared: 'good'}

async function showPolicies(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability, lang, t} = readerOf(ctx)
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

const field = fieldsIn('giftPolicy')

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability, t} = readerOf(ctx)
  const unitId = (await provinceUnit(deps.db)) ?? ''
  if (!can(ability, 'propose', policySubject, {unitId})) throw forbidden()
  const years = yearsOpen(deps.clock.today())
  const earlier = await policiesOf(deps.db, unitId)
  const place = {
    title: t('giftPolicy.add'),
    above: [{label: t('giftPolicy.one'), href: policiesPath}],
    lead: t('giftPolicy.formLead'),
    verb: t('giftPolicy.verb'),
    action: `${policiesPath}/new`,
    back: policiesPath,
  }
  const fields = [
    field('fiscalYear', 'radios', {options: years.map((year) => ({value: year, label: year}))}),
    field('words', 'textarea', {max: 8000, rows: 12}),
    field('route', 'radios', {options: policyPaper.routes.map(({id, label}) => ({value: id, label: t(label)}))}),
  ]
  const isTaken = (year: string) =>
    earlier.some(({fiscalYear, state}) => String(fiscalYear) === year && state !== 'draft')
  const values = {
    fiscalYear: years.find((year) => !isTaken(year)),
    words: earlier[0]?.words ?? usualText,
    route: policyPaper.routes[0].id,
  }
  show(ctx, deps, 'form', formPage(place, fields, formState, t, values), formState.status)
}
