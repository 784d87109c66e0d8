import {can, type Deps} from '#core'
import {notFound} from '#lib'
import {type Ctx, formGroup, type Routes, translatorFor} from '#web'
import {paths} from './addresses.ts'
import {catalogueOf} from './catalogue.ts'
import {setParameter} from './office-parameter.actions.ts'
import {farQuestions, isSwitch, parameterFields, switchValue} from './office-parameter.fields.ts'
import {parameterPage} from './office-parameter.page.ts'
import {parameterRows, provinceUnit} from './office-parameter.store.ts'
import {numberOn, numbersInForce, ownOn, settingOf} from './office-parameter.ts'
import {readingOf} from './reading.ts'
import {ruleSubjectsOf} from './rule-subject.ts'
import {parameterLabel} from './text.ts'

export function parameterRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'compliance.parameterPage'})('set', {
    path: '/compliance/rules/:authority/:rule/parameters/:name',
    load: (ctx: Ctx) => loadParameter(ctx, deps),
    fields: parameterFields,
    adapt: ({setting}) => (isSwitch(setting.name) ? {value: switchValue} : {}),
    widgets({setting, rows}, _, ctx) {
      const isOwn = ownOn(numbersInForce(rows), setting, deps.clock.today()) !== undefined
      return {
        value: {label: `compliance.parameter.${setting.name}`},
        ...(!isOwn && !ctx.state.body.shipped && {shipped: null}),
      }
    },
    values: ({setting, rows}) => ({value: numberOn(numbersInForce(rows), setting, deps.clock.today())}),
    version: ({rows}) => rows.at(-1)?.version ?? 0,
    questions: ({setting: {name, shipped}}, {value, shipped: restores}) =>
      restores || value === null ? [] : farQuestions(name, value, shipped),
    view: 'compliance/parameter/show',
    async model({setting, ruleSubject, rows}, shown, {state: {caller, lang}}) {
      const row = {keeper: ruleSubject.keeper ?? null, unitId: await provinceUnit(deps.db)}
      const maySet = can(caller.ability, 'set', 'OfficeParameter', row)
      return parameterPage(readingOf(deps, caller.ability, lang), {
        setting,
        rows,
        today: deps.clock.today(),
        maySet,
        shown,
      })
    },
    async run(tx, {setting, ruleSubject}, input, {ctx}) {
      await setParameter(tx, ruleSubject, setting, input)
      return parameterLabel(setting.name, translatorFor(ctx))
    },
    redirect: (_, {setting}) => paths.parameter(setting.rule.id, setting.name),
    flash: (label) => ({key: 'compliance.parameterPage.set', values: {label}}),
  })
}

async function loadParameter(ctx: Ctx, deps: Deps) {
  const {authority, rule: name, name: parameter} = ctx.params
  const rule = catalogueOf(deps).rules.get(`${authority}/${name}`)
  const setting = rule ? settingOf(rule, String(parameter), deps.clock.today()) : null
  const ruleSubject = ruleSubjectsOf(deps.modules).find(({subject}) => subject.name === rule?.subject.name)
  if (!setting || !ruleSubject) throw notFound()
  const rows = await parameterRows(deps.db, setting.rule.id)
  return {setting, ruleSubject, rows: rows.filter((row) => row.name === setting.name)}
}
