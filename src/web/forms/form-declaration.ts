// What a module declares of its forms. `formGroup` serves them.
import type {Reader, Translate, Tx} from '#core'
import type {Message, Problem} from '#lib'
import type {Ctx} from '../http/context.ts'
import type {Crumb, Page} from '../rendering/page.ts'
import type {Consequence} from './ask-back.ts'
import type {Adapted, Fields, Input, WidgetChanges} from './field-set.ts'
import type {FormModel} from './form.ts'
import type {FormPlace, formPage} from './form-page.ts'
import type {FormState} from './form-route.ts'

type Awaitable<T> = T | Promise<T>

/** What the forms of one kind of record share. */
export type Group<Base> = {
  /** The prefix of its message keys. */
  messages: string
  /** The prefix of a form's messages `title`, `lead`, `submit` and `said`, if it is not `<messages>.form.<name>`. */
  keyOf?(name: string): string
  /** The key of the message after saving, if it is not `said` under that prefix. */
  flashOf?(name: string): string
  /** For the forms that have no `load` of their own. */
  load?(ctx: Ctx): Awaitable<Base>
  /** The pages above a form. */
  above?(record: Base, t: Translate): Crumb[]
  /** Where cancelling and saving lead, if not to the last page above. */
  back?(record: Base): string
}

/** What a change is given beside its input. `version` is 0 if none was sent; `param` reads a part of the path. */
export type Submission = {version: number; param(name: string): string; ctx: Ctx}

/** What a form's own template is made from. `page` is the view model that the form would have without it. */
export type ShownForm = {form: FormModel; state: FormState; page(): Promise<ReturnType<typeof formPage>>}

/** A form has a `path`, and `postTo` if it is sent to another. A button on some other page has only `postTo`. */
type Paths = {path: string; postTo?: string} | {path?: undefined; postTo: string}

type Change<R, I, Result> =
  | {
      /** The change, in a transaction. It checks permission, state and version again, on the locked row. */
      run(tx: Tx, record: R, input: I, submission: Submission): Promise<Result>
    }
  | {
      /** In place of `run`, for a change that needs no transaction or opens its own, as after slow work on a file. */
      handle(record: R, input: I, submission: Submission): Promise<Result>
    }

/** The steps are in the order in which they run. */
type Steps<Loaded, F extends Fields, Result, R> = {
  /** Runs first, for GET and POST alike. @throws Refusal not-found, forbidden */
  load?(ctx: Ctx): Awaitable<Loaded>
  /** The path of a page that is shown in place of the form, if there is one for this reader now. */
  elsewhere?(record: R, ctx: Ctx): Awaitable<string | {location: string; flash: Message} | null>
  /**
   * Refuses to open the form while the record's state does not allow the change. It does not run for a refused POST,
   * so that what was typed comes back. @throws Refusal conflict
   */
  requireOpen?(record: R, ctx: Ctx): Awaitable<unknown>
  /** Every field that the form can have; none for a mere confirmation. */
  fields?: F
  /** The prefix of the fields' labels, if it is not the group's `messages`. */
  messages?: string
  /** Replaces the fields whose validation or presence depends on the record. */
  adapt?(record: R, ctx: Ctx): Awaitable<Adapted<NoInfer<F>>>
  /** Changes only how fields are shown, such as the choices that are read from the database. Null hides a field. */
  widgets?(record: R, t: Translate, ctx: Ctx, state: FormState): Awaitable<WidgetChanges<NoInfer<F>>>
  /** What the form shows at first, as it is stored: days as `YYYY-MM-DD`, money in satang. */
  values?(record: R, ctx: Ctx): Awaitable<object | null | undefined>
  /** Suggestions in a new form, over `values`. A refused form does not list them as what somebody else has saved. */
  suggest?(record: R, ctx: Ctx): Awaitable<object | null | undefined>
  /** The version that the form shows. The change is given the one that comes back, and compares it under its lock. */
  version?(record: R): Awaitable<number | undefined>
  /**
   * Saves an outdated page without asking, if somebody else has changed only other fields than this person. It is for
   * forms that edit a record, and never for an approval, a signature or another decision on the record as it was read.
   */
  merges?: boolean
  /** A POST without a version is refused as invalid. Otherwise it counts as version 0. */
  requireVersion?: true
  /** The prefix of the messages `title`, `lead`, `submit` and `said`, where forms of several groups share them. */
  wording?: string
  /** Values for the message `lead`. */
  lead?(record: R, t: Translate, ctx: Ctx): Awaitable<Message['values']>
  /** Replaces what the messages and `above` give. */
  page?(record: R, t: Translate, ctx: Ctx): Awaitable<Partial<FormPlace>>
  /** The template, if it is not `form`. */
  view?: string | ((record: R) => Awaitable<string>)
  /** The view model, if it is not that of a plain form. */
  model?(record: R, shown: ShownForm, ctx: Ctx): Awaitable<Page>
  /** A checkbox such as 'remove'. When it is ticked nothing is validated, so the change must use no other field. */
  uncheckedIf?: keyof NoInfer<F>
  /** Rules over several fields. A field that is wrong in itself is undefined here. */
  check?(input: Partial<Input<NoInfer<F>>>, record: R, ctx: Ctx): Awaitable<readonly Problem[]>
  /** A field that a second button sends. The form is then validated and shown again as typed, and nothing is saved. */
  previewIf?: keyof NoInfer<F>
  /** What a person is asked once before valid input is saved. */
  questions?(record: R, input: Input<NoInfer<F>>, ctx: Ctx): Awaitable<readonly Message[]>
  /** What depends on the record. It is read before and after `run`, and what differs is shown before anything is saved. */
  follows?(db: Reader, record: R, t: Translate): Promise<readonly Consequence[]>
  /** Where saving leads, if not back. */
  redirect?(result: NoInfer<Result>, record: R, ctx: Ctx): string
  /** The message shown there, or its key, if it is not the group's. Null for none. */
  flash?: string | null | ((result: NoInfer<Result>, record: R) => Message | string | null)
  /** A program is answered with 201. */
  created?: true
  /** Answers in place of the redirect, with a file or with what is shown only once. A repeated POST is redirected. */
  respond?(result: NoInfer<Result>, record: R, ctx: Ctx): Awaitable<void>
}

export type Form<Loaded, F extends Fields, Result> = Paths &
  Steps<Loaded, F, Result, NoInfer<Loaded>> &
  Change<NoInfer<Loaded>, Input<NoInfer<F>>, Result>
