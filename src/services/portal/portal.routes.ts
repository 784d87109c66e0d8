// What every portal has: a form that gives a receipt code, and a progress page for whoever returns with the code.
import {z} from 'zod'
import {type Deps, type Reader, type Tx, transact} from '#core'
import {conflict, invalid, invalidField, type Message, notFound} from '#lib'
import {type CleanedUpload, cleanUploads, fileProblems, uploadsOf} from '#services/files'
import {readSetting} from '#services/settings'
import {
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formGroup,
  formRoute,
  fresh,
  type Portal,
  type Routes,
  show,
  translatorFor,
  wantsJson,
} from '#web'
import {readForm, requiredText} from '#web/fields'
import {allowance, limit} from './allowance.ts'
import {gateOf, refuseFor} from './gate.ts'
import {asSender, codePage, type Following, type Sender, type Sent} from './portal.ts'
import {receiptHash} from './receipt-code.ts'
import {strangersFiles} from './strangers-files.ts'
import {type Visit, visitsAt} from './visit.ts'

/** Something that a sender adds later: how to store it, and the message shown afterwards. */
type Addition = {keep(tx: Tx): Promise<unknown>; flash: Message}

export type PortalHandlers<S extends Sender> = {
  portal: Omit<Portal, 'read'>
  /** Its file of messages, with `follow`, `another`, `lost.signed` and `lost.anonymous`. */
  area: string
  showForm(ctx: Ctx, formState: FormState, ticket: string): Promise<void>
  /** Reads the form. @returns a function that stores the submission @throws Refusal invalid */
  readLetter(ctx: Ctx): Promise<(tx: Tx) => Promise<{code: string}>>
  senderOf(db: Reader, receiptHash: string): Promise<S | undefined>
  showProgress(ctx: Ctx, following: Following<S>, sent: Sent): Promise<void>
  /** The forms on the progress page, by the last segment of their paths. */
  forms: Record<string, (ctx: Ctx, sender: S) => Addition>
  files(ctx: Ctx, sender: S, files: CleanedUpload[]): Addition
}

export function portalRoutes<S extends Sender>(router: Routes, deps: Deps, handlers: PortalHandlers<S>): void {
  const path = `/${handlers.portal.under}`
  const gate = gateOf(deps)
  const visiting = visitsOf(deps, handlers)
  router.use(async (ctx, next) => {
    const wait = ctx.method === 'POST' && ctx.path === path ? gate.turnsAway(ctx) : 0
    if (wait > 0) return turnAway(ctx, wait)
    if (!(await handlers.portal.isOpen(deps))) throw notFound()
    return next()
  })
  formRoute(router, {
    path,
    show: (ctx, formState) => handlers.showForm(ctx, formState, gate.ticketFor(ctx)),
    async submit(ctx) {
      const keep = await handlers.readLetter(ctx)
      const {code} = await gate.pass(ctx, () => transact(deps, asSender(ctx.state.caller), keep))
      return visiting.letIn(ctx, {code, isNew: true})
    },
  })
  codeRoutes(router, deps, visiting)
  addingRoutes(router, deps, handlers, visiting)
}

/** Refuses a flood cheaply, without a query or a rendered page. */
function turnAway(ctx: Ctx, seconds: number): void {
  const message = translatorFor(ctx)('door.turnedAway')
  ctx.status = 429
  ctx.set('Retry-After', String(seconds))
  ctx.body = wantsJson(ctx) ? {error: {kind: 'too-many', message, fields: {}}} : message
}

type Visiting<S extends Sender> = ReturnType<typeof visitsOf<S>>

function visitsOf<S extends Sender>(deps: Deps, handlers: PortalHandlers<S>) {
  const {db, keys, clock} = deps
  const path = `/${handlers.portal.under}`
  const visits = visitsAt(deps, path)
  const pagePath = `${path}/follow`

  async function following(visit: Visit | null): Promise<Following<S> | null> {
    const sender = visit && (await handlers.senderOf(db, receiptHash(keys, visit.code)))
    return sender ? {sender, visit, megabytes: await readSetting(db, 'files.megabytes', clock.today())} : null
  }

  /** Shows the progress page, or else the form that asks for the code. */
  async function showVisit(ctx: Ctx, visit: Visit | null, sent: Sent): Promise<void> {
    const found = await following(visit)
    const {formState} = sent
    if (!found)
      return show(
        ctx,
        deps,
        'portal/code',
        codePage(handlers.area, path, formState, translatorFor(ctx)),
        formState.status,
      )
    visits.keep(ctx, found.visit)
    await handlers.showProgress(ctx, found, sent)
  }

  /** Redirects to the progress page; a JSON client gets it directly. */
  async function letIn(ctx: Ctx, visit: Visit, flash?: Message): Promise<Done | null> {
    if (wantsJson(ctx)) {
      await showVisit(ctx, visit, {form: null, formState: fresh})
      return null
    }
    visits.keep(ctx, visit)
    return {location: pagePath, ...(flash && {flash})}
  }
  return {address: pagePath, visits, following, showVisit, letIn}
}

const codeInput = z.object({code: requiredText(60)})

function codeRoutes<S extends Sender>(router: Routes, deps: Deps, visiting: Visiting<S>): void {
  const {address: path, visits, following, showVisit, letIn} = visiting
  const guesses = allowance({most: 10, seconds: 30})
  formRoute(router, {
    path,
    show: (ctx, formState) => showVisit(ctx, formState.values ? null : visits.of(ctx), {form: null, formState}),
    async submit(ctx) {
      const visit = {code: readForm(codeInput, ctx.state.body).code, isNew: false}
      const now = Date.parse(deps.clock.now())
      refuseFor(ctx, guesses.wait(ctx.state.address, now))
      guesses.take(ctx.state.address, now)
      if (!(await following(visit))) throw invalidField('code', 'door.problem.code')
      guesses.take(ctx.state.address, now, -1)
      return letIn(ctx, visit)
    },
  })
  formGroup(router, deps, {messages: 'door', back: () => path})('end', {
    postTo: `${path}/end`,
    handle: async (_record, _input, {ctx}) => visits.end(ctx),
    flash: 'door.left',
  })
}

function addingRoutes<S extends Sender>(
  router: Routes,
  deps: Deps,
  handlers: PortalHandlers<S>,
  visiting: Visiting<S>,
) {
  const {address: path, visits, following, showVisit, letIn} = visiting
  const additions = limit({most: 30, seconds: 600}, {most: 600, seconds: 2})
  const takeFiles = strangersFiles(deps)

  /** A rate-limited form for whoever has entered a receipt code. */
  const route = (form: string, submit: (ctx: Ctx, found: Following<S>) => Promise<Done | null>) =>
    formRoute(router, {
      path: `${path}/${form}`,
      show: (ctx, formState) => showVisit(ctx, visits.of(ctx), {form, formState}),
      async submit(ctx) {
        const found = await following(visits.of(ctx))
        const now = Date.parse(deps.clock.now())
        if (!found) throw conflict('door.problem.left')
        refuseFor(ctx, additions.wait(found.sender.id, now))
        additions.take(found.sender.id, now)
        return submit(ctx, found)
      },
    })

  async function add(ctx: Ctx, {sender, visit}: Following<S>, {keep, flash}: Addition) {
    // another tab may have given another code since this page was shown
    if (ctx.state.body.reference !== sender.reference) throw conflict('door.problem.other')
    await transact(deps, asSender(callerOf(ctx)), async (tx) => {
      await keep(tx)
      return path
    })
    return letIn(ctx, visit, flash)
  }

  for (const [form, read] of Object.entries(handlers.forms))
    route(form, (ctx, found) => add(ctx, found, read(ctx, found.sender)))
  route('files', (ctx, found) =>
    takeFiles(ctx, found.sender.id, found.megabytes, async () =>
      add(ctx, found, handlers.files(ctx, found.sender, await filesIn(ctx, found.megabytes))),
    ),
  )
}

/** @throws Refusal invalid */
async function filesIn({state}: Ctx, megabytes: number): Promise<CleanedUpload[]> {
  const uploads = uploadsOf(state.uploads)
  if (uploads.length === 0) throw invalidField('files', 'door.problem.noFile')
  const problems = await fileProblems(uploads, megabytes)
  if (problems.length > 0) throw invalid(problems)
  return cleanUploads(uploads)
}
