import {canSome, type Deps, type Translate, type Tx} from '#core'
import {forbidden, orNotFound} from '#lib'
import {serveList} from '#services/lists'
import {type Ctx, correctionReason, field, formGroup, idParam, type Routes} from '#web'
import {correctRegisterEntry, renameRegisterKind, requireManualRegisterEntry} from './correction.actions.ts'
import {registerNumberList} from './number.list.ts'
import {
  addRegisterKind,
  canEditRegister,
  createYearRegisters,
  issueNumberForExternalDocument,
  releaseNumber,
  reserveNumbers,
  setLastNumberIssuedBeforeMukda,
} from './register.actions.ts'
import {registerList} from './register.list.ts'
import {findEditableRegisterProvince, hasRegisterEntries, type RegisterRow, visibleRegister} from './register.store.ts'
import {registerPath, registersPath, registerTitle, registerYear} from './register.ts'

const registerRoutePath = `${registersPath}/:id`
const maxNumber = 999_999

const kindFields = {
  nameTh: field.text(120, {label: 'register.kind.nameTh'}),
  nameEn: field.text(120, {label: 'register.kind.nameEn'}),
}

const listCrumb = (t: Translate) => ({label: t('register.title'), href: registersPath})

export function registerRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, registerList)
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
    run: async (tx) => createYearRegisters(tx, await requireEditableProvince(tx), registerYear(tx.today)),
    flash: 'register.said.begun',
    created: true,
  })
  form('kind', {
    path: `${registersPath}/new`,
    postTo: `${registersPath}/kinds`,
    fields: kindFields,
    run: async (tx, _, input) => addRegisterKind(tx, await requireEditableProvince(tx), input, registerYear(tx.today)),
    redirect: registerPath,
    flash: 'register.said.kindAdded',
    created: true,
  })
  serveList(router, deps, registerNumberList)
  numberRoutes(router, deps)
}

function numberRoutes(router: Routes, deps: Deps): void {
  async function load(ctx: Ctx) {
    const row = await requireVisibleRegister(ctx, deps)
    if (!canEditRegister(ctx.state.caller.ability, row.unitId)) throw forbidden()
    return {...row, title: registerTitle(row, ctx.state.lang)}
  }
  const form = formGroup(router, deps, {
    messages: 'register',
    keyOf: (name) => `register.${name}`,
    load,
    above: ({id, title}, t) => [listCrumb(t), {label: title, href: registerPath(id)}],
  })
  const lead = ({lastNumber}: RegisterRow) => ({next: lastNumber + 1})
  const adding = (segment: string) => ({
    path: `${registerRoutePath}/${segment}/new`,
    postTo: `${registerRoutePath}/${segment}`,
    lead,
  })
  const entry = {
    label: field.text(200, {label: 'register.label', help: 'register.labelHelp'}),
    takenOn: field.actDay({label: 'register.takenOn'}),
  }
  form('enter', {
    ...adding('entries'),
    fields: entry,
    run: (tx, {id}, input) => issueNumberForExternalDocument(tx, deps, id, {manner: 'next'}, input),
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
      number: field.integer(1, maxNumber, {label: 'register.number', help: 'register.late.numberHelp'}),
      ...entry,
      reason: field.textarea(1000, {label: 'register.late.reason'}),
    },
    run: (tx, {id}, {number, reason, ...input}) =>
      issueNumberForExternalDocument(tx, deps, id, {manner: 'back-filled', number, reason}, input),
    flash: 'register.said.given',
  })
  form('settle', {
    path: `${registerRoutePath}/standing`,
    fields: {
      lastNumber: field.integer(0, maxNumber, {
        label: 'register.settle.lastNumber',
        help: 'register.settle.lastNumberHelp',
      }),
      reason: field.textarea(2000, {label: 'paperRecord.field.reason', optional: true}),
    },
    adapt: async ({id}) => ({reason: (await hasRegisterEntries(deps.db, id)) ? correctionReason : null}),
    version: ({version}) => version,
    lead,
    run: (tx, {id}, input, {version}) => setLastNumberIssuedBeforeMukda(tx, id, {...input, version}),
    flash: 'register.said.settled',
  })
  form('correct', {
    path: `${registerRoutePath}/entries/:number`,
    async load(ctx: Ctx) {
      const register = await load(ctx)
      return {...register, typed: await requireManualRegisterEntry(deps.db, register.id, Number(ctx.params.number))}
    },
    fields: {...entry, withdraw: field.checkbox({label: 'register.correct.withdraw'}), reason: correctionReason},
    lead: ({typed, year}) => ({number: `${typed.number}/${year}`}),
    values: ({typed: {label, takenOn}}) => ({label, takenOn}),
    version: ({typed}) => typed.version,
    run: (tx, {id, typed}, input, {version}) => correctRegisterEntry(tx, id, typed.number, {...input, version}),
  })
  form('rename', {
    path: `${registerRoutePath}/name`,
    fields: kindFields,
    values: (register) => register,
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => renameRegisterKind(tx, id, {...input, version}),
  })
  form('release', {
    postTo: `${registerRoutePath}/reservations/:number/removal`,
    run: (tx, {id}, _, {param}) => releaseNumber(tx, id, Number(param('number'))),
    flash: 'register.said.released',
  })
}

async function requireVisibleRegister(ctx: Ctx, deps: Deps): Promise<RegisterRow> {
  return orNotFound(await visibleRegister(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

async function requireEditableProvince({db, ability}: Tx): Promise<string> {
  const unitId = await findEditableRegisterProvince(db, ability)
  if (unitId === null) throw forbidden()
  return unitId
}
