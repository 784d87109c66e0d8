import {canSome, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {approvalKinds, officeNames} from '#services/approvals'
import {filesFor, storeFile} from '#services/files'
import {timelineFor} from '#services/history'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {confirmMandate, endMandate, mayRecord, recordMandate} from './mandate.actions.ts'
import {mandateForm, mandatePage, mandatesPage, type Reading} from './mandate.page.ts'
import {type MandateRow, officeUnits, openAccounts, visibleMandate, visibleMandates} from './mandate.store.ts'
import {mandateEnd, mandatePath, mandateStep, mandatesPath, newMandate} from './mandate.ts'

/** Runs a change on the mandate named in the path. */
const change = changing(mandateOf, mandatePath)

const scans = ['pdf', 'png', 'jpg'] as const

export function mandateRoutes(router: Routes, deps: Deps): void {
  router.get(mandatesPath, (ctx) => showMandates(ctx as Ctx, deps))
  formRoute(router, {
    path: `${mandatesPath}/new`,
    action: mandatesPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(`${mandatesPath}/:id`, (ctx) => showMandate(ctx as Ctx, deps))
  actionRoute(router, `${mandatesPath}/:id/confirmation`, (ctx) =>
    change(ctx, deps, 'mandate.said.confirmed', (tx, id) =>
      confirmMandate(tx, id, readForm(mandateStep, ctx.state.body)),
    ),
  )
  actionRoute(router, `${mandatesPath}/:id/end`, (ctx) =>
    change(ctx, deps, 'mandate.said.ended', (tx, id) => endMandate(tx, id, readForm(mandateEnd, ctx.state.body))),
  )
}

async function readingOf(ctx: Ctx, deps: Deps): Promise<Reading> {
  const {caller, lang} = ctx.state
  const today = deps.clock.today()
  // closed units too, because an older order may name them
  const units = new Map((await officeUnits(deps.db, '0001-01-01')).map(({id, label}) => [id, label]))
  return {caller, lang, today, units, kinds: await approvalKinds(deps.modules), t: translatorFor(ctx)}
}

async function showMandates(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Mandate')) throw notFound()
  show(
    ctx,
    deps,
    'approvals/mandate/index',
    mandatesPage(await visibleMandates(deps.db, ability), await readingOf(ctx, deps)),
  )
}

async function mandateOf(ctx: Ctx, deps: Deps): Promise<MandateRow> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleMandate(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showMandate(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await mandateOf(ctx, deps)
  const files = await filesFor(deps, 'Mandate', row.id, translatorFor(ctx))
  const history = await timelineFor(deps, caller, 'Mandate', row.id, lang)
  const names = await officeNames(deps, deps.db, row.unitId)
  const page = mandatePage(
    {row, names, files, history, orderHref: await orderPathOf(deps, caller, row)},
    await readingOf(ctx, deps),
  )
  show(ctx, deps, 'approvals/mandate/show', page)
}

/** The page of the order that gave the mandate, for those who may read that order. */
async function orderPathOf({db, modules}: Deps, {ability}: Ctx['state']['caller'], {orderId}: MandateRow) {
  const kind = modules.map(({records}) => records?.Order).find(Boolean)
  const readable = orderId === null ? null : kind?.readable(db, ability)
  if (orderId === null || !readable) return null
  const found = await db
    .selectFrom('mandate')
    .select('id')
    .where('orderId', '=', orderId)
    .where('orderId', 'in', readable as never)
    .executeTakeFirst()
  return found ? (kind?.href?.(orderId) ?? null) : null
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {caller} = ctx.state
  if (!canSome(caller.ability, 'record', 'Mandate')) throw forbidden()
  const units = (await officeUnits(deps.db, deps.clock.today())).filter(({id}) => mayRecord(caller.ability, id))
  const accounts = (await openAccounts(deps.db)).filter(({id}) => id !== caller.actor.accountId)
  const choices = {
    units: units.map(({id, label}) => ({value: id, label})),
    usualUnit: units.find(({province}) => province)?.id ?? null,
    accounts: accounts.map(({id, name, accountName}) => ({value: id, label: `${name} (${accountName})`})),
    kinds: await approvalKinds(deps.modules),
    accept: acceptedFiles(scans),
  }
  show(ctx, deps, 'form', mandateForm(choices, formState, translatorFor(ctx)), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  if (!canSome(ctx.state.caller.ability, 'record', 'Mandate')) throw forbidden()
  const upload = ctx.state.uploads.find(({field}) => field === 'scan')
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const input = readForm(newMandate([...(await approvalKinds(deps.modules)).keys()]), ctx.state.body)
    const id = await recordMandate(tx, deps, input)
    if (upload)
      await storeFile(tx, {
        name: upload.name,
        bytes: upload.bytes,
        subject: 'Mandate',
        subjectId: id,
        unitId: input.unitId,
        kinds: scans,
        field: 'scan',
      })
    return mandatePath(id)
  })
  return {location, flash: {key: 'mandate.said.recorded'}, created: true}
}
