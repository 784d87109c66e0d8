// Turns errors into HTTP responses. A refusal is explained according to its kind, and an internal error reveals only
// the request ID.

import type {Middleware} from 'koa'
import {type Deps, isDatabaseUnavailable, isDiskFullError, isMissingTableError, translator} from '#core'
import {Refusal, type RefusalFixLink, refusalHttpStatus} from '#lib'
import type {Ctx, RequestState} from '../http/context.ts'
import {redactPathForLog} from '../http/request.ts'
import {describeInvalidLink} from './invalid-link.ts'
import {currentPageUrl} from './layout.ts'
import {show, wantsJson} from './page.ts'

/** The content of an error response. `problems` lists all error messages in the order in which they were found. */
type Failure = {
  status: number
  kind: string
  message: string
  fields: Record<string, string>
  problems: string[]
  typed?: string | undefined
  remedy?: RefusalFixLink | undefined
  /**
   * Set if the form needs confirmation before it is saved. A script that submitted the form receives the `questions`,
   * and accepts them by submitting again with this `confirmed` value.
   */
  askBack?: {questions: unknown; confirmed: unknown}
}

export const errorMiddleware = (deps: Deps): Middleware<RequestState> =>
  async function answerFailures(context, next) {
    const ctx = context as unknown as Ctx
    try {
      await next()
      if (ctx.status === 404 && ctx.body == null) throw new Refusal('not-found', {key: 'refusal.notFound'})
    } catch (error) {
      sendFailure(ctx, deps, describeFailure(ctx, deps, error))
    }
  }

function describeFailure(ctx: Ctx, deps: Deps, error: unknown): Failure {
  const t = translator(ctx.state.lang)
  if (error instanceof Refusal) {
    const texts = error.problems.map(({field, message}) => ({field, text: t(message.key, message.values)}))
    // The caller chooses the name of an unknown field, which may be `constructor`.
    const fields: Record<string, string> = Object.create(null)
    // Errors without a field are joined under the empty name. Each field keeps only its first error, as on the page.
    for (const {field, text} of texts)
      fields[field] = field === '' && fields[''] ? `${fields['']} ${text}` : (fields[field] ?? text)
    const problems = [...new Set(texts.map(({text}) => text))]
    const remedy = error.detail.remedy as RefusalFixLink | undefined
    return {
      status: refusalHttpStatus[error.kind],
      kind: error.kind,
      message: t(error.reason.key, error.reason.values),
      fields,
      problems,
      typed: (error.detail.typed as string[] | undefined)?.join('\n\n'),
      remedy: remedy && {...remedy, label: t(remedy.label)},
      ...(error.kind === 'invalid' && ctx.method === 'GET' && describeInvalidLink(ctx, fields, t)),
      askBack: {questions: error.detail.questions, confirmed: error.detail.digest},
    }
  }
  const {status} = error as {status?: number}
  if (status === 400 || status === 404 || status === 413)
    return {status, kind: 'bad-request', message: t('refusal.badRequest'), fields: {}, problems: []}
  deps.log.error({err: error, id: ctx.state.requestId, path: redactPathForLog(ctx.path)})
  // Tables are missing while a backup is being restored over a new installation.
  if (isDatabaseUnavailable(error) || isMissingTableError(error))
    return {status: 503, kind: 'unavailable', message: t('refusal.databaseAway'), fields: {}, problems: []}
  if (isDiskFullError(error))
    return {status: 507, kind: 'full', message: t('refusal.diskFull'), fields: {}, problems: []}
  return {status: 500, kind: 'fault', message: t('refusal.fault', {id: ctx.state.requestId}), fields: {}, problems: []}
}

/** Builds the sign-in URL, which leads back to the requested page or to the form that was not saved. */
function signInUrl(ctx: Ctx): string {
  const back = `/sign-in?to=${encodeURIComponent(currentPageUrl(ctx))}`
  if (ctx.method === 'POST') return ctx.get('Referer') ? `${back}&unsaved=yes` : '/sign-in'
  return ctx.path === '/' ? '/sign-in' : back
}

function sendFailure(ctx: Ctx, deps: Deps, failure: Failure): void {
  const {status, kind, message, fields, problems, typed = null, remedy = null} = failure
  if (status === 503) ctx.set('Retry-After', '5')
  if (wantsJson(ctx)) {
    ctx.status = status
    ctx.body = {error: {kind, message, fields, ...failure.askBack}}
    return
  }
  if (kind === 'unauthenticated') {
    ctx.status = 303
    ctx.redirect(signInUrl(ctx))
    return
  }
  const t = translator(ctx.state.lang)
  const title = t(`refusal.title.${status}`)
  show(
    ctx,
    deps,
    'error',
    {
      title,
      crumbs: [],
      status,
      message,
      problems,
      typed,
      remedy,
      requestId: ctx.state.requestId,
      retry: status === 503,
    },
    status,
  )
}
