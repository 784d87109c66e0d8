// The two routes of a form: GET shows it and POST submits it. A rejected form is shown again with all of the user's
// input.

import type {Caller} from '#core'
import {idPattern, type Message, type Problem, Refusal, type RefusalKind, refusalHttpStatus} from '#lib'
import {validateFileKinds} from '#lib/file-kinds'
import type {Ctx} from '../http/context.ts'
import type {Routes} from '../http/router.ts'
import {type Page, redirectAfterChange, wantsJson} from '../rendering/page.ts'
import type {Fields} from './field-set.ts'
import type {FormFieldsWithStoredValues, FormMergeResult} from './merge.ts'

/**
 * The state with which a form is rendered: empty at first, and after a rejection the submitted values and the errors.
 */
export type FormState = {
  /** The submitted values, or null when the form is first shown. */
  values: Ctx['state']['body'] | null
  problems: Problem[]
  /** Why the action was refused, shown above the form: a conflict, or a state that does not allow it. */
  refused: Message | null
  /** Extra data from the refusal, such as the row as another user saved it. */
  detail: Record<string, unknown>
  status: number
  /**
   * After an edit conflict, the fields that another user has changed. Available only if the form submitted the hashes
   * of its original values (its baseline).
   */
  merge?: Pick<FormMergeResult, 'conflicts' | 'adopted'>
}

/** The result of a saved form: the redirect location, the success message, and whether a record was created. */
export type FormResult = {location: string; flash?: Message; created?: true}

export type OpenedForm = FormFieldsWithStoredValues & {version: number | undefined}

/** Takes the place of the form's page when an API operation submits the form. */
export type FormSender = {
  /**
   * Receives the form's questions just before the change is saved.
   * @throws Refusal to save nothing
   */
  confirm(questions: string[]): void
  /** The program's answers by the ids of their questions, for an action that asks questions with choices. */
  answers: Readonly<Record<string, string>>
  /** Receives the result of the form's action. Returns the path of the saved record, if it is not the form's next page. */
  locate(result: unknown): string | undefined
}

export type FormRoute = {
  /** The path of the form's page. A button without its own page has neither `path` nor `show`. */
  path?: string
  /** The path that the form is submitted to, if it differs from `path`. */
  action?: string
  /** Every field that the form can have. */
  fields?: Fields
  /** Loads the form's fields, stored values and version for the requested record. */
  open?(ctx: Ctx): Promise<OpenedForm>
  /**
   * Returns the record version that every page containing this form must submit. A test checks the pages against it.
   */
  version?(ctx: Ctx): Promise<number | undefined>
  /** Returns the text that the user entered, for the error page when the form cannot be shown again. */
  typed?(body: Ctx['state']['body']): string[]
  show?(ctx: Ctx, formState: FormState): Promise<void>
  /** Builds the view model of the form's page as it is first opened. */
  buildPage?(ctx: Ctx): Promise<Page>
  /** Handles the POST. Returns null if it has already sent the response, such as content that is shown only once. */
  submit(ctx: Ctx, sender?: FormSender): Promise<FormResult | null>
}

export const initialFormState: FormState = {values: null, problems: [], refused: null, detail: {}, status: 200}

const forms = new WeakMap<Routes, Map<string, FormRoute>>()

/** Finds the form that is submitted to the route `action`. */
export const findFormByAction = (router: Routes, action: string): FormRoute | undefined =>
  forms.get(router)?.get(action)

export function formRoute(router: Routes, route: FormRoute): void {
  const {path, show, action = String(path)} = route
  forms.getOrInsert(router, new Map()).set(action, route)
  if (path && show) router.get(path, (ctx) => show(ctx, initialFormState))
  router.post(action, (ctx) => sendForm(ctx, route))
}

/** Refusal kinds that concern no single field but are shown above the form, because the user can resolve them there. */
const shownOverForm = new Set<RefusalKind>(['conflict', 'too-many', 'too-large', 'busy'])

async function sendForm(ctx: Ctx, {show, submit, typed}: FormRoute) {
  try {
    if (ctx.state.unread) throw ctx.state.unread
    const after = await submit(ctx)
    if (after) await redirectAfterChange(ctx, after.location, after.flash, after.created)
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    if (typeof error.detail.location === 'string') return redirectAfterChange(ctx, error.detail.location)
    const atFields = error.kind === 'invalid' || error === ctx.state.unread
    if (!(atFields || shownOverForm.has(error.kind)) || wantsJson(ctx)) throw error
    // A form is not shown again with only its beginning, because saving it would erase the rest.
    const received = error.detail.received as Ctx['state']['body'] | undefined
    if (received) {
      const texts = typed?.(received) ?? []
      const problems = texts.length > 0 ? [{field: '', message: {key: 'refusal.textReceivedInPart'}}] : []
      throw new Refusal(error.kind, error.reason, problems, {typed: texts})
    }
    // If the form cannot be shown, the error page displays the reason for the conflict and the text that was entered.
    const refuse = (last: unknown): never => {
      if (error.kind !== 'conflict' || !(last instanceof Refusal)) throw last
      const {reason, problems} = last.kind === 'conflict' ? last : error
      throw new Refusal(last.kind, reason, problems, {typed: typed?.(ctx.state.body)})
    }
    if (!show) return refuse(error)
    await show(ctx, {
      values: ctx.state.body,
      problems: [
        ...error.problems,
        ...(error.kind === 'invalid' ? await validateAttachmentTypes(ctx, error.problems) : []),
      ],
      refused: atFields ? null : error.reason,
      detail: error.detail,
      status: refusalHttpStatus[error.kind],
    }).catch(refuse)
  }
}

/**
 * Validates the types of all attachments of a rejected form. Attachments are normally checked one by one as they are
 * stored, so some may not have been checked yet.
 */
async function validateAttachmentTypes({state}: Ctx, found: readonly Problem[]): Promise<Problem[]> {
  if (!state.account) return []
  const named = new Set(found.map(({field, message}) => field === 'files' && message.values?.name))
  const wrong = await validateFileKinds(state.uploads.filter(({field}) => field === 'files'))
  return wrong.filter(({message}) => !named.has(message.values?.name))
}

/** Returns the request's `Caller` with the form's one-time submission ID added, if the form sent a valid one. */
export function getCallerWithSubmissionId(ctx: Ctx): Caller {
  const submission = ctx.state.body.submission
  return typeof submission === 'string' && idPattern.test(submission)
    ? {...ctx.state.caller, submission}
    : ctx.state.caller
}
