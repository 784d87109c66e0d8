import {z} from 'zod'
import {can, type Deps, type Translate} from '#core'
import {notFound} from '#lib'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  changing,
  type FieldDefinition,
  type FormPlace,
  type FormState,
  type FormValues,
  field,
  formPage,
  formRoute,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {optionalThaiDate, readForm, requiredText, ticked} from '#web/fields'
import {itemsOf, provinceFor} from '../duty.store.ts'
import {type DutyKind, dutiesPath, dutyKinds, dutyPath, dutySubject} from '../duty.ts'
import {dutyForms, reasonFields} from '../forms.ts'
import {assignItems} from '../item/item.actions.ts'
import {ownerOptions, possibleOwners} from '../item/owner.store.ts'
import {standingOfYear} from '../item/standing.store.ts'
import {isOrphan} from '../item/standing.ts'
import {differences, listFor} from '../list/list.ts'
import {type OpenedYear, openedYear} from './opened.ts'
import {closeDuty, hindrancesOf, openDuty, reopenDuty, takeOverList} from './year.actions.ts'

const version = z.coerce.number().int().catch(0)
const change = changing(async (ctx, deps) => (await openedYear(ctx, deps, 'edit')).duty, dutyPath, 'duty.said.')

type Form = {fields?: FieldDefinition[]; values?: FormValues; place?: Partial<FormPlace>; told?: string[]}

const wordsOf = (name: string, t: Translate) => ({
  title: t(`duty.way.${name}`),
  lead: t(`duty.lead.${name}`),
  verb: t(`duty.way.${name}`),
})

/** A form at the year's address; `told` stands above it. */
const shown = (deps: Deps, name: string, of: (opened: OpenedYear) => Promise<Form>) => ({
  path: `${dutyPath(':id')}/${name}`,
  async show(ctx: Ctx, formState: FormState) {
    const opened = await openedYear(ctx, deps, 'edit')
    const {duty, t, above} = opened
    const {fields = [], values, place, told = []} = await of(opened)
    const back = dutyPath(duty.id)
    const usual = {...wordsOf(name, t), above, action: `${back}/${name}`, back}
    const page = formPage({...usual, ...place}, fields, formState, t, values)
    const notice = {tone: 'attention', title: null, text: null, items: told.map((text) => ({text, href: null}))}
    const refused = page.refused ?? (told.length > 0 && formState.problems.length === 0 ? notice : null)
    show(ctx, deps, 'form', {...page, refused}, formState.status)
  },
})

export function yearFormRoutes(router: Routes, deps: Deps): void {
  const form = dutyForms(router, deps, 'duty')
  const thisYear = () => fiscalYearOf(deps.clock.today())
  const openingFields = (kinds: readonly DutyKind[]) => ({
    kind: field.radios(kinds, 'duty.kind'),
    fiscalYear: field.integer(2560, thisYear() + 1),
    copy: field.checkbox({label: 'duty.copy', help: 'duty.copyHelp', optional: true}),
  })
  form('new', {
    path: dutyPath('new'),
    load: (ctx) => editableKinds(ctx, deps),
    page: (_, t) => wordsOf('new', t),
    fields: openingFields(dutyKinds),
    adapt: ({kinds}) => openingFields(kinds),
    values: ({kinds}, ctx) => ({
      kind: queryOf(ctx).kind ?? kinds[0],
      fiscalYear: queryOf(ctx).year ?? thisYear(),
      copy: true,
    }),
    run: (tx, {unitId}, input) => openDuty(tx, deps, {...input, unitId}),
    redirect: dutyPath,
    flash: () => ({key: 'duty.said.opened'}),
    created: true,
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
  form('reopening', {
    path: `${dutyPath(':id')}/reopening`,
    load: (ctx) => openedYear(ctx, deps, 'edit'),
    page: (_, t) => wordsOf('reopening', t),
    fields: reasonFields(),
    version: ({duty}) => duty.version,
    run: (tx, {duty}, {reason}, {version}) => reopenDuty(tx, duty.id, version, reason),
    flash: () => ({key: 'duty.said.reopened'}),
  })
}

async function editableKinds(ctx: Ctx, {db}: Deps) {
  const {ability} = ctx.state.caller
  const unitId = (await provinceFor(db, ability)) ?? ''
  const kinds = dutyKinds.filter((kind) => can(ability, 'edit', dutySubject, {unitId, kind}))
  if (kinds.length === 0) throw notFound()
  return {unitId, kinds, above: [{label: translatorFor(ctx)('duty.many'), href: dutiesPath}]}
}

async function ownersForm({deps: {db, clock}, duty}: OpenedYear): Promise<Form> {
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

async function listForm({deps, duty, t}: OpenedYear): Promise<Form> {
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
