// The forms that draft a change to a rule that exists.
import type {Deps, Tx} from '#core'
import {conflict, notFound} from '#lib'
import {addYears, arabicDigits, type Day} from '#thai'
import {type Ctx, formGroup, type Routes, type Upload} from '#web'
import {problemAt} from '#web/fields'
import {crumbsTo, paths} from '../addresses.ts'
import {catalogueOf} from '../catalogue.ts'
import {draftChange} from './change.actions.ts'
import {confirmFields, endFields, numberRows, numbersFields, numbersOf} from './change.fields.ts'
import {changesOfRule} from './change.store.ts'
import {type Edit, isOpen} from './change.ts'
import {copiedValues, requireKeeper, typedIn, wordingOf} from './keeping.ts'

const one = paths.rule(':authority/:rule')

async function editableRule(ctx: Ctx, deps: Deps) {
  const rule = catalogueOf(deps).rules.get(`${ctx.params.authority}/${ctx.params.rule}`)
  if (!rule) throw notFound()
  return {
    rule,
    title: rule.title[ctx.state.lang],
    typed: typedIn(ctx),
    ...(await requireKeeper(ctx, deps, rule.subject.name)),
  }
}

type EditableRule = Awaited<ReturnType<typeof editableRule>>

const changedNumbers = ({rule}: EditableRule, typed: {key: string; value: number}[]) =>
  typed.filter(({key, value}) => value !== numbersOf(rule)[key])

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
    run: (tx, record, {fromDay, scans, ...citation}) =>
      draft(tx, record, {kind: 'confirm', ...citation}, {fromDay, scans, reason: ''}),
  })
  form('numbers', {
    ...drafting,
    path: `${one}/numbers`,
    requireOpen({rule}) {
      if (Object.keys(numbersOf(rule)).length === 0) throw conflict('ruleChange.problem.noNumbers')
    },
    fields: numbersFields,
    adapt: ({rule}) => ({numbers: numberRows(numbersOf(rule))}),
    values: ({rule}) => ({
      ...Object.fromEntries(Object.entries(numbersOf(rule)).map(([name, value]) => [`number-${name}`, value])),
      ...{title: rule.title.th, titleEn: rule.title.en, remedy: rule.remedy.th, remedyEn: rule.remedy.en},
    }),
    check: ({numbers}, record) =>
      numbers && changedNumbers(record, numbers).length === 0 ? [problemAt('', 'ruleChange.problem.same')] : [],
    questions(record, input) {
      const mentioned =
        arabicDigits(JSON.stringify(wordingOf(input)))
          .replaceAll(',', '')
          .match(/\d+(\.\d+)?/g)
          ?.map(Number) ?? []
      const old = changedNumbers(record, input.numbers).flatMap(({key}) => numbersOf(record.rule)[key] ?? [])
      return old
        .filter((value) => mentioned.includes(value))
        .map((value) => ({key: 'ruleChange.stillSays', values: {value}}))
    },
    run(tx, record, input) {
      const numbers = Object.fromEntries(changedNumbers(record, input.numbers).map(({key, value}) => [key, value]))
      return draft(tx, record, {kind: 'numbers', numbers, ...wordingOf(input)}, input)
    },
  })
  form('end', {
    ...drafting,
    path: `${one}/end`,
    fields: endFields,
    run: (tx, record, input) => draft(tx, record, {kind: 'end'}, input),
  })
}
