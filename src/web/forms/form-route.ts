// The two routes of a form: GET shows it, POST acts on it. A refused form comes back with everything the person typed.

import type {Caller} from '#core'
import {idPattern, type Message, type Problem, Refusal, type RefusalKind, statusOf} from '#lib'
import {wrongKinds} from '#lib/file-kinds'
import type {Ctx} from '../http/context.ts'
import type {Routes} from '../http/router.ts'
import {done, wantsJson} from '../rendering/page.ts'
import type {Merge} from './merge.ts'

/** What a form is shown with: nothing at first, later what was submitted and why it was refused. */
export type FormState = {
  /** As typed; null when the form is first shown. */
  values: Ctx['state']['body'] | null
  problems: Problem[]
  /** Why the action was refused, shown above the form: a conflict, or a state that does not allow it. */
  refused: Message | null
  /** What the refusal carries, such as the other person's version. */
  detail: Record<string, unknown>
  status: number
  /** After a conflict of a page that sent its baseline: the fields that somebody else has changed. */
  merge?: Pick<Merge, 'conflicts' | 'adopted'>
}

/** Where to go after the change, what to say there, and whether a new record was created. */
export type Done = {location: string; flash?: Message; created?: true}

export type FormRoute = {
  /** Where the form is shown; a mere button has neither this nor `show`. */
  path?: string
  /** Where the form is submitted, if that is another address. */
  action?: string
  /** The JSON schema of its fields, for the description for programs. */
  takes?(): object
  /** The version that every page holding this form must send, which a test compares with the pages. */
  version?(ctx: Ctx): Promise<number | undefined>
  /** What the person typed, for a conflict after which the form cannot be shown. */
  typed?(ctx: Ctx): string[]
  show?(ctx: Ctx, formState: FormState): Promise<void>
  /** Null when the answer was sent already: something shown once, which no address shows again. */
  submit(ctx: Ctx): Promise<Done | null>
}

export const fresh: FormState = {values: null, problems: [], refused: null, detail: {}, status: 200}

const forms = new WeakMap<Routes, Map<string, FormRoute>>()

/** The form that is sent to `action`. */
export const formSentTo = (router: Routes, action: string): FormRoute | undefined => forms.get(router)?.get(action)

export function formRoute(router: Routes, route: FormRoute): void {
  const {path, show, action = String(path)} = route
  forms.getOrInsert(router, new Map()).set(action, route)
  if (path && show) router.get(path, (ctx) => show(ctx, fresh))
  router.post(action, (ctx) => sendForm(ctx, route))
}

/** Refusals of no single field that the person can do something about in the form itself. */
const shownOverForm = new Set<RefusalKind>(['conflict', 'too-many', 'busy'])

async function sendForm(ctx: Ctx, {show, submit, typed}: FormRoute) {
  try {
    if (ctx.state.unread) throw ctx.state.unread
    const after = await submit(ctx)
    if (after) await done(ctx, after.location, after.flash, after.created)
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    if (typeof error.detail.location === 'string') return done(ctx, error.detail.location)
    const atFields = error.kind === 'invalid' || error === ctx.state.unread
    if (!(atFields || shownOverForm.has(error.kind)) || wantsJson(ctx)) throw error
    // Without its form, the error page gives the conflict's reason and what was typed.
    const refuse = (last: unknown): never => {
      if (error.kind !== 'conflict' || !(last instanceof Refusal)) throw last
      const {reason, problems} = last.kind === 'conflict' ? last : error
      throw new Refusal(last.kind, reason, problems, {typed: typed?.(ctx)})
    }
    if (!show) return refuse(error)
    await show(ctx, {
      values: ctx.state.body,
      problems: [...error.problems, ...(error.kind === 'invalid' ? await wrongAttachments(ctx, error.problems) : [])],
      refused: atFields ? null : error.reason,
      detail: error.detail,
      status: statusOf[error.kind],
    }).catch(refuse)
  }
}

/** Attachments are looked at one by one as they are stored, so a refused form has not come to all of them. */
async function wrongAttachments({state}: Ctx, found: readonly Problem[]): Promise<Problem[]> {
  if (!state.account) return []
  const named = new Set(found.map(({field, message}) => field === 'files' && message.values?.name))
  const wrong = await wrongKinds(state.uploads.filter(({field}) => field === 'files'))
  return wrong.filter(({message}) => !named.has(message.values?.name))
}

/** The caller of this request, with the one-time id of the submitted form. */
export function callerOf(ctx: Ctx): Caller {
  const submission = ctx.state.body.submission
  return typeof submission === 'string' && idPattern.test(submission)
    ? {...ctx.state.caller, submission}
    : ctx.state.caller
}
