// The forms that draft a change to a rule that exists.
import type {Deps, Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {addYears, type Day} from '#thai'
import {type Ctx, formGroup, type Routes, type Upload} from '#web'
import {problemAt} from '#web/fields'
import {crumbsTo, paths} from '../addresses.ts'
import {catalogueOf} from '../catalogue.ts'
import {draftChange} from './change.actions.ts'
import {confirmFields, endFields, numberRows, numbersFields, numbersOf, sourceRows} from './change.fields.ts'
import {changesOfRule} from './change.store.ts'
import {type Edit, isOpen} from './change.ts'
import {copiedValues, requireKeeper, typedIn, wordingOf} from './keeping.ts'
import {
  changedNumbers,
  confirmedNumbers,
  numberProblems,
  numberQuestions,
  numbersOn,
  ruleNumbers,
  setOwnNumbers,
} from './numbers.ts'

const one = paths.rule(':authority/:rule')

async function editableRule(ctx: Ctx, deps: Deps) {
  const rule = orNotFound(catalogueOf(deps).rules.get(`${ctx.params.authority}/${ctx.params.rule}`))
  const keeping = await requireKeeper(ctx, deps, rule.subject.name)
  const numbers = await ruleNumbers(ctx, deps, {rule, ...keeping})
  return {...keeping, ...numbers, title: rule.title[ctx.state.lang], typed: typedIn(ctx)}
}

type EditableRule = Awaited<ReturnType<typeof editableRule>>

export function editRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<EditableRule>(router, deps, {
    messages: 'ruleChange',
    load: (ctx) => editableRule(ctx, deps),
    above: ({rule, title}, t) => crumbsTo(title, t, paths.rule(rule.id)),
    flashOf: () => 'ruleChange.drafted',
  })
  const drafting = {
    async elsewhere({rule}: EditableRule) {
      const open = (await changesOfRule(deps.db, rule.id)).find(isOpen)
      return open ? {location: paths.change(open.id), flash: {key: 'ruleChange.problem.open'}} : null
    },
    suggest: (_: EditableRule, ctx: Ctx) => copiedValues(ctx, deps),
    lead: ({title}: EditableRule) => ({title}),
    redirect: paths.change,
    created: true,
  } as const
  const draft = (tx: Tx, record: EditableRule, edit: Edit, input: {fromDay: Day; reason: string; scans: Upload[]}) =>
    draftChange(tx, deps, {...record, ...input, ruleId: record.rule.id, edit})
  form('confirm', {
    ...drafting,
    path: `${one}/confirmation`,
    fields: confirmFields,
    adapt: ({rule}) => ({sources: sourceRows(numbersOf(rule))}),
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
      ...(readOn && readOn > deps.clock.today() ? [problemAt('readOn', 'ruleChange.problem.future')] : []),
      ...(reviewBy && reviewBy <= deps.clock.today() ? [problemAt('reviewBy', 'ruleChange.problem.past')] : []),
    ],
    run: (tx, record, {fromDay, scans, sources, ...citation}) =>
      draft(
        tx,
        record,
        {kind: 'confirm', ...citation, numbers: confirmedNumbers(record.rule, sources)},
        {fromDay, scans, reason: ''},
      ),
  })
  form('numbers', {
    ...drafting,
    path: `${one}/numbers`,
    requireOpen({rule}) {
      if (Object.keys(numbersOf(rule)).length === 0) throw conflict('ruleChange.problem.noNumbers')
    },
    fields: numbersFields,
    adapt: ({rule}) => ({numbers: numberRows(numbersOf(rule))}),
    widgets: ({maySet}) => (maySet ? {title: {help: 'ruleChange.help.wording'}} : {source: null, to: null}),
    page: ({maySet}, t) => (maySet ? {verb: t('ruleChange.form.numbers.save')} : {}),
    values(record) {
      const {title, remedy} = record.rule
      const numbers = Object.entries(numbersOn(record, record.today)).map(([name, value]) => [`number-${name}`, value])
      return {
        ...Object.fromEntries(numbers),
        title: title.th,
        titleEn: title.en,
        remedy: remedy.th,
        remedyEn: remedy.en,
      }
    },
    version: ({rows}) => rows.length,
    check: numberProblems,
    questions: numberQuestions,
    async run(tx, record, input, {version}) {
      if (input.source === 'office') return setOwnNumbers(tx, record, input, version).then(() => null)
      const numbers = Object.fromEntries(changedNumbers(record, input).map(({key, value}) => [key, value]))
      return draft(tx, record, {kind: 'numbers', numbers, ...wordingOf(input)}, input)
    },
    redirect: (id, {rule}) => (id ? paths.change(id) : paths.rule(rule.id)),
    flash: (id) => (id ? 'ruleChange.drafted' : 'ruleChange.ownSet'),
  })
  form('end', {
    ...drafting,
    path: `${one}/end`,
    fields: endFields,
    run: (tx, record, input) => draft(tx, record, {kind: 'end'}, input),
  })
}
