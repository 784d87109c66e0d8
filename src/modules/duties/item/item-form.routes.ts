import {assertUnchanged, type Deps, type Reader} from '#core'
import {notFound} from '#lib'
import {fiscalYearEnd} from '#thai'
import {type Ctx, field, type Routes} from '#web'
import {optionalText, problemAt, requiredText} from '#web/fields'
import {dutyPath, itemPath} from '../duty.ts'
import {daysAhead, demandsOf, dutyForms, metField, ofItem, reasonFields, ticksOf} from '../forms.ts'
import {doubted} from '../list/doubt.ts'
import {addListed} from '../list/list.actions.ts'
import {checkEntry, entryFields, optionalCode, pointsName} from '../list/list.fields.ts'
import {withList} from '../list/list.routes.ts'
import {publishingEnd, windowsOf} from '../openness/disclosure.ts'
import {works} from '../works.ts'
import {type OpenedItem, type OpenedYear, openedItem, openedYear} from '../year/opened.ts'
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
  dueOn: field.plannedDay(),
}

const withOwners = async ({deps, duty}: OpenedYear) => ({
  ownerId: ownerField(await possibleOwners(deps.db, duty.unitId, deps.clock.today())),
})

export function itemFormRoutes(router: Routes, deps: Deps): void {
  const form = dutyForms(router, deps, 'dutyItem')
  form('item', {
    path: `${dutyPath(':id')}/item`,
    load: async (ctx: Ctx) => withList(await openedYear(ctx, deps, 'edit')),
    page: (_, t) => ({title: t('duty.way.item'), lead: t('duty.lead.item'), verb: t('dutyItem.save')}),
    fields: {...entryFields(), code: optionalCode, ...itemFields},
    async adapt(year) {
      const {levels, page} = entryFields(year.context)
      return {levels, page, ...(await withOwners(year))}
    },
    widgets: ({context}) => Object.fromEntries(context.levels.map((_, at) => [pointsName(at), {optional: true}])),
    values: ({duty}) => ({dueOn: publishingEnd(windowsOf(duty)) ?? fiscalYearEnd(duty.fiscalYear)}),
    check({code, ...input}, {context}) {
      if (code !== null) return checkEntry({...input, ...(code && {code})}, context)
      const isOfList = input.page || input.levels?.some(({points}) => points?.length)
      return isOfList ? [problemAt('code', 'form.required')] : []
    },
    run: (tx, {duty}, {code, levels, page, ...input}) =>
      code ? addListed(tx, deps, duty.id, {...input, code, levels, page}) : addItem(tx, duty.id, input),
    redirect: itemPath,
    created: true,
  })
  form('edit', {
    ...ofItem(deps, 'edit', 'edit'),
    fields: {
      ...itemFields,
      title: field.omissible(itemFields.title),
      demands: field.omissible(itemFields.demands),
    },
    adapt: async (opened) => ({
      ...(await withOwners(opened)),
      ...(opened.item.listed ? {title: null, demands: null} : {}),
    }),
    values: ({item}) => ({...item, demands: demandsOf(item).join('\n')}),
    run: (tx, {item}, {title, demands, ...input}, {version}) =>
      changeItem(tx, item.id, version, {...input, title: title ?? item.title, demands: demands ?? []}),
  })
  form('answer', {
    ...ofItem(deps, 'answer', 'answer'),
    async load(ctx: Ctx) {
      const opened = await openedItem(ctx, deps, 'answer')
      if (await hasOwnAnswer(deps.db, opened)) throw notFound()
      return opened
    },
    fields: {
      met: metField([]),
      answer: field.textarea(8000, {optional: true, rows: 6}),
      done: field.checkbox({label: 'dutyItem.done', help: 'dutyItem.doneHelp', optional: true}),
      doneOn: field.actDay({optional: true, help: 'dutyItem.doneOnHelp'}),
    },
    adapt: ({item}) => ({met: metField(demandsOf(item))}),
    widgets: ({item}) => ({
      met: demandsOf(item).length > 0 ? {} : null,
      ...(item.recordOn && {done: null, doneOn: null}),
    }),
    values: ({item}) => ({met: ticksOf(item), answer: item.answer, done: item.state === 'done', doneOn: item.doneOn}),
    check: ({doneOn}) => daysAhead({doneOn}, deps),
    model: async ({item, duty, t}, {page}) => (demandsOf(item).length > 0 ? doubted(await page(), duty, t) : page()),
    run(tx, {item}, input, {version}) {
      // the ticks count the demands as they were on the page
      assertUnchanged(item, version)
      return answerItem(tx, item.id, item.version, input)
    },
  })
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
