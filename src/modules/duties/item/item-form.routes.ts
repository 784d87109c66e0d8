import {z} from 'zod'
import {assertUnchanged, type Deps, type Reader, transact} from '#core'
import {notFound} from '#lib'
import {fiscalYearEnd} from '#thai'
import {callerOf, type FieldDefinition, field, formPage, formRoute, type Routes, show} from '#web'
import {choices, flag, optionalText, readForm, requiredText} from '#web/fields'
import {dutyPath, type ItemTable, itemPath} from '../duty.ts'
import {dutyForms, ofItem, reasonFields, saved} from '../forms.ts'
import {doubted} from '../list/doubt.ts'
import {works} from '../works.ts'
import {type OpenedItem, type OpenedYear, openedYear} from '../year/opened.ts'
import {addItem, answerItem, changeItem, reopenItem, waiveItem} from './item.actions.ts'
import {type Owner, ownerOptions, possibleOwners} from './owner.store.ts'

export const hasOwnAnswer = async (db: Reader, {duty, item}: OpenedItem): Promise<boolean> =>
  item.listed === 1 && Boolean(await works[item.kind]?.ownAnswer?.(db, duty))

/** The action checks who was chosen. */
const ownerField = (owners: Owner[]) =>
  field.custom({kind: 'select', label: 'dutyItem.field.owner', options: ownerOptions(owners)}, requiredText(26))

const itemFields = {
  title: field.text(240),
  demands: field.parsedBy(
    field.textarea(4000, {help: 'dutyItem.lines', optional: true}),
    optionalText(4000).transform((text) => [...new Set(text?.split('\n'))].filter(Boolean)),
  ),
  ownerId: ownerField([]),
  dueOn: field.date(),
}

const withOwners = async ({deps, duty}: OpenedYear) => ({
  ownerId: ownerField(await possibleOwners(deps.db, duty.unitId, deps.clock.today())),
})

const demandsOf = ({demands}: ItemTable): string[] => JSON.parse(demands)

async function answerForm(opened: OpenedItem, db: Reader = opened.deps.db) {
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
  const form = dutyForms(router, deps, 'dutyItem')
  form('item', {
    path: `${dutyPath(':id')}/item`,
    load: (ctx) => openedYear(ctx, deps, 'edit'),
    page: (_, t) => ({title: t('duty.way.item'), lead: t('duty.lead.item'), verb: t('dutyItem.save')}),
    fields: itemFields,
    adapt: withOwners,
    values: ({duty}) => ({dueOn: fiscalYearEnd(duty.fiscalYear)}),
    run: (tx, {duty}, input) => addItem(tx, duty.id, input),
    redirect: itemPath,
    flash: saved,
    created: true,
  })
  form('edit', {
    ...ofItem(deps, 'edit', 'edit'),
    fields: {
      ...itemFields,
      title: itemFields.title as field.Field<string | null>,
      demands: itemFields.demands as field.Field<string[] | null>,
    },
    adapt: async (opened) => ({
      ...(await withOwners(opened)),
      ...(opened.item.listed ? {title: null, demands: null} : {}),
    }),
    values: ({item}) => ({...item, demands: demandsOf(item).join('\n')}),
    run: (tx, {item}, {title, demands, ...input}, {version}) =>
      changeItem(tx, item.id, version, {...input, title: title ?? item.title, demands: demands ?? []}),
  })
  answerRoute(router, deps)
  form('waiver', {
    ...ofItem(deps, 'waiver', 'edit'),
    fields: reasonFields({help: 'dutyItem.waiverHelp'}),
    run: (tx, {item}, {reason}, {version}) => waiveItem(tx, item.id, version, reason),
  })
  form('reopening', {
    ...ofItem(deps, 'reopening', 'answer'),
    run: (tx, {item}, _, {version}) => reopenItem(tx, item.id, version),
  })
}

/** Not a declared form, since a doubt about the list stands above it. */
function answerRoute(router: Routes, deps: Deps): void {
  const {path, load, page} = ofItem(deps, 'answer', 'answer')
  formRoute(router, {
    path,
    async show(ctx, formState) {
      const opened = await load(ctx)
      const {item, duty, t, above} = opened
      const {fields, values} = await answerForm(opened)
      const place = {...page(opened, t), above, action: ctx.path, back: itemPath(item.id), version: item.version}
      const shown = formPage(place, fields, formState, t, values)
      show(ctx, deps, 'form', demandsOf(item).length > 0 ? doubted(shown, duty, t) : shown, formState.status)
    },
    async submit(ctx) {
      const opened = await load(ctx)
      const {item} = opened
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        const {met, ...input} = readForm((await answerForm(opened, tx.db)).input, ctx.state.body)
        // the ticks count the demands as they were on the page
        assertUnchanged(item, z.coerce.number().int().catch(0).parse(ctx.state.body.version))
        const ticked = demandsOf(item).filter((_, at) => met.includes(String(at)))
        await answerItem(tx, item.id, item.version, {...input, met: ticked})
        return itemPath(item.id)
      })
      return {location, flash: saved()}
    },
  })
}
