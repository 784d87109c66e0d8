import {z} from 'zod'
import {can, type Deps, transact} from '#core'
import {notFound} from '#lib'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  callerOf,
  changing,
  type FieldDefinition,
  type FormPlace,
  type FormState,
  type FormValues,
  formPage,
  formRoute,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {choice, flag, optionalThaiDate, readForm, requiredText, ticked, wholeNumber} from '#web/fields'
import {itemsOf, provinceFor} from '../duty.store.ts'
import {dutiesPath, dutyKinds, dutyPath, dutySubject} from '../duty.ts'
import {assignItems} from '../item/item.actions.ts'
import {ownerOptions, possibleOwners} from '../item/owner.store.ts'
import {standingOfYear} from '../item/standing.store.ts'
import {isOrphan} from '../item/standing.ts'
import {differences, listFor} from '../list/list.ts'
import {openedYear} from './opened.ts'
import {closeDuty, hindrancesOf, openDuty, reopenDuty, takeOverList} from './year.actions.ts'

const version = z.coerce.number().int().catch(0)
const change = changing(async (ctx, deps) => (await openedYear(ctx, deps, 'edit')).duty, dutyPath, 'duty.said.')

type Opened = Awaited<ReturnType<typeof openedYear>>
type Form = {fields?: FieldDefinition[]; values?: FormValues; place?: Partial<FormPlace>; told?: string[]}

/** A form at the year's address; `told` stands above it. */
const shown = (deps: Deps, name: string, of: (opened: Opened) => Promise<Form>) => ({
  path: `${dutyPath(':id')}/${name}`,
  async show(ctx: Ctx, formState: FormState) {
    const opened = await openedYear(ctx, deps, 'edit')
    const {duty, t, above} = opened
    const {fields = [], values, place, told = []} = await of(opened)
    const title = t(`duty.way.${name}`)
    const back = dutyPath(duty.id)
    const usual = {title, above, lead: t(`duty.lead.${name}`), verb: title, action: `${back}/${name}`, back}
    const page = formPage({...usual, ...place}, fields, formState, t, values)
    const notice = {tone: 'attention', title: null, text: null, items: told.map((text) => ({text, href: null}))}
    const refused = page.refused ?? (told.length > 0 && formState.problems.length === 0 ? notice : null)
    show(ctx, deps, 'form', {...page, refused}, formState.status)
  },
})

export function yearFormRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: dutyPath('new'),
    show: (ctx, formState) => showOpening(ctx, deps, formState),
    async submit(ctx) {
      const {unitId, kinds, latest} = await editableYearOf(ctx, deps)
      const input = z.object({kind: choice(kinds), fiscalYear: wholeNumber(2560, latest), copy: flag()})
      const values = {...readForm(input, ctx.state.body), unitId}
      const location = await transact(deps, callerOf(ctx), async (tx) => dutyPath(await openDuty(tx, deps, values)))
      return {location, flash: {key: 'duty.said.opened'}, created: true}
    },
  })
  formRoute(router, {
    ...shown(deps, 'owners', (opened) => ownersForm(opened)),
    submit: (ctx) =>
      change(ctx, deps, 'assigned', (tx, id) => {
        const input = z.object({items: ticked(), ownerId: requiredText(26), dueOn: optionalThaiDate()})
        const {items, ownerId, dueOn} = readForm(input, ctx.state.body)
        return assignItems(tx, id, items, ownerId, dueOn)
      }),
  })
  formRoute(router, {
    ...shown(deps, 'list', (opened) => listForm(opened)),
    submit: (ctx) => change(ctx, deps, 'relisted', (tx, id) => takeOverList(tx, deps, id, `${ctx.state.body.seen}`)),
  })
  formRoute(router, {
    ...shown(deps, 'closing', async ({duty, t}) => ({
      told: (await hindrancesOf(deps, deps.db, duty)).map(({key, values}) => t(key, values)),
      place: {version: duty.version},
    })),
    submit: (ctx) =>
      change(ctx, deps, 'closed', (tx, id) => closeDuty(tx, deps, id, version.parse(ctx.state.body.version))),
  })
  formRoute(router, {
    ...shown(deps, 'reopening', async ({duty}) => ({
      fields: [{name: 'reason', kind: 'textarea', label: 'duty.field.reason', max: 2000}],
      place: {version: duty.version},
    })),
    submit: (ctx) =>
      change(ctx, deps, 'reopened', (tx, id) => {
        const input = readForm(z.object({reason: requiredText(2000), version}), ctx.state.body)
        return reopenDuty(tx, id, input.version, input.reason)
      }),
  })
}

async function editableYearOf(ctx: Ctx, {db, clock}: Deps) {
  const {ability} = ctx.state.caller
  const unitId = (await provinceFor(db, ability)) ?? ''
  const kinds = dutyKinds.filter((kind) => can(ability, 'edit', dutySubject, {unitId, kind}))
  if (kinds.length === 0) throw notFound()
  return {unitId, kinds, latest: fiscalYearOf(clock.today()) + 1}
}

async function showOpening(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {kinds, latest} = await editableYearOf(ctx, deps)
  const t = translatorFor(ctx)
  const {kind = kinds[0], year} = queryOf(ctx)
  const options = kinds.map((value) => ({value, label: t(`duty.kind.${value}`)}))
  const fields: FieldDefinition[] = [
    {name: 'kind', kind: 'radios', label: 'duty.field.kind', options},
    {name: 'fiscalYear', kind: 'number', label: 'duty.field.fiscalYear'},
    {name: 'copy', kind: 'checkbox', label: 'duty.copy', help: 'duty.copyHelp', optional: true},
  ]
  const title = t('duty.way.new')
  const above = [{label: t('duty.many'), href: dutiesPath}]
  const place = {title, above, lead: t('duty.lead.new'), verb: title, action: dutyPath('new'), back: dutiesPath}
  const values = {kind, fiscalYear: year ?? String(latest - 1), copy: 'yes'}
  show(ctx, deps, 'form', formPage(place, fields, formState, t, values), formState.status)
}

async function ownersForm({deps: {db, clock}, duty}: Opened): Promise<Form> {
  const all = (await standingOfYear(db, duty.id)).filter(({state}) => state !== 'dropped')
  const options = all.map(({id, code, title, owner}) => ({
    value: id,
    label: `${code} ${title}`,
    ...(owner && {help: owner}),
  }))
  const owners = ownerOptions(await possibleOwners(db, duty.unitId, clock.today()))
  return {
    fields: [
      {name: 'ownerId', kind: 'select', label: 'dutyItem.field.owner', options: owners},
      {name: 'dueOn', kind: 'date', label: 'dutyItem.field.dueOn', help: 'duty.keepsDays', optional: true},
      {name: 'items', kind: 'checkboxes', label: 'duty.items', options},
    ],
    values: {items: all.every(isOrphan) ? [] : all.filter(isOrphan).map(({id}) => id)},
  }
}

async function listForm({deps, duty, t}: Opened): Promise<Form> {
  const list = listFor(deps, duty.kind, duty.fiscalYear)
  const {added, kept, gone} = differences(await itemsOf(deps.db, duty.id), list)
  const say = (what: string) => (item: {code: string; title: string}) =>
    t(`duty.change.${what}`, {code: item.code, title: item.title})
  const changed = kept.flatMap(({otherwise, listed}) => (otherwise ? [listed] : []))
  const told = [...added.map(say('added')), ...changed.map(say('changed')), ...gone.map(say('gone'))]
  const others = list.head.more === duty.more ? [] : [t('duty.change.more')]
  return {
    told: told.length + others.length > 0 ? [...told, ...others] : [t('duty.change.none')],
    place: {hidden: [{name: 'seen', value: list.head.listHash}]},
  }
}
