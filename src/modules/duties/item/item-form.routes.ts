import {z} from 'zod'
import {assertUnchanged, type Deps, type Reader, transact} from '#core'
import {notFound} from '#lib'
import {fiscalYearEnd, formatDay} from '#thai'
import {type Ctx, callerOf, type FieldDefinition, formPage, formRoute, type Routes, show} from '#web'
import {choices, flag, optionalText, readForm, requiredText, thaiDate} from '#web/fields'
import {dutyPath, type ItemTable, itemPath} from '../duty.ts'
import {openedYear} from '../year/opened.ts'
import {addItem, answerItem, changeItem, reopenItem, waiveItem} from './item.actions.ts'
import {hasOwnAnswer, itemForm, type Opened, reasonField} from './item-form.ts'
import {ownerOptions, possibleOwners} from './owner.store.ts'

const versionIn = ({state}: Ctx) => z.coerce.number().int().catch(0).parse(state.body.version)

const handing = z.object({ownerId: requiredText(26), dueOn: thaiDate()})
const ownItem = handing.extend({
  title: requiredText(240),
  demands: optionalText(4000).transform((text) => [...new Set(text?.split('\n'))].filter(Boolean)),
})

async function itemFields({deps, duty}: Pick<Opened, 'deps' | 'duty'>, own: boolean): Promise<FieldDefinition[]> {
  const options = ownerOptions(await possibleOwners(deps.db, duty.unitId, deps.clock.today()))
  const asked: FieldDefinition[] = [
    {name: 'title', kind: 'text', label: 'dutyItem.field.title', max: 240},
    {
      name: 'demands',
      kind: 'textarea',
      label: 'dutyItem.field.demands',
      help: 'dutyItem.lines',
      optional: true,
      max: 4000,
    },
  ]
  return [
    ...(own ? asked : []),
    {name: 'ownerId', kind: 'select', label: 'dutyItem.field.owner', options},
    {name: 'dueOn', kind: 'date', label: 'dutyItem.field.dueOn'},
  ]
}

const demandsOf = ({demands}: ItemTable): string[] => JSON.parse(demands)

async function answerForm(opened: Opened, db: Reader = opened.deps.db) {
  if (await hasOwnAnswer(db, opened)) throw notFound()
  const {item} = opened
  const demands = demandsOf(item)
  const met = JSON.parse(item.met) as string[]
  const options = demands.map((label, at) => ({value: String(at), label}))
  const check = {name: 'met', kind: 'checkboxes', label: 'dutyItem.field.met', options, optional: true} as const
  const done = {
    name: 'done',
    kind: 'checkbox',
    label: 'dutyItem.done',
    help: 'dutyItem.doneHelp',
    optional: true,
  } as const
  const fields: FieldDefinition[] = [
    ...(demands.length > 0 ? [check] : []),
    {name: 'answer', kind: 'textarea', label: 'dutyItem.field.answer', optional: true, max: 8000, rows: 6},
    ...(item.recordOn ? [] : [done]),
  ]
  const ticks = options.filter(({label}) => met.includes(label)).map(({value}) => value)
  const input = z.object({met: choices(options.map(({value}) => value)), answer: optionalText(8000), done: flag()})
  return {fields, input, values: {met: ticks, answer: item.answer, done: item.state === 'done' ? 'yes' : null}}
}

export function itemFormRoutes(router: Routes, deps: Deps): void {
  const route = (form: Parameters<typeof itemForm>[1]) => formRoute(router, itemForm(deps, form))
  formRoute(router, {
    path: `${dutyPath(':id')}/item`,
    async show(ctx, formState) {
      const opened = await openedYear(ctx, deps, 'edit')
      const {duty, t, above} = opened
      const title = t('duty.way.item')
      const back = dutyPath(duty.id)
      const place = {title, above, lead: t('duty.lead.item'), verb: t('dutyItem.save'), action: ctx.path, back}
      const values = {dueOn: formatDay(fiscalYearEnd(duty.fiscalYear), 'th', 'numeric')}
      show(ctx, deps, 'form', formPage(place, await itemFields(opened, true), formState, t, values), formState.status)
    },
    async submit(ctx) {
      const {duty} = await openedYear(ctx, deps, 'edit')
      const input = readForm(ownItem, ctx.state.body)
      const location = await transact(deps, callerOf(ctx), async (tx) => itemPath(await addItem(tx, duty.id, input)))
      return {location, flash: {key: 'dutyItem.said'}, created: true}
    },
  })
  route({
    name: 'edit',
    by: 'edit',
    async form(opened) {
      const {title, ownerId, dueOn, listed} = opened.item
      const values = {
        title,
        ownerId,
        demands: demandsOf(opened.item).join('\n'),
        dueOn: formatDay(dueOn, 'th', 'numeric'),
      }
      return {fields: await itemFields(opened, listed === 0), values}
    },
    act(tx, {item}, ctx) {
      const input = readForm(item.listed ? handing : ownItem, ctx.state.body)
      return changeItem(tx, item.id, versionIn(ctx), {title: item.title, demands: [], ...input})
    },
  })
  route({
    name: 'answer',
    by: 'answer',
    form: (opened) => answerForm(opened),
    async act(tx, opened, ctx) {
      const {item} = opened
      const {met, ...input} = readForm((await answerForm(opened, tx.db)).input, ctx.state.body)
      // the ticks count the demands as they were on the page
      assertUnchanged(item, versionIn(ctx))
      const ticked = demandsOf(item).filter((_, at) => met.includes(String(at)))
      return answerItem(tx, item.id, item.version, {...input, met: ticked})
    },
  })
  route({
    name: 'waiver',
    by: 'edit',
    form: async () => ({fields: [{...reasonField, help: 'dutyItem.waiverHelp'}]}),
    act: (tx, {item}, ctx) =>
      waiveItem(tx, item.id, versionIn(ctx), readForm(z.object({reason: requiredText(2000)}), ctx.state.body).reason),
  })
  route({
    name: 'reopening',
    by: 'answer',
    form: async () => ({fields: []}),
    act: (tx, {item}, ctx) => reopenItem(tx, item.id, versionIn(ctx)),
  })
}
