// The types with which a module declares its forms. `formGroup` turns a declaration into routes.

import type {Reader, Translate, Tx} from '#core'
import type {Message, Problem} from '#lib'
import type {Ctx} from '../http/context.ts'
import type {Crumb, Page} from '../rendering/page.ts'
import type {LabelledDerivedValue} from './confirmation-questions.ts'
import type {FieldOverrides, Fields, Input, WidgetOverrides} from './field-set.ts'
import type {FormModel} from './form.ts'
import type {FormPageOptions, formPage} from './form-page.ts'
import type {FormState} from './form-route.ts'

type Awaitable<T> = T | Promise<T>

type AnyInput = Record<string, unknown>

/** Hooks that run in addition to the form's own hooks of the same names. */
export type FormPart<R> = {
  widgets(record: R): Promise<WidgetOverrides<Fields>>
  suggest(record: R): Promise<object>
  check(input: AnyInput, record: R): Promise<readonly Problem[]>
  questions(record: R, input: AnyInput): Promise<readonly Message[]>
}

/** The hooks that show proposed texts in their fields. They run in addition to the form's own hooks of the same names. */
export type FormProposals<R> = {
  values(record: R, ctx: Ctx): Promise<object>
  widgets(record: R, t: Translate, ctx: Ctx): Promise<WidgetOverrides<Fields>>
  check(input: AnyInput, record: R, ctx: Ctx): Promise<readonly Problem[]>
}

/** The options shared by all forms of one record type. */
export type FormGroupOptions<Base> = {
  /** The prefix of the group's message keys. */
  messages: string
  /**
   * Returns the key prefix of a form's messages `title`, `lead`, `submit` and `said` (the success message). The default
   * is `<messages>.form.<name>`.
   */
  keyOf?(name: string): string
  /**
   * Returns the message key of a form's success message. The default is `<prefix>.said`, where the prefix comes from
   * `keyOf`.
   */
  flashOf?(name: string): string
  /** Loads the record for forms that have no `load` of their own. */
  load?(ctx: Ctx): Awaitable<Base>
  /** Returns the breadcrumbs that lead to the form. */
  above?(record: Base, t: Translate): Crumb[]
  /** Returns the path to go to after cancelling or saving. The default is the last breadcrumb. */
  back?(record: Base): string
}

/**
 * The request details passed to a form's `run` or `handle`. `version` is 0 if none was submitted, and `param` reads a
 * path parameter. `answers` is set only if an API operation submits the form.
 */
export type FormSubmissionContext = {
  version: number
  param(name: string): string
  ctx: Ctx
  answers?: Readonly<Record<string, string>> | undefined
}

/** The data from which a form builds a custom view model. `page` returns the default view model. */
export type FormViewContext = {form: FormModel; state: FormState; page(): Promise<ReturnType<typeof formPage>>}

/**
 * A form is shown at `path`, and needs `postTo` only if it is submitted to another path. A button without a page of its
 * own has only `postTo`.
 */
type Paths = {path: string; postTo?: string} | {path?: undefined; postTo: string}

type Change<R, I, Result> =
  | {
      /** Performs the change in a transaction. It must check permission, status and version again on the locked row. */
      run(tx: Tx, record: R, input: I, submission: FormSubmissionContext): Promise<Result>
    }
  | {
      /**
       * Replaces `run` for a change that needs no transaction or opens its own, for example after slow file processing.
       */
      handle(record: R, input: I, submission: FormSubmissionContext): Promise<Result>
    }

/** The options and hooks of a form, listed in the order in which they are used. */
type Steps<Loaded, F extends Fields, Result, R> = {
  /**
   * Loads the record and checks access. Runs first, for both GET and POST.
   * @throws Refusal not-found, forbidden
   */
  load?(ctx: Ctx): Awaitable<Loaded>
  /** Returns a path to redirect the user to instead of showing the form, or null to show the form. */
  elsewhere?(record: R, ctx: Ctx): Awaitable<string | {location: string; flash: Message} | null>
  /**
   * Prevents the form from opening if the record's status does not allow the change. It is skipped when a rejected POST
   * is shown again, so that the user's input is not lost.
   * @throws Refusal conflict
   */
  requireOpen?(record: R, ctx: Ctx): Awaitable<unknown>
  /** Every field that the form can have; none for a mere confirmation. */
  fields?: F
  /** A shared part, whose hooks run in addition to the form's own. */
  part?: FormPart<R>
  /** The fields that Mukda fills in from other records, as built by `createFormProposals`. */
  proposes?: FormProposals<R>
  /** The prefix of the fields' labels, if it is not the group's `messages`. */
  messages?: string
  /** Replaces the fields whose validation or presence depends on the record. */
  adapt?(record: R, ctx: Ctx): Awaitable<FieldOverrides<NoInfer<F>>>
  /**
   * Adjusts how fields are displayed, without changing their validation. For example, it can supply a dropdown's
   * options from the database. Setting a field to null hides it.
   */
  widgets?(record: R, t: Translate, ctx: Ctx, state: FormState): Awaitable<WidgetOverrides<NoInfer<F>>>
  /** Returns the form's initial values in their stored format: dates as `YYYY-MM-DD`, money in satang. */
  values?(record: R, ctx: Ctx): Awaitable<object | null | undefined>
  /**
   * Returns suggested values, which replace the stored `values` when the form is first opened. They are kept apart from
   * `values` so that, after an edit conflict, a suggestion is not mistaken for another user's change.
   */
  suggest?(record: R, ctx: Ctx): Awaitable<object | null | undefined>
  /**
   * Returns the record version to embed in the form. `run` receives the submitted version and compares it with the
   * locked row.
   */
  version?(record: R): Awaitable<number | undefined>
  /**
   * Merges concurrent edits without asking, if the two users changed different fields. Use it only for forms that edit
   * a record, never for an approval, signature or other decision on the record as it was read.
   */
  merges?: boolean
  /** If set, a POST without a version is rejected as invalid. By default, a missing version counts as 0. */
  requireVersion?: true
  /** The prefix of the messages `title`, `lead`, `submit` and `said`, where forms of several groups share them. */
  wording?: string
  /** Returns the placeholder values for the form's introductory text (the message `lead`). */
  lead?(record: R, t: Translate, ctx: Ctx): Awaitable<Message['values']>
  /** Overrides the page's title, lead text, breadcrumbs and other options. */
  page?(record: R, t: Translate, ctx: Ctx): Awaitable<Partial<FormPageOptions>>
  /** The template, if it is not `form`. */
  view?: string | ((record: R) => Awaitable<string>)
  /** Builds a custom view model for the form's page. Omit it to use the standard one. */
  model?(record: R, shown: FormViewContext, ctx: Ctx): Awaitable<Page>
  /**
   * Names a checkbox, such as 'remove', that skips all validation when ticked. In that case `run` must not use the
   * other fields, because they may be invalid.
   */
  uncheckedIf?: keyof NoInfer<F>
  /** Validates rules that span several fields. A field that failed its own validation is undefined in `input`. */
  check?(input: Partial<Input<NoInfer<F>>>, record: R, ctx: Ctx): Awaitable<readonly Problem[]>
  /**
   * Names the field that a preview button submits. The form is then validated and shown again with the input, and
   * nothing is saved.
   */
  previewIf?: keyof NoInfer<F>
  /** Returns questions that the user must confirm before valid input is saved. */
  questions?(record: R, input: Input<NoInfer<F>>, ctx: Ctx): Awaitable<readonly Message[]>
  /** Asks the `questions` even if the form is sent without `confirmed`. Use it where a wrong answer is a leak. */
  alwaysAsks?: true
  /**
   * Lists values derived from the record, such as deadlines. It is called before and after `run`, and the user must
   * confirm any differences before the change is committed.
   */
  follows?(db: Reader, record: R, t: Translate): Promise<readonly LabelledDerivedValue[]>
  /** Returns the path to redirect to after saving. The default is the group's `back`. */
  redirect?(result: NoInfer<Result>, record: R, ctx: Ctx): string
  /** The success message or its key, or null for none. The default is the group's message. */
  flash?: string | null | ((result: NoInfer<Result>, record: R) => Message | string | null)
  /** If set, a request for JSON is answered with the status 201 Created. */
  created?: true
  /**
   * Sends a custom response instead of the redirect, such as a file or content that is shown only once. A repeated POST
   * is still redirected.
   */
  respond?(result: NoInfer<Result>, record: R, ctx: Ctx): Awaitable<void>
}

export type FormDeclaration<Loaded, F extends Fields, Result> = Paths &
  Steps<Loaded, F, Result, NoInfer<Loaded>> &
  Change<NoInfer<Loaded>, Input<NoInfer<F>>, Result>
