// Pages to view, change and delete an office's saved answers about imported words and headings.
import {z} from 'zod'
import {canSome, type Deps, transact} from '#core'
import {forbidden, invalidField, notFound} from '#lib'
import {type Choice, ways} from '#lib/tables'
import {inThaiOrder} from '#thai'
import {
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formPage,
  formRoute,
  listPage,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm, requiredText} from '#web/fields'
import {type AnswerTable, answerPath, answersPath, meaningOf, optionsOf, tableAnswers} from './answer.ts'

const forget = 'forget'
const input = z.object({answer: requiredText(255), version: z.coerce.number().int().catch(0)})
const choicesOf = ({choices}: AnswerTable): Choice[] => [...ways(forget), ...JSON.parse(choices)]

export function answerRoutes(router: Routes, deps: Deps): void {
  router.get(answersPath, (ctx) => showList(ctx as Ctx, deps))
  formRoute(router, {
    path: answerPath(':id'),
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) => submitForm(ctx, deps),
  })
}

async function showList(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'TableAnswer')) throw forbidden()
  const t = translatorFor(ctx)
  const rows = await tableAnswers.all(deps.db, ability).execute()
  const units = deps.modules.map(({records}) => records?.Unit).find(Boolean)
  const unitIds = [...new Set(rows.flatMap(({unitId}) => unitId ?? []))]
  const offices = unitIds.length > 0 ? await units?.names?.(deps.db, unitIds, ctx.state.lang) : undefined
  const items = rows
    .sort((one, other) => inThaiOrder(one.written, other.written))
    .map((row) => ({
      href: answerPath(row.id),
      name: row.written,
      under: row.heading ?? t('table.answer.isHeading'),
      means: meaningOf(row, t),
      office: offices?.get(row.unitId ?? '') ?? null,
      by: row.recordedByName,
    }))
  const title = t('table.answer.many')
  const place = {
    title,
    crumbs: [{label: title, href: null}],
    lead: t('table.answer.lead'),
    empty: {why: t('table.answer.none'), todo: t('table.answer.noneTodo'), action: null},
  }
  const page = listPage(
    place,
    'table.field.written',
    items,
    [
      {label: 'table.field.answer', of: ({means}) => means},
      {label: 'table.answer.office', of: ({office}) => office},
      {label: 'table.answer.by', of: ({by}) => by},
    ],
    t,
  )
  show(ctx, deps, 'list', page)
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await tableAnswers.one(deps.db, ctx.state.caller.ability, String(ctx.params.id))
  if (!row) throw notFound()
  const t = translatorFor(ctx)
  const place = {
    title: row.written,
    above: [{label: t('table.answer.many'), href: answersPath}],
    lead: t('table.answer.changeLead'),
    verb: t('table.answer.save'),
    action: answerPath(row.id),
    back: answersPath,
    version: row.version,
  }
  const options = optionsOf(choicesOf(row), t)
  const field = {name: 'answer', kind: 'select', label: 'table.field.answer', blank: null, options} as const
  show(ctx, deps, 'form', formPage(place, [field], formState, t, {answer: row.answer}), formState.status)
}

async function submitForm(ctx: Ctx, deps: Deps): Promise<Done> {
  const id = String(ctx.params.id)
  if (!(await tableAnswers.one(deps.db, ctx.state.caller.ability, id))) throw notFound()
  const {answer, version} = readForm(input, ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const row = await tableAnswers.lockForUpdate(tx, id, 'edit', version)
    if (!choicesOf(row).some(({value}) => value === answer)) throw invalidField('answer', 'form.choiceRequired')
    if (answer === forget) await tableAnswers.remove(tx, row)
    else await tableAnswers.change(tx, row, {answer, recordedAt: tx.now, recordedByName: tx.actor.name})
    return answersPath
  })
  return {location, flash: {key: `table.answer.${answer === forget ? 'forgotten' : 'saved'}`}}
}
