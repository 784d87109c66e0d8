import {type Action, can, type Deps, type Tx, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {filesFor} from '#services/files'
import {readSetting} from '#services/settings'
import {addDays, formatDay} from '#thai'
import {
  type Ctx,
  callerOf,
  changing,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {pictureFields} from '../field/pictures.ts'
import {listsOn} from '../lists.ts'
import {placeOf} from '../matter/matter.page.ts'
import {matterCrumbs, matterPath} from '../matter/matter.ts'
import {changeMatter, openMatter} from '../matter/opened.ts'
import * as act from './outing.actions.ts'
import {outingCrumbs, outingName} from './outing.page.ts'
import {outings, outingsBetween, takenAt} from './outing.store.ts'
import {mobilePath, type OutingTable, outingPath, outingSubject, servedIn, serviceField, servicesFor} from './outing.ts'

/** The outing of the address. @throws Refusal not-found; forbidden */
export async function openOuting(ctx: Ctx, {db}: Deps, action: Action<'Outing'> = 'edit'): Promise<OutingTable> {
  const {ability} = ctx.state.caller
  const outing = await outings.one(db, ability, String(ctx.params.id))
  if (!outing) throw notFound()
  if (!can(ability, action, outingSubject, outing)) throw forbidden()
  return outing
}

async function ownProvince(ctx: Ctx, {db}: Deps): Promise<string> {
  const unitId = await provinceUnit(db)
  if (unitId === null || !can(ctx.state.caller.ability, 'edit', outingSubject, {unitId})) throw notFound()
  return unitId
}

type Shown = {fields: FieldDefinition[]; values: Record<string, string>}
type Form = {
  shown(outing: OutingTable, ctx: Ctx, deps: Deps): Promise<Shown>
  act(tx: Tx, id: string, sent: Ctx['state']): Promise<void>
}

const worded = (name: keyof typeof act.longest) => ({name, label: `outing.field.${name}`, max: act.longest[name]})
const onDay: FieldDefinition = {name: 'onDay', kind: 'date', label: 'outing.field.onDay'}
const why: FieldDefinition = {...worded('why'), kind: 'textarea', rows: 3}

async function planShown(outing: OutingTable | null, _: Ctx, {db, clock}: Deps): Promise<Shown> {
  const options = act.placesFor(await listsOn(db, clock.today()), outing).map((value) => {
    const [district = null, subdistrict = null] = value.split(' ')
    return {value, label: placeOf({district, subdistrict, spot: null})}
  })
  const fields: FieldDefinition[] = [
    onDay,
    {name: 'place', kind: 'select', label: 'outing.field.subdistrict', options},
    {...worded('villages'), kind: 'text', help: 'outing.help.villages'},
    {...worded('officers'), kind: 'textarea', help: 'outing.help.officers'},
  ]
  if (!outing) return {fields, values: {}}
  const {villages, officers, district, subdistrict} = outing
  const day = formatDay(outing.onDay, 'th', 'numeric')
  return {fields, values: {onDay: day, place: `${district} ${subdistrict}`, villages, officers}}
}

async function reportShown(outing: OutingTable, ctx: Ctx, deps: Deps): Promise<Shown> {
  const today = deps.clock.today()
  if (ctx.method === 'GET') act.assertReportable(outing, today)
  const services = servicesFor(await readSetting(deps.db, 'centre.services', today), outing)
  const count = {kind: 'number', label: 'outing.count', optional: true} as const
  const counted = servedIn(outing).map(([service, people]) => [serviceField(service), String(people)])
  return {
    fields: [
      {name: 'people', kind: 'number', label: 'outing.field.people', help: 'outing.help.people'},
      ...services.map((service) => ({...count, name: serviceField(service), values: {service}})),
      {...worded('remarks'), kind: 'textarea', help: 'outing.help.remarks', optional: true},
      ...pictureFields(await filesFor(deps, outingSubject, outing.id, translatorFor(ctx))),
    ],
    values: {...Object.fromEntries(counted), people: String(outing.people ?? ''), remarks: outing.remarks ?? ''},
  }
}

const only = (fields: FieldDefinition[]) => async () => ({fields, values: {}})

const forms: Record<string, Form> = {
  edit: {shown: planShown, act: (tx, id, {body}) => act.correctOuting(tx, id, body)},
  postponement: {shown: only([onDay, why]), act: (tx, id, {body}) => act.postponeOuting(tx, id, body)},
  cancellation: {shown: only([why]), act: (tx, id, {body}) => act.cancelOuting(tx, id, body)},
  result: {shown: reportShown, act: act.reportOuting},
}

const changeOuting = changing(openOuting, outingPath, 'outing.said.')

export function outingFormRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: outingPath('new'),
    show: (ctx, formState) => showPlanning(ctx, deps, formState),
    submit: async (ctx) => {
      const unitId = await ownProvince(ctx, deps)
      const plan = async (tx: Tx) => outingPath(await act.planOuting(tx, unitId, ctx.state.body))
      return {location: await transact(deps, callerOf(ctx), plan), flash: {key: 'outing.said.new'}, created: true}
    },
  })
  for (const [name, form] of Object.entries(forms))
    formRoute(router, {
      path: `${outingPath(':id')}/${name}`,
      async show(ctx, formState) {
        const outing = await openOuting(ctx, deps)
        const t = translatorFor(ctx)
        const {fields, values} = await form.shown(outing, ctx, deps)
        const title = t(`outing.way.${name}`)
        const back = outingPath(outing.id)
        const {version} = outing
        const above = [...outingCrumbs(outing, t), {label: outing.villages, href: back}]
        const lead = outingName(outing, ctx.state.lang)
        const at = {title, above, lead, verb: title, action: `${back}/${name}`, back, version}
        show(ctx, deps, 'form', formPage(at, fields, formState, t, values), formState.status)
      },
      submit: (ctx) => changeOuting(ctx, deps, name, (tx, id) => form.act(tx, id, ctx.state)),
    })
  formRoute(router, {
    path: `${matterPath(':id')}/outing`,
    show: (ctx, formState) => showTie(ctx, deps, formState),
    submit: (ctx) => changeMatter(ctx, deps, 'outing.said.tie', (tx, id) => act.retie(tx, id, ctx.state.body)),
  })
}

async function showPlanning(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  await ownProvince(ctx, deps)
  const t = translatorFor(ctx)
  const title = t('outing.way.new')
  const above = [{label: t('outing.many'), href: mobilePath}]
  const at = {title, above, lead: t('outing.planLead'), verb: title, action: outingPath('new'), back: mobilePath}
  show(ctx, deps, 'form', formPage(at, (await planShown(null, ctx, deps)).fields, formState, t), formState.status)
}

const daysAround = 90

async function showTie(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {id, receivedOn, ...matter} = await openMatter(ctx, deps, 'edit')
  const t = translatorFor(ctx)
  const from = addDays(receivedOn, -daysAround)
  const to = addDays(receivedOn, daysAround)
  const there = await takenAt(deps.db, id)
  const near = await outingsBetween(deps.db, ctx.state.caller.ability, from, to)
  const offered = [
    ...(there ? [{...there, id: there.outingId}] : []),
    ...near.filter((it) => it.id !== there?.outingId),
  ]
  const options = offered.map((outing) => ({value: outing.id, label: outingName(outing, ctx.state.lang)}))
  const field = {name: 'mobile', kind: 'select', label: 'outing.takenAt', blank: 'outing.atNone', options} as const
  const title = t('outing.way.tie')
  const above = matterCrumbs({...matter, id}, t)
  const back = matterPath(id)
  const at = {title, above, lead: matter.title, verb: title, action: `${back}/outing`, back}
  show(ctx, deps, 'form', formPage(at, [field], formState, t, {mobile: there?.outingId ?? ''}), formState.status)
}
