import {canSome, type Deps, type Tx, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {timelineFor} from '#services/history'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {readableHolders} from './holders.ts'
import {
  addKind,
  beginYear,
  enterPaper,
  mayKeep,
  releaseNumber,
  reserveNumbers,
  settleStanding,
} from './register.actions.ts'
import {
  kindForm,
  numberStates,
  type RegisterForm,
  registerFormPage,
  registerForms,
  registerPage,
  registersPage,
} from './register.page.ts'
import {
  countsOf,
  editableProvince,
  numbersOf,
  type RegisterRow,
  visibleRegister,
  visibleRegisters,
} from './register.store.ts'
import {
  firstKinds,
  lateEntry,
  newEntry,
  newKind,
  newReservation,
  registerPath,
  registersPath,
  registerYear,
  standingOf,
} from './register.ts'

const one = `${registersPath}/:id`
const pageSize = 50

export function registerRoutes(router: Routes, deps: Deps): void {
  router.get(registersPath, (ctx) => showRegisters(ctx as Ctx, deps))
  actionRoute(router, registersPath, (ctx) => begin(ctx, deps))
  formRoute(router, {
    path: `${registersPath}/new`,
    action: `${registersPath}/kinds`,
    show: (ctx, formState) => showNewKind(ctx, deps, formState),
    submit: (ctx) => submitKind(ctx, deps),
  })
  router.get(one, (ctx) => showRegister(ctx as Ctx, deps))
  for (const form of Object.keys(registerForms) as RegisterForm[])
    formRoute(router, {
      path: form === 'standing' ? `${one}/standing` : `${one}/${form}/new`,
      action: `${one}/${form}`,
      show: (ctx, formState) => showForm(ctx, deps, form, formState),
      submit: (ctx) => submitForm(ctx, deps, form),
    })
  actionRoute(router, `${one}/reservations/:number/removal`, (ctx) =>
    change(ctx, deps, 'released', (tx, id) => releaseNumber(tx, id, Number(ctx.params.number))),
  )
}

async function registerOf(ctx: Ctx, deps: Deps): Promise<RegisterRow> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleRegister(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showRegisters(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Register')) throw forbidden()
  const rows = await visibleRegisters(deps.db, ability)
  const year = registerYear(deps.clock.today())
  const counts = await countsOf(
    deps.db,
    rows.map(({id}) => id),
  )
  const isBegun = firstKinds.every(({code}) => rows.some((row) => row.year === year && row.code === code))
  const toBegin = canSome(ability, 'edit', 'Register') && !isBegun ? year : null
  show(
    ctx,
    deps,
    'registers/index',
    registersPage({rows, counts, toBegin}, ability, ctx.state.lang, translatorFor(ctx)),
  )
}

async function begin(ctx: Ctx, deps: Deps): Promise<Done> {
  const unitId = await requireEditableProvince(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await beginYear(tx, unitId, registerYear(tx.today))
    return registersPath
  })
  return {location, flash: {key: 'register.said.begun'}, created: true}
}

async function requireEditableProvince(ctx: Ctx, deps: Deps): Promise<string> {
  const unitId = await editableProvince(deps.db, ctx.state.caller.ability)
  if (unitId === null) throw forbidden()
  return unitId
}

async function showNewKind(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  if (!canSome(ctx.state.caller.ability, 'edit', 'Register')) throw forbidden()
  show(ctx, deps, 'form', kindForm(formState, translatorFor(ctx)), formState.status)
}

async function submitKind(ctx: Ctx, deps: Deps): Promise<Done> {
  const unitId = await requireEditableProvince(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    registerPath(await addKind(tx, unitId, readForm(newKind, ctx.state.body), registerYear(tx.today))),
  )
  return {location, flash: {key: 'register.said.kindAdded'}, created: true}
}

async function showRegister(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await registerOf(ctx, deps)
  const {caller, lang} = ctx.state
  const state = numberStates.find((each) => each === ctx.query.state) ?? null
  const asked = Number(ctx.query.below)
  const below = Number.isInteger(asked) && asked > 0 ? asked : null
  const found = await numbersOf(deps.db, row.id, {state, below, limit: pageSize + 1})
  const numbers = found.slice(0, pageSize)
  const hrefs = await readableHolders(deps, caller.ability, numbers)
  const history = await timelineFor(deps, caller, 'Register', row.id, lang)
  const shown = {row, numbers, state, below, more: found.length > pageSize, hrefs, history}
  show(ctx, deps, 'registers/show', registerPage(shown, caller.ability, lang, translatorFor(ctx)))
}

async function showForm(ctx: Ctx, deps: Deps, form: RegisterForm, formState: FormState): Promise<void> {
  const row = await registerOf(ctx, deps)
  if (!mayKeep(ctx.state.caller.ability, row.unitId)) throw forbidden()
  show(ctx, deps, 'form', registerFormPage(form, row, formState, ctx.state.lang, translatorFor(ctx)), formState.status)
}

type Act = (tx: Tx, id: string) => Promise<unknown>

async function change(ctx: Ctx, deps: Deps, flashKey: string, act: Act): Promise<Done> {
  const {id} = await registerOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx, id)
    return registerPath(id)
  })
  return {location, flash: {key: `register.said.${flashKey}`}}
}

function submitForm(ctx: Ctx, deps: Deps, form: RegisterForm): Promise<Done> {
  const {body} = ctx.state
  if (form === 'entries')
    return change(ctx, deps, 'given', (tx, id) => enterPaper(tx, deps, id, {manner: 'next'}, readForm(newEntry, body)))
  if (form === 'reservations')
    return change(ctx, deps, 'reserved', (tx, id) => reserveNumbers(tx, id, readForm(newReservation, body)))
  if (form === 'standing')
    return change(ctx, deps, 'settled', (tx, id) => settleStanding(tx, id, readForm(standingOf, body)))
  return change(ctx, deps, 'given', (tx, id) => {
    const {number, reason, ...entry} = readForm(lateEntry, body)
    return enterPaper(tx, deps, id, {manner: 'back-filled', number, reason}, entry)
  })
}
