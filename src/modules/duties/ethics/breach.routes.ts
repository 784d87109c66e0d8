// Breaches of conduct that are no offence, each with one of the three measures.

import {z} from 'zod'
import {can, canSome, type Deps, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {officialPath} from '#modules/personnel'
import {formatDay} from '#thai'
import {
  type Ctx,
  callerOf,
  type FormState,
  fieldsIn,
  formPage,
  formRoute,
  listPage,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {choice, optionalText, readForm, requiredText, thaiDate} from '#web/fields'
import {breaches, officialsNamed} from './ethics.store.ts'
import {type BreachTable, breachesPath, breachPath, breachSubject, measures, standardsOn} from './ethics.ts'

const field = fieldsIn('misconduct')

/** Whom the address is about, and the breach if it names one. @throws Refusal */
async function opened(ctx: Ctx, {db, clock}: Deps) {
  const {ability} = ctx.state.caller
  const {id, official} = ctx.params
  const row = id ? await breaches.one(db, ability, id) : undefined
  const officialId = row?.officialId ?? official ?? ''
  const who = (await officialsNamed(db, [officialId])).get(officialId)
  const of = {officialId, unitId: row?.unitId ?? who?.unitId ?? ''}
  if (!who || !can(ability, 'edit', breachSubject, of)) throw row ? forbidden() : notFound()
  return {
    row,
    of,
    name: who.name,
    standards: [...new Set([...standardsOn(clock.today()).standards, row?.standard ?? []].flat())],
  }
}

export function breachRoutes(router: Routes, deps: Deps): void {
  router.get(breachesPath, (ctx) => showList(ctx as Ctx, deps))
  router.get(breachPath(':id'), async (ctx) => {
    const row = await breaches.one(deps.db, ctx.state.caller.ability, String(ctx.params.id))
    if (!row) throw notFound()
    ctx.status = 303
    ctx.redirect(`${officialPath(row.officialId)}#misconduct`)
  })
  for (const path of [`${breachesPath}/of/:official`, `${breachPath(':id')}/edit`])
    formRoute(router, {
      path,
      show: (ctx, formState) => showForm(ctx, deps, formState),
      submit: (ctx) => submit(ctx, deps),
    })
}

async function submit(ctx: Ctx, deps: Deps) {
  const {row, of, standards} = await opened(ctx, deps)
  const input = z.object({
    standard: choice(standards),
    what: requiredText(4000),
    measure: choice(measures),
    orderedBy: requiredText(240),
    orderedOn: thaiDate().refine((day) => day <= deps.clock.today(), 'ethics.dayAhead'),
    result: optionalText(2000),
    reason: optionalText(2000),
    version: z.coerce.number().catch(0),
  })
  const {version, reason, ...values} = readForm(input, ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    if (row) {
      const held = await breaches.lockForUpdate(tx, row.id, 'edit', version)
      await breaches.change(tx, held, {...values, reason, retractedOn: reason && (held.retractedOn ?? tx.today)})
    } else await breaches.add(tx, 'edit', {...values, ...of})
    return breachesPath
  })
  return {location, flash: {key: 'dutyItem.said'}}
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {row, of, name, standards} = await opened(ctx, deps)
  const t = translatorFor(ctx)
  const options = measures.map((value) => ({value, label: t(`misconduct.measure.${value}`)}))
  const fields = [
    field('standard', 'radios', {options: standards.map((value) => ({value, label: value}))}),
    field('what', 'textarea', {max: 4000}),
    field('measure', 'radios', {options, help: 'misconduct.measureHelp'}),
    field('orderedBy', 'text', {max: 240}),
    field('orderedOn', 'date'),
    field('result', 'textarea', {optional: true, max: 2000}),
    ...(row ? [field('reason', 'textarea', {optional: true, max: 2000, help: 'misconduct.reasonHelp'})] : []),
  ]
  const place = {
    title: t('misconduct.one'),
    above: [{label: name, href: officialPath(of.officialId)}],
    lead: t('misconduct.lead', {name}),
    verb: t('dutyItem.save'),
    action: ctx.path,
    back: officialPath(of.officialId),
    ...(row && {version: row.version}),
  }
  const {version: _, ...values} = {...row, orderedOn: row && formatDay(row.orderedOn, 'th', 'numeric')}
  show(ctx, deps, 'form', formPage(place, fields, formState, t, values), formState.status)
}

async function showList(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  if (!canSome(caller.ability, 'read', breachSubject)) throw notFound()
  const rows = await breaches.all(deps.db, caller.ability).orderBy('orderedOn', 'desc').execute()
  const named = await officialsNamed(
    deps.db,
    rows.map(({officialId}) => officialId),
  )
  const keeps = canSome(caller.ability, 'edit', breachSubject)
  const find = {label: t('misconduct.find'), href: '/personnel/officials'}
  const place = {
    title: t('misconduct.many'),
    crumbs: [{label: t('misconduct.many'), href: null}],
    ...(keeps && {lead: t('misconduct.how')}),
    empty: {why: t('misconduct.none'), todo: null, action: keeps ? find : null},
  }
  const items = rows.map(({id, officialId, standard, measure, orderedOn, retractedOn}) => ({
    ...{id, measure, orderedOn, retractedOn},
    href: `${officialPath(officialId)}#misconduct`,
    name: named.get(officialId)?.name ?? '',
    under: standard,
  }))
  type Row = Pick<BreachTable, 'measure' | 'orderedOn' | 'retractedOn'>
  const columns = [
    {
      label: 'misconduct.field.measure',
      of: (row: Row) => t(row.retractedOn ? 'misconduct.retracted' : `misconduct.measure.${row.measure}`),
    },
    {label: 'misconduct.field.orderedOn', of: (row: Row) => formatDay(row.orderedOn, lang, 'short')},
  ]
  show(ctx, deps, 'list', listPage(place, 'misconduct.field.officialId', items, columns, t))
}
