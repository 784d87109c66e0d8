// Routes shared by all public portals: a submission form that issues a receipt code, and a progress page opened with
// that code.

import {type Deps, type Reader, type Tx, transact} from '#core'
import {conflict, invalid, invalidField, type Message, notFound} from '#lib'
import {buildRefusalNotice} from '#services/accounts'
import {type CleanedUpload, filterUploadsByField, stripUploadMetadata, validateUploads} from '#services/files'
import {readSetting} from '#services/settings'
import {
  type Ctx,
  type Fields,
  type FormDeclaration,
  formGroup,
  formRoute,
  getCallerWithSubmissionId,
  type Input,
  initialFormState,
  listPortals,
  type Portal,
  parseFields,
  type Routes,
  redirectAfterChange,
  show,
  translatorFor,
  wantsJson,
} from '#web'
import {assertNotRateLimited, createSubmissionRateLimiter} from './gate.ts'
import {
  type PortalSender,
  receiptCodeFields,
  receiptCodePage,
  type SubmissionTrackingContext,
  type SubmittedPortalForm,
  toAnonymousPortalCaller,
} from './portal.ts'
import {createPublicUploadReceiver} from './public-uploads.ts'
import {createRateLimiter, createSenderAndGlobalLimiter} from './rate-limiter.ts'
import {hashReceiptCode} from './receipt-code.ts'
import {createPortalSessionCookie, type PortalSession} from './visit.ts'

/**
 * A follow-up that a member of the public adds to their submission: the function that stores it, and the confirmation
 * message to show.
 */
type Addition = {keep(tx: Tx): Promise<unknown>; flash: Message}

export type PortalHandlers<S extends PortalSender> = {
  portal: Omit<Portal, 'read'>
  /**
   * The portal's message namespace, which must define `title`, `follow`, `another`, `lost.signed` and `lost.anonymous`.
   */
  area: string
  senderOf(db: Reader, receiptHash: string): Promise<S | undefined>
  showProgress(ctx: Ctx, following: SubmissionTrackingContext<S>, sent: SubmittedPortalForm): Promise<void>
  /**
   * The forms on the page where a sender tracks their submission. Each key is the last segment of the form's URL path.
   */
  forms: Record<string, (ctx: Ctx, sender: S) => Addition>
  files(ctx: Ctx, sender: S, files: CleanedUpload[]): Addition
}

/** A portal's submission form, which issues a receipt code. */
type SubmissionForm<F extends Fields> = Pick<
  FormDeclaration<unknown, NoInfer<F>, unknown>,
  'adapt' | 'widgets' | 'values' | 'check'
> & {
  fields: F
  view: string
  /** Loads the data that the template needs in addition to the form. */
  details(): Promise<object>
  send(tx: Tx, input: Input<NoInfer<F>>): Promise<{code: string}>
}

export function portalRoutes<S extends PortalSender, F extends Fields>(
  router: Routes,
  deps: Deps,
  {letter, ...handlers}: PortalHandlers<S> & {letter: SubmissionForm<F>},
): void {
  const path = `/${handlers.portal.under}`
  const gate = createSubmissionRateLimiter(deps)
  const visiting = createVisitHandlers(deps, handlers)
  router.use(async (ctx, next) => {
    const wait = ctx.method === 'POST' && ctx.path === path ? gate.turnsAway(ctx) : 0
    if (wait > 0) return respondTooManyRequests(ctx, wait)
    if (!(await handlers.portal.isOpen(deps))) throw notFound()
    return next()
  })
  formGroup(router, deps, {messages: handlers.area})<unknown, F, {code: string}>('letter', {
    ...letter,
    path,
    async model(_, {form, state}, ctx) {
      const t = translatorFor(ctx)
      return {
        title: t(`${handlers.area}.title`),
        crumbs: [],
        ...(await letter.details()),
        ticket: gate.ticketFor(ctx),
        form: {...form, submission: null},
        refused: buildRefusalNotice(state, t),
      }
    },
    handle: (_, input, {ctx}) =>
      gate.pass(ctx, () => transact(deps, toAnonymousPortalCaller(ctx.state.caller), (tx) => letter.send(tx, input))),
    respond: ({code}, _, ctx) => visiting.letIn(ctx, {code, isNew: true}),
  })
  codeRoutes(router, deps, visiting)
  followUpRoutes(router, deps, handlers, visiting)
}

/**
 * Rejects a request that is over the rate limit without querying the database or rendering a page, so that a flood of
 * requests costs little.
 */
function respondTooManyRequests(ctx: Ctx, seconds: number): void {
  ctx.status = 429
  ctx.set('Retry-After', String(seconds))
  ctx.body = translatorFor(ctx)('door.turnedAway')
}

type VisitHandlers<S extends PortalSender> = ReturnType<typeof createVisitHandlers<S>>

function createVisitHandlers<S extends PortalSender>(deps: Deps, handlers: PortalHandlers<S>) {
  const {db, keys, clock} = deps
  const path = `/${handlers.portal.under}`
  const visits = createPortalSessionCookie(deps, path)
  const pagePath = `${path}/follow`

  async function following(visit: PortalSession | null): Promise<SubmissionTrackingContext<S> | null> {
    const sender = visit && (await handlers.senderOf(db, hashReceiptCode(keys, visit.code)))
    return sender ? {sender, visit, megabytes: await readSetting(db, 'files.megabytes', clock.today())} : null
  }

  /** Shows the progress page, or else the form that asks for the code. */
  async function showVisit(ctx: Ctx, visit: PortalSession | null, sent: SubmittedPortalForm): Promise<void> {
    const found = await following(visit)
    const {formState} = sent
    if (!found)
      return show(
        ctx,
        deps,
        'portal/code',
        receiptCodePage(handlers.area, path, formState, translatorFor(ctx)),
        formState.status,
      )
    visits.keep(ctx, found.visit)
    await handlers.showProgress(ctx, found, sent)
  }

  /**
   * Stores the visit in a cookie and redirects to the page that shows the submission's progress. A JSON client gets
   * that page's data without a redirect.
   */
  async function letIn(ctx: Ctx, visit: PortalSession, flash?: Message): Promise<void> {
    if (wantsJson(ctx)) return showVisit(ctx, visit, {form: null, formState: initialFormState})
    visits.keep(ctx, visit)
    await redirectAfterChange(ctx, pagePath, flash)
  }
  return {address: pagePath, visits, following, showVisit, letIn}
}

function codeRoutes<S extends PortalSender>(router: Routes, deps: Deps, visiting: VisitHandlers<S>): void {
  const {address: path, visits, following, showVisit, letIn} = visiting
  const guesses = createRateLimiter({most: 10, seconds: 30})
  formRoute(router, {
    path,
    show: (ctx, formState) => showVisit(ctx, formState.values ? null : visits.of(ctx), {form: null, formState}),
    async submit(ctx) {
      const visit = {code: parseFields(receiptCodeFields, ctx.state.body).code, isNew: false}
      const now = Date.parse(deps.clock.now())
      assertNotRateLimited(ctx, guesses.wait(ctx.state.address, now))
      guesses.take(ctx.state.address, now)
      if (await following(visit)) await letIn(ctx, visit)
      else await redirectToIssuingPortal(ctx, deps, visit)
      guesses.take(ctx.state.address, now, -1)
      return null
    },
  })
  formGroup(router, deps, {messages: 'door', back: () => path})('end', {
    postTo: `${path}/end`,
    handle: async (_record, _input, {ctx}) => visits.end(ctx),
    flash: 'door.left',
  })
}

/**
 * Redirects to the portal that issued a receipt code, because codes look alike and people may enter theirs on the wrong
 * portal.
 * @throws Refusal invalid if no open portal knows the code
 */
async function redirectToIssuingPortal(ctx: Ctx, deps: Deps, visit: PortalSession): Promise<void> {
  for (const {under, senderOf, isOpen} of listPortals(deps)) {
    if (!(await isOpen(deps)) || !(await senderOf?.(deps.db, hashReceiptCode(deps.keys, visit.code)))) continue
    createPortalSessionCookie(deps, `/${under}`).keep(ctx, visit)
    return redirectAfterChange(ctx, `/${under}/follow`)
  }
  throw invalidField('code', 'door.problem.code')
}

function followUpRoutes<S extends PortalSender>(
  router: Routes,
  deps: Deps,
  handlers: PortalHandlers<S>,
  visiting: VisitHandlers<S>,
) {
  const {address: path, visits, following, showVisit, letIn} = visiting
  const additions = createSenderAndGlobalLimiter({most: 30, seconds: 600}, {most: 600, seconds: 2})
  const takeFiles = createPublicUploadReceiver(deps)

  /**
   * Registers a form for a sender who has entered a receipt code. It does not use `formGroup`, because the request is
   * rate-limited before its body is read.
   */
  const route = (form: string, submit: (ctx: Ctx, found: SubmissionTrackingContext<S>) => Promise<void>) =>
    formRoute(router, {
      path: `${path}/${form}`,
      show: (ctx, formState) => showVisit(ctx, visits.of(ctx), {form, formState}),
      async submit(ctx) {
        const found = await following(visits.of(ctx))
        const now = Date.parse(deps.clock.now())
        if (!found) throw conflict('door.problem.left')
        assertNotRateLimited(ctx, additions.wait(found.sender.id, now))
        additions.take(found.sender.id, now)
        await submit(ctx, found)
        return null
      },
    })

  async function add(ctx: Ctx, {sender, visit}: SubmissionTrackingContext<S>, {keep, flash}: Addition) {
    // The sender may have entered a different receipt code in another tab since this page was shown.
    if (ctx.state.body.reference !== sender.reference) throw conflict('door.problem.other')
    await transact(deps, toAnonymousPortalCaller(getCallerWithSubmissionId(ctx)), async (tx) => {
      await keep(tx)
      return path
    })
    return letIn(ctx, visit, flash)
  }

  for (const [form, read] of Object.entries(handlers.forms))
    route(form, (ctx, found) => add(ctx, found, read(ctx, found.sender)))
  route('files', (ctx, found) =>
    takeFiles(ctx, found.sender.id, found.megabytes, async () =>
      add(ctx, found, handlers.files(ctx, found.sender, await readValidUploads(ctx, found.megabytes))),
    ),
  )
}

/**
 * Validates and cleans the files uploaded with the request.
 * @throws Refusal invalid
 */
async function readValidUploads({state}: Ctx, megabytes: number): Promise<CleanedUpload[]> {
  const uploads = filterUploadsByField(state.uploads)
  if (uploads.length === 0) throw invalidField('files', 'door.problem.noFile')
  const problems = await validateUploads(uploads, megabytes)
  if (problems.length > 0) throw invalid(problems)
  return stripUploadMetadata(uploads)
}
