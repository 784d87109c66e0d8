import {canSome, type Deps, type Translate, type Tx} from '#core'
import {forbidden, idsOf, orNotFound} from '#lib'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {type Ctx, correctionReason, field, formGroup, idParam, type Routes, translatorFor} from '#web'
import {correctNumber, renameKind, typedEntry} from './correction.actions.ts'
import {readableHolders} from './holders.ts'
import {
  addKind,
  beginYear,
  enterOutsideDocument,
  mayEdit,
  releaseNumber,
  reserveNumbers,
  settleStanding,
} from './register.actions.ts'
import {numberStates, registerPage, registersPage, registerTitle} from './register.page.ts'
import {
  countsOf,
  editableProvince,
  hasNumbers,
  numbersOf,
  type RegisterRow,
  visibleRegister,
  visibleRegisters,
} from './register.store.ts'
import {firstKinds, registerPath, registersPath, registerYear} from './register.ts'

const one = `${registersPath}/:id`
const pageSize = 50
const highest = 999_999

const kindFields = {
  nameTh: field.text(120, {label: 'register.kind.nameTh'}),
  nameEn: field.text(120, {label: 'register.kind.nameEn'}),
}

const listCrumb = (t: Translate) => ({label: t('register.title'), href: registersPath})

export function registerRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: registersPath, view: 'registers/index', page: (ctx) => loadRegisters(ctx, deps)})
  const form = formGroup(router, deps, {
    messages: 'register',
    keyOf: (name) => `register.${name}`,
    load(ctx) {
      if (!canSome(ctx.state.caller.ability, 'edit', 'Register')) throw forbidden()
    },
    above: (_, t) => [listCrumb(t)],
  })
  form('begin', {
    postTo: registersPath,
    run: async (tx) => beginYear(tx, await requireEditableProvince(tx), registerYear(tx.today)),
    flash: 'register.said.begun',
    created: true,
  })
  form('kind', {
    path: `${registersPath}/new`,
    postTo: `${registersPath}/kinds`,
    fields: kindFields,
    run: async (tx, _, input) => addKind(tx, await requireEditableProvince(tx), input, registerYear(tx.today)),
    redirect: registerPath,
    flash: 'register.said.kindAdded',
    created: true,
  })
  listRoutes(router, deps, {path: one, view: 'registers/show', page: (ctx) => loadRegister(ctx, deps)})
  numberRoutes(router, deps)
}

function numberRoutes(router: Routes, deps: Deps): void {
  async function load(ctx: Ctx) {
    const row = await registerOf(ctx, deps)
    if (!mayEdit(ctx.state.caller.ability, row.unitId)) throw forbidden()
    return {...row, title: registerTitle(row, ctx.state.lang)}
  }
  const form = formGroup(router, deps, {
    messages: 'register',
    keyOf: (name) => `register.${name}`,
    load,
    above: ({id, title}, t) => [listCrumb(t), {label: title, href: registerPath(id)}],
  })
  const lead = ({lastNumber}: RegisterRow) => ({next: lastNumber + 1})
  const adding = (segment: string) => ({path: `${one}/${segment}/new`, postTo: `${one}/${segment}`, lead})
  const entry = {
    label: field.text(200, {label: 'register.label', help: 'register.labelHelp'}),
    takenOn: field.actDay({label: 'register.takenOn'}),
  }
  form('enter', {
    ...adding('entries'),
    fields: entry,
    run: (tx, {id}, input) => enterOutsideDocument(tx, deps, id, {manner: 'next'}, input),
    flash: 'register.said.given',
  })
  form('reserve', {
    ...adding('reservations'),
    fields: {
      count: field.integer(1, 50, {label: 'register.reserve.count'}),
      label: field.text(200, {label: 'register.reserve.label', help: 'register.reserve.labelHelp'}),
    },
    values: () => ({count: 1}),
    run: (tx, {id}, input) => reserveNumbers(tx, id, input),
    flash: 'register.said.reserved',
  })
  form('late', {
    ...adding('late-entries'),
    fields: {
      number: field.integer(1, highest, {label: 'register.number', help: 'register.late.numberHelp'}),
      ...entry,
      reason: field.textarea(1000, {label: 'register.late.reason'}),
    },
    run: (tx, {id}, {number, reason, ...input}) =>
      enterOutsideDocument(tx, deps, id, {manner: 'back-filled', number, reason}, input),
    flash: 'register.said.given',
  })
  form('settle', {
    path: `${one}/standing`,
    fields: {
      lastNumber: field.integer(0, highest, {
        label: 'register.settle.lastNumber',
        help: 'register.settle.lastNumberHelp',
      }),
      reason: field.textarea(2000, {label: 'paperRecord.field.reason', optional: true}),
    },
    adapt: async ({id}) => ({reason: (await hasNumbers(deps.db, id)) ? correctionReason : null}),
    version: ({version}) => version,
    lead,
    run: (tx, {id}, input, {version}) => settleStanding(tx, id, {...input, version}),
    flash: 'register.said.settled',
  })
  form('correct', {
    path: `${one}/entries/:number`,
    async load(ctx: Ctx) {
      const register = await load(ctx)
      return {...register, typed: await typedEntry(deps.db, register.id, Number(ctx.params.number))}
    },
    fields: {...entry, withdraw: field.checkbox({label: 'register.correct.withdraw'}), reason: correctionReason},
    lead: ({typed, year}) => ({number: `${typed.number}/${year}`}),
    values: ({typed: {label, takenOn}}) => ({label, takenOn}),
    version: ({typed}) => typed.version,
    run: (tx, {id, typed}, input, {version}) => correctNumber(tx, id, typed.number, {...input, version}),
  })
  form('rename', {
    path: `${one}/name`,
    fields: kindFields,
    values: (register) => register,
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => renameKind(tx, id, {...input, version}),
  })
  form('release', {
    postTo: `${one}/reservations/:number/removal`,
    run: (tx, {id}, _, {param}) => releaseNumber(tx, id, Number(param('number'))),
    flash: 'register.said.released',
  })
}

async function registerOf(ctx: Ctx, deps: Deps): Promise<RegisterRow> {
  return orNotFound(await visibleRegister(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

async function loadRegisters(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Register')) throw forbidden()
  const rows = await visibleRegisters(deps.db, ability)
  const year = registerYear(deps.clock.today())
  const counts = await countsOf(deps.db, idsOf(rows))
  const isBegun = firstKinds.every(({code}) => rows.some((row) => row.year === year && row.code === code))
  const toBegin = canSome(ability, 'edit', 'Register') && !isBegun ? year : null
  return registersPage({rows, counts, toBegin}, ability, ctx.state.lang, translatorFor(ctx))
}

async function requireEditableProvince({db, ability}: Tx): Promise<string> {
  const unitId = await editableProvince(db, ability)
  if (unitId === null) throw forbidden()
  return unitId
}

async function loadRegister(ctx: Ctx, deps: Deps) {
  const row = await registerOf(ctx, deps)
  const {caller, lang} = ctx.state
  const state = numberStates.find((each) => each === ctx.query.state) ?? null
  const number = Number(ctx.query.below)
  const below = Number.isInteger(number) && number > 0 ? number : null
  const found = await numbersOf(deps.db, row.id, {state, below, limit: pageSize + 1})
  const numbers = found.slice(0, pageSize)
  const hrefs = await readableHolders(deps, caller.ability, numbers)
  const history = await timelineFor(deps, caller, 'Register', row.id, lang)
  const shown = {row, numbers, state, below, more: found.length > pageSize, hrefs, history}
  return registerPage(shown, caller.ability, lang, translatorFor(ctx))
}
