// The form in which the administrator enters all details of a new office. It can be reopened to change them.
import {can, type Deps} from '#core'
import {forbidden} from '#lib'
import {hasUnits} from '#modules/personnel'
import {canCreateFirstHrHead, showAccountSlips} from '#services/accounts'
import {
  isSettingStored,
  listDisabledModules,
  officeSetupPath,
  optionalModules,
  readSettings,
  settingKeys,
} from '#services/settings'
import {formGroup, type PageRouteRegistrar, redirectAfterChange} from '#web'
import {loadOfficeSetupState, saveOfficeSetup} from './office-start.actions.ts'
import {
  buildLastIssuedNumberFields,
  lastNumberFieldName,
  officeSetupFields,
  validateOfficeSetup,
} from './office-start.fields.ts'
import {standardUnitsRoutes} from './standard-units.routes.ts'

export const officeSetupRoutes: PageRouteRegistrar = (router, deps) => {
  standardUnitsRoutes(router, deps)
  formGroup(router, deps, {messages: 'start'})('start', {
    path: officeSetupPath,
    load(ctx) {
      if (!can(ctx.state.caller.ability, 'change', 'Setting', {})) throw forbidden()
      return loadOfficeSetupState(deps.db, deps.clock.today())
    },
    fields: officeSetupFields,
    adapt: async ({provinceId, registers}, ctx) => ({
      ...((await hasUnits(deps.db)) && {standardUnits: null}),
      ...(!(await canCreateFirstHrHead(deps.db)) && {hrName: null, hrAccountName: null}),
      ...(provinceId !== null && {province: null}),
      lastNumbers: buildLastIssuedNumberFields(registers, ctx.state.lang),
    }),
    values: async ({registers}) => ({
      ...(await storedValues(deps)),
      ...Object.fromEntries(registers.map(({code, lastNumber}) => [lastNumberFieldName(code), lastNumber || null])),
    }),
    suggest: ({provinceId}) => ({standardUnits: provinceId === null}),
    version: ({version}) => version,
    page: (_, t) => ({above: [{label: t('setting.title'), href: '/settings'}], back: '/'}),
    check: (input) => validateOfficeSetup(input, deps.clock.today()),
    run: (tx, _, input, {version}) => saveOfficeSetup(tx, input, version),
    redirect: () => '/',
    respond: (slips, _, ctx) =>
      slips.length > 0
        ? showAccountSlips(ctx, deps, slips, '/')
        : redirectAfterChange(ctx, '/', {key: 'start.form.start.said'}),
  })
}

async function storedValues({db, clock}: Deps) {
  const today = clock.today()
  const setting = await readSettings(db, settingKeys, today)
  const off = await listDisabledModules(db, today)
  const isNew = !(await isSettingStored(db, 'office.name'))
  return {
    office: isNew ? null : setting('office.name'),
    address: setting('office.address'),
    phone: setting('office.phone'),
    letterPrefix: setting('centre.letterPrefix'),
    places: setting('centre.places').join('\n'),
    // Prefill 'records begin' with today only for a new office. If an existing office saved that date by accident, all
    // earlier periods would be reported as having no records.
    recordsBegin: setting('records.office') || (isNew ? today : null),
    modules: optionalModules.filter((name) => !off.includes(name)),
  }
}
