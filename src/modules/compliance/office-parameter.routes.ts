import {can, type Deps, transact} from '#core'
import type {RuleSubject} from '#core/rules'
import {notFound} from '#lib'
import {type Ctx, callerOf, type Done, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {paths} from './addresses.ts'
import {catalogueOf} from './catalogue.ts'
import {setParameter} from './office-parameter.actions.ts'
import {parameterPage} from './office-parameter.page.ts'
import {parameterRows, provinceUnit} from './office-parameter.store.ts'
import {parameterForm, type Setting, settingOf} from './office-parameter.ts'
import {readingOf} from './reading.ts'
import {ruleSubjectsOf} from './rule-subject.ts'
import {parameterLabel} from './text.ts'

export function parameterRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: '/compliance/rules/:authority/:rule/parameters/:name',
    show: (ctx, formState) => showParameter(ctx, deps, formState),
    submit: (ctx) => submitParameter(ctx, deps),
  })
}

function addressed(ctx: Ctx, deps: Deps): {setting: Setting; judged: RuleSubject} {
  const {authority, rule: name, name: parameter} = ctx.params
  const rule = catalogueOf(deps).rules.get(`${authority}/${name}`)
  const setting = rule ? settingOf(rule, String(parameter)) : null
  const ruleSubject = ruleSubjectsOf(deps.modules).find(({subject}) => subject.name === rule?.subject.name)
  if (!setting || !ruleSubject) throw notFound()
  return {setting, judged: ruleSubject}
}

async function showParameter(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {setting, judged: ruleSubject} = addressed(ctx, deps)
  const {ability} = ctx.state.caller
  const rows = await parameterRows(deps.db, setting.rule.id)
  const row = {keeper: ruleSubject.keeper ?? null, unitId: await provinceUnit(deps.db)}
  const model = parameterPage(readingOf(deps, ability, ctx.state.lang), {
    setting,
    rows: rows.filter(({name}) => name === setting.name),
    today: deps.clock.today(),
    maySet: can(ability, 'set', 'OfficeParameter', row),
    formState,
  })
  show(ctx, deps, 'compliance/parameter/show', model, formState.status)
}

async function submitParameter(ctx: Ctx, deps: Deps): Promise<Done> {
  const {setting, judged: ruleSubject} = addressed(ctx, deps)
  const change = readForm(parameterForm, ctx.state.body)
  const location = paths.parameter(setting.rule.id, setting.name)
  await transact(deps, callerOf(ctx), async (tx) => {
    await setParameter(tx, ruleSubject, setting, change)
    return location
  })
  const label = parameterLabel(setting.name, translatorFor(ctx))
  return {location, flash: {key: 'compliance.parameterPage.set', values: {label}}}
}
