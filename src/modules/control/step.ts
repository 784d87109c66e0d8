// Every change here is one small form on a page of its own.
import {z} from 'zod'
import {
  type Ability,
  type Action,
  can,
  type Deps,
  type Reader,
  type Subject,
  type Translate,
  type Tx,
  transact,
} from '#core'
import {forbidden, notFound} from '#lib'
import {provinceFor} from '#modules/duties'
import {formatDay} from '#thai'
import {
  type Crumb,
  type Ctx,
  callerOf,
  type FieldDefinition,
  type FormValues,
  fieldsIn,
  formPage,
  formRoute,
  optionsOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {controlPath, routesTo} from './control.ts'

/** `record`: where the form came from, if not from the first page. `words`: values for its lead. */
type Form = {
  record?: {label: string; href: string}
  fields?: FieldDefinition[]
  values?: FormValues
  version?: number
  words?: Record<string, string>
}

type Step<It> = {
  path: string
  /** Its words are `control.step.<name>`: title, lead, verb and said. */
  name: string
  /** @throws Refusal not-found, forbidden */
  find(ctx: Ctx): Promise<It>
  form(it: It, t: Translate, ctx: Ctx): Form | Promise<Form>
  /** @returns the address to go to */
  act(tx: Tx, it: It, body: Ctx['state']['body'], version: number): Promise<string>
  created?: true
}

export const firstCrumb = (t: Translate): Crumb => ({label: t('control.nav'), href: controlPath})

const versionIn = z.coerce.number().int().catch(0)

export function stepRoute<It>(router: Routes, deps: Deps, {path, name, find, form, act, created}: Step<It>): void {
  const key = (word: string) => `control.step.${name}.${word}`
  formRoute(router, {
    path,
    async show(ctx, formState) {
      const t = translatorFor(ctx)
      const {record, fields = [], values, version, words: labels} = await form(await find(ctx), t, ctx)
      const place = {
        title: t(key('title')),
        above: [firstCrumb(t), ...(record ? [record] : [])],
        lead: t(key('lead'), labels),
        verb: t(key('verb')),
        action: ctx.path,
        back: record?.href ?? controlPath,
        ...(version === undefined ? {} : {version}),
      }
      show(ctx, deps, 'form', formPage(place, fields, formState, t, values), formState.status)
    },
    async submit(ctx) {
      const it = await find(ctx)
      const {body} = ctx.state
      const location = await transact(deps, callerOf(ctx), (tx) => act(tx, it, body, versionIn.parse(body.version)))
      return {location, flash: {key: key('said')}, ...(created && {created})}
    },
  })
}

type Entity<Row> = {one(db: Reader, ability: Ability, id: string): Promise<Row | undefined>}

/** Finds the record of an address for whoever may do this with it. */
export const finder =
  <Row extends object, S extends Subject>({db}: Deps, entity: Entity<Row>, subject: S, action: Action<S>) =>
  async (ctx: Ctx): Promise<Row> => {
    const {ability} = ctx.state.caller
    const row = await entity.one(db, ability, String(ctx.params.id))
    if (!row) throw notFound()
    if (!can(ability, action, subject, row)) throw forbidden()
    return row
  }

export const editableProvince =
  ({db}: Deps, subject: 'ControlReport' | 'RiskPlan') =>
  async (ctx: Ctx): Promise<string> => {
    const unitId = await provinceFor(db, ctx.state.caller.ability)
    if (!unitId || !can(ctx.state.caller.ability, 'edit', subject, {unitId})) throw notFound()
    return unitId
  }

export const field = fieldsIn('control')

export const passage = (name: string, more: Parameters<typeof field>[2] = {}) =>
  field(name, 'textarea', {max: 2000, rows: 3, ...more})

export const radios = (name: string, values: readonly string[], t: Translate, text = `control.${name}`) =>
  field(name, 'radios', {options: optionsOf(values, text, t)})

/** The columns of a row as a form shows them. */
export const valuesOf = (row: object): FormValues =>
  Object.fromEntries(
    Object.entries(row).map(([name, is]) => [
      name,
      is === null ? '' : name.endsWith('On') ? formatDay(is, 'th', 'numeric') : String(is),
    ]),
  )

export function proposalFields(t: Translate): Pick<Form, 'fields' | 'values'> {
  const options = routesTo('decision').map(({id, label}) => ({value: id, label: t(label)}))
  return {fields: [field('route', 'radios', {options}), passage('note', {optional: true})], values: {route: 'line'}}
}
