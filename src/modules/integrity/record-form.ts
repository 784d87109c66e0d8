// Small forms that each change one record: where they stand, when they are offered, and how they are sent.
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
import {conflict, forbidden, notFound, type Problem} from '#lib'
import {type Day, formatDay} from '#thai'
import {
  type Crumb,
  type Ctx,
  callerOf,
  type FieldDefinition,
  type FormValues,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {problemAt} from '#web/fields'

export type Sent = Pick<Ctx['state'], 'body' | 'uploads'>

type Row = {id: string; version: number}

/** Its words are `<words>.form.<name>`: title, lead, verb and said. */
export type RecordForm<R, S extends Subject> = {
  action: Action<S>
  isOpen(row: R): boolean
  fields(row: R, t: Translate, deps: Deps): FieldDefinition[] | Promise<FieldDefinition[]>
  /** Its field for a day, which begins as today. */
  today?: string
  act(tx: Tx, row: R, sent: Sent, deps: Deps): Promise<void>
}

export type RecordForms<R, S extends Subject> = {
  subject: S
  words: string
  rows: {
    one(db: Reader, ability: Ability, id: string): Promise<R | undefined>
    lockForUpdate(tx: Tx, id: string, action: Action<S>, version: number | null): Promise<R>
  }
  address(id: string): string
  /** The pages above its forms. The last is where they lead back to. */
  above(row: R, t: Translate): Crumb[]
  /** What exactly a form is about, said before its own words. */
  about(row: R, t: Translate): string
  forms: Record<string, RecordForm<R, S>>
}

/** The forms that this reader can use now. */
export const linksOf = <R extends Row, S extends Subject>(
  of: RecordForms<R, S>,
  row: R,
  ability: Ability,
  t: Translate,
) =>
  Object.entries(of.forms)
    .filter(([, {action, isOpen}]) => isOpen(row) && can(ability, action, of.subject, row))
    .map(([name]) => ({name, label: t(`${of.words}.form.${name}.title`), href: `${of.address(row.id)}/${name}`}))

/** @throws Refusal not-found */
export async function requestedRow<R, S extends Subject>(
  {rows}: Pick<RecordForms<R, S>, 'rows'>,
  ctx: Ctx,
  {db}: Deps,
): Promise<R> {
  const row = await rows.one(db, ctx.state.caller.ability, String(ctx.params.id))
  if (!row) throw notFound()
  return row
}

export const versionSent = ({body}: Pick<Sent, 'body'>): number => Number(body.version) || 0

export function recordFormRoutes<R extends Row, S extends Subject>(
  router: Routes,
  deps: Deps,
  of: RecordForms<R, S>,
): void {
  const backOf = (row: R, t: Translate) => of.above(row, t).at(-1)?.href ?? ''
  for (const [name, form] of Object.entries(of.forms)) {
    const keyPrefix = `${of.words}.form.${name}`
    formRoute(router, {
      path: `${of.address(':id')}/${name}`,
      async show(ctx, formState) {
        const row = await requestedRow(of, ctx, deps)
        const t = translatorFor(ctx)
        if (!can(ctx.state.caller.ability, form.action, of.subject, row)) throw forbidden()
        if (formState.values === null && !form.isOpen(row)) throw conflict('gift.problem.movedOn')
        const place = {
          title: t(`${keyPrefix}.title`),
          above: of.above(row, t),
          lead: `${of.about(row, t)} · ${t(`${keyPrefix}.lead`)}`,
          verb: t(`${keyPrefix}.submit`),
          action: `${of.address(row.id)}/${name}`,
          back: backOf(row, t),
          version: row.version,
        }
        const values: FormValues =
          form.today && formState.values === null ? {[form.today]: typedDay(deps.clock.today())} : {}
        show(
          ctx,
          deps,
          'form',
          formPage(place, await form.fields(row, t, deps), formState, t, values),
          formState.status,
        )
      },
      async submit(ctx) {
        const location = await transact(deps, callerOf(ctx), async (tx) => {
          const row = await of.rows.lockForUpdate(tx, String(ctx.params.id), form.action, versionSent(ctx.state))
          if (!form.isOpen(row)) throw conflict('gift.problem.movedOn')
          await form.act(tx, row, ctx.state, deps)
          return backOf(row, translatorFor(ctx))
        })
        return {location, flash: {key: `${keyPrefix}.said`}}
      },
    })
  }
}

export const typedDay = (day: Day): string => formatDay(day, 'th', 'numeric')

/** What is wrong with the day on which something was done. */
export function dayProblems(field: string, day: Day | null | undefined, today: Day, earliest?: Day | null): Problem[] {
  if (!day) return []
  if (day > today) return [problemAt(field, 'gift.problem.notYet')]
  return earliest && day < earliest ? [problemAt(field, 'gift.problem.tooEarly', {day: earliest})] : []
}

/** For the partial `facts`; what has no value is left out. */
export const factsOf = (keyPrefix: string, values: Record<string, string | null>, t: Translate) =>
  Object.entries(values).flatMap(([name, value]) =>
    value ? [{label: t(`${keyPrefix}.field.${name}`), value, href: null, note: null}] : [],
  )
