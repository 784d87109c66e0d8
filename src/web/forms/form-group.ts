// Serves a declared form: load and authorise, show, validate, run in a transaction, redirect.
import {z} from 'zod'
import {type Ability, type Deps, type Reader, type Translate, type Tx, transact} from '#core'
import type {Message, Problem} from '#lib'
import type {Ctx} from '../http/context.ts'
import type {Routes} from '../http/router.ts'
import {type Crumb, show, translatorFor} from '../rendering/page.ts'
import {
  type Adapted,
  type Fields,
  type Input,
  jsonSchemaOf,
  type Present,
  readInput,
  typedValues,
  widgetsOf,
} from './field-set.ts'
import {type FormPlace, formPage} from './form-page.ts'
import {callerOf, formRoute} from './form-route.ts'

type Awaitable<T> = T | Promise<T>

/** What the forms of one kind of record share. */
type Group<Base> = {
  /** The prefix of its message keys. */
  messages: string
  /** The prefix of a form's messages `title`, `lead`, `verb` and `said`, if it is not `<messages>.form.<name>`. */
  keyOf?(name: string): string
  /** The pages above a form. Cancelling and saving lead to the last. */
  above(record: Base, t: Translate): Crumb[]
}

type Form<Loaded, F extends Fields, Result, R = NoInfer<Loaded>> = {
  path: string
  /** Where the form is sent, if that is another path. */
  postTo?: string
  /** Runs first, for GET and POST alike. @throws Refusal not-found, forbidden */
  load(ctx: Ctx): Promise<Loaded>
  /** Every field that the form can have; none for a mere confirmation. */
  fields?: F
  /** Replaces the fields whose choices, limits or presence depend on the record. */
  adapt?(record: R, ctx: Ctx): Awaitable<Adapted<NoInfer<F>>>
  /** What the form shows at first, as it is stored: days as `YYYY-MM-DD`, money in satang. */
  values?(record: R, ctx: Ctx): Awaitable<object>
  /** The version that the form shows. `run` is given the one that comes back, and compares it under its lock. */
  version?(record: R): Awaitable<number>
  /** Values for the message `lead`. */
  lead?(record: R, t: Translate): Awaitable<Message['values']>
  /** Replaces what the messages and `above` give. */
  page?(record: R, t: Translate): Awaitable<Partial<FormPlace>>
  /** Rules over several fields. A field that is wrong in itself is undefined here. */
  check?(input: Partial<Input<NoInfer<F>>>, record: R): readonly Problem[]
  /** The change. It checks the permission again, on the locked row. `version` is 0 if none was sent. */
  run(tx: Tx, record: R, input: Input<NoInfer<F>>, version: number): Promise<Result>
  /** Where saving leads, if not back. */
  redirect?(result: Result, record: R): string
  /** The message shown there, if it is not `said`. */
  flash?(result: Result, record: R): Message
  /** A program is answered with 201. */
  created?: true
}

const versionSchema = z.coerce.number().int().catch(0)

const filledIn = (path: string, {params}: Ctx) =>
  path.replace(/:(\w+)/g, (_, name: string) => encodeURIComponent(params[name] ?? ''))

/** @returns a function that adds the two routes of a form, given its name and its declaration */
export const formGroup =
  <Base>(router: Routes, deps: Deps, group: Group<Base>) =>
  <R extends Base, F extends Fields = Record<never, never>, Result = unknown>(
    name: string,
    form: Form<R, F, Result>,
  ): void => {
    const key = group.keyOf?.(name) ?? `${group.messages}.form.${name}`
    const postTo = form.postTo ?? form.path
    const fieldsFor = async (record: R, ctx: Ctx) => ({...form.fields, ...(await form.adapt?.(record, ctx))}) as Present
    const backOf = (record: R, t: Translate) => group.above(record, t).at(-1)?.href ?? '/'

    async function placeOf(record: R, ctx: Ctx, t: Translate): Promise<FormPlace> {
      const own = await form.page?.(record, t)
      return {
        title: own?.title ?? t(`${key}.title`),
        lead: own?.lead ?? t(`${key}.lead`, await form.lead?.(record, t)),
        verb: own?.verb ?? t(`${key}.verb`),
        above: group.above(record, t),
        action: filledIn(postTo, ctx),
        back: backOf(record, t),
        ...(form.version && {version: await form.version(record)}),
        ...own,
      }
    }

    formRoute(router, {
      path: form.path,
      action: postTo,
      takes: () => jsonSchemaOf(form.fields ?? {}),
      async show(ctx, formState) {
        const record = await form.load(ctx)
        const t = translatorFor(ctx)
        const widgets = widgetsOf(await fieldsFor(record, ctx), group.messages, t)
        const values = typedValues(widgets, (await form.values?.(record, ctx)) ?? {})
        show(
          ctx,
          deps,
          'form',
          formPage(await placeOf(record, ctx, t), widgets, formState, t, values),
          formState.status,
        )
      },
      async submit(ctx) {
        const record = await form.load(ctx)
        const fields = await fieldsFor(record, ctx)
        let flash: Message = {key: `${key}.said`}
        // validated inside the transaction, so that a form that is sent twice leads to where it led the first time
        const location = await transact(deps, callerOf(ctx), async (tx) => {
          const input = readInput<Input<F>>(fields, ctx.state, (read) => form.check?.(read, record) ?? [])
          const result = await form.run(tx, record, input, versionSchema.parse(ctx.state.body.version))
          flash = form.flash?.(result, record) ?? flash
          return form.redirect?.(result, record) ?? backOf(record, translatorFor(ctx))
        })
        return {location, flash, ...(form.created && {created: true})}
      },
    })
  }

type Entity<Row, Action> = {require(db: Reader, ability: Ability, id: string, action: Action): Promise<Row>}

/** A `load` for the record that `:id` names, for those who may do this with it. */
export const loadById =
  <Row, Action>({db}: Deps, entity: Entity<Row, Action>, action: NoInfer<Action>) =>
  (ctx: Ctx): Promise<Row> =>
    entity.require(db, ctx.state.caller.ability, String(ctx.params.id), action)
