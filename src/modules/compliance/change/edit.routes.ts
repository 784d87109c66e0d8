// The forms that draft a change to a rule that exists.
import type {Deps, Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {addYears, type Day} from '#thai'
import {type Ctx, formGroup, type Routes, type Upload} from '#web'
import {buildFieldError} from '#web/fields'
import {complianceCrumbs, compliancePaths} from '../addresses.ts'
import {currentRuleCatalogue} from '../catalogue.ts'
import {findRuleDelegation} from '../office-parameter.actions.ts'
import {draftRuleChange} from './change.actions.ts'
import {
  buildParameterSourceFields,
  buildParameterValueFields,
  changeParametersFields,
  confirmRuleFields,
  latestNumericParameters,
  ruleTerminationFields,
} from './change.fields.ts'
import {listChangesOfRule} from './change.store.ts'
import {isRuleChangeOpen, type RuleEdit} from './change.ts'
import {
  listChangedParameters,
  listParameterChangeWarnings,
  loadRuleParameters,
  mergeConfirmedParameterValues,
  parameterValuesOnDate,
  setOfficeDefinedValues,
  validateParameterChange,
  validateParameterOrder,
} from './numbers.ts'
import {
  captureSubmittedForm,
  loadCopiedDraftValues,
  requireRuleEditor,
  toBilingualRuleWording,
} from './rule-ownership.ts'

const ruleRoute = compliancePaths.rule(':authority/:rule')

async function editableRule(ctx: Ctx, deps: Deps) {
  const rule = orNotFound(currentRuleCatalogue(deps).rules.get(`${ctx.params.authority}/${ctx.params.rule}`))
  const ownership = await requireRuleEditor(ctx, deps, rule.subject.name)
  const numbers = await loadRuleParameters(ctx, deps, {rule, ...ownership})
  return {...ownership, ...numbers, title: rule.title[ctx.state.lang], typed: captureSubmittedForm(ctx)}
}

type EditableRule = Awaited<ReturnType<typeof editableRule>>

export function editRuleRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<EditableRule>(router, deps, {
    messages: 'ruleChange',
    load: (ctx) => editableRule(ctx, deps),
    above: ({rule, title}, t) => complianceCrumbs(title, t, compliancePaths.rule(rule.id)),
    flashOf: () => 'ruleChange.drafted',
  })
  const drafting = {
    async elsewhere({rule}: EditableRule) {
      const open = (await listChangesOfRule(deps.db, rule.id)).find(isRuleChangeOpen)
      return open ? {location: compliancePaths.change(open.id), flash: {key: 'ruleChange.problem.open'}} : null
    },
    suggest: (_: EditableRule, ctx: Ctx) => loadCopiedDraftValues(ctx, deps),
    lead: ({title}: EditableRule) => ({title}),
    redirect: compliancePaths.change,
    created: true,
  } as const
  const draft = (
    tx: Tx,
    record: EditableRule,
    edit: RuleEdit,
    input: {fromDay: Day; reason: string; scans: Upload[]},
  ) => draftRuleChange(tx, deps, {...record, ...input, ruleId: record.rule.id, edit})
  form('confirm', {
    ...drafting,
    path: `${ruleRoute}/confirmation`,
    fields: confirmRuleFields,
    adapt: ({rule}) => ({sources: buildParameterSourceFields(latestNumericParameters(rule))}),
    values({rule}, {state}) {
      const today = deps.clock.today()
      return {
        ...rule.citation,
        fromDay: today,
        readBy: state.caller.actor.name,
        readOn: today,
        reviewBy: addYears(today, 1),
      }
    },
    check: ({readOn, reviewBy}) => [
      ...(readOn && readOn > deps.clock.today() ? [buildFieldError('readOn', 'ruleChange.problem.future')] : []),
      ...(reviewBy && reviewBy <= deps.clock.today() ? [buildFieldError('reviewBy', 'ruleChange.problem.past')] : []),
    ],
    run: (tx, record, {fromDay, scans, sources, ...citation}) =>
      draft(
        tx,
        record,
        {kind: 'confirm', ...citation, numbers: mergeConfirmedParameterValues(record.rule, sources)},
        {fromDay, scans, reason: ''},
      ),
  })
  form('numbers', {
    ...drafting,
    path: `${ruleRoute}/numbers`,
    requireOpen({rule}) {
      if (Object.keys(latestNumericParameters(rule)).length === 0) throw conflict('ruleChange.problem.noNumbers')
    },
    fields: changeParametersFields,
    adapt: ({rule}) => ({numbers: buildParameterValueFields(latestNumericParameters(rule))}),
    widgets({maySet, ruleSubject, rule}) {
      if (!maySet) return {source: null, to: null}
      const isDelegation = findRuleDelegation(ruleSubject, rule.id) !== undefined
      return {
        title: {help: 'ruleChange.help.wording'},
        ...(isDelegation && {fromDay: {help: 'compliance.parameterPage.orderDateHelp'}}),
      }
    },
    page: ({maySet}, t) => (maySet ? {verb: t('ruleChange.form.numbers.save')} : {}),
    values(record) {
      const {title, remedy} = record.rule
      const numbers = Object.entries(parameterValuesOnDate(record, record.today)).map(([name, value]) => [
        `number-${name}`,
        value,
      ])
      return {
        ...Object.fromEntries(numbers),
        title: title.th,
        titleEn: title.en,
        remedy: remedy.th,
        remedyEn: remedy.en,
      }
    },
    version: ({rows}) => rows.length,
    check: async (input, record) => [
      ...validateParameterChange(input, record),
      ...(await validateParameterOrder(deps, input, record)),
    ],
    questions: listParameterChangeWarnings,
    async run(tx, record, input, {version}) {
      if (input.source === 'office') return setOfficeDefinedValues(tx, deps, record, input, version).then(() => null)
      const numbers = Object.fromEntries(listChangedParameters(record, input).map(({key, value}) => [key, value]))
      return draft(tx, record, {kind: 'numbers', numbers, ...toBilingualRuleWording(input)}, input)
    },
    redirect: (id, {rule}) => (id ? compliancePaths.change(id) : compliancePaths.rule(rule.id)),
    flash: (id) => (id ? 'ruleChange.drafted' : 'ruleChange.ownSet'),
  })
  form('end', {
    ...drafting,
    path: `${ruleRoute}/end`,
    fields: ruleTerminationFields,
    run: (tx, record, input) => draft(tx, record, {kind: 'end'}, input),
  })
}
