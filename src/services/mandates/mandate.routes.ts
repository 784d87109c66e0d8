import {can, canSome, type Deps} from '#core'
import {forbidden, orNotFound} from '#lib'
import {buildStalledRequestsCallout, checkSignaturesAfterEndDate} from '#services/accounts'
import {listFileViews, storeFile} from '#services/files'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {buildEnteredNumberWarnings, orderRegisterCode} from '#services/registers'
import {loadOfficeNames} from '#services/signatures'
import {type Ctx, field, formGroup, idParam, type Routes, show, translatorFor} from '#web'
import {buildFieldError} from '#web/fields'
import {loadDelegableMatters} from './delegable.ts'
import {canRecordMandate, confirmMandate, endMandate, recordMandate} from './mandate.actions.ts'
import {mandateFields, mandateScanField, mandateScanKinds} from './mandate.fields.ts'
import {mandateConsistency} from './mandate.invariants.ts'
import {mandateList} from './mandate.list.ts'
import {type MandatePageContext, mandatePage} from './mandate.page.ts'
import {
  findAccountByText,
  listLikelyMandateHolders,
  listMandateUnitOptions,
  type MandateRow,
  visibleMandate,
} from './mandate.store.ts'
import {mandatePath, mandatesPath} from './mandate.ts'
import {listStalledMandates} from './stalled-mandates.ts'

export function mandateRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, mandateList)
  formGroup(router, deps, {
    messages: 'mandate',
    above: (_, t) => [{label: t('mandate.title'), href: mandatesPath}],
  })('new', {
    path: `${mandatesPath}/new`,
    postTo: mandatesPath,
    async load({state: {caller}}) {
      if (!canSome(caller.ability, 'record', 'Mandate')) throw forbidden()
      const units = (await listMandateUnitOptions(deps.db, deps.clock.today())).filter(({id}) =>
        canRecordMandate(caller.ability, id),
      )
      return {units, kinds: await loadDelegableMatters(deps.modules)}
    },
    fields: {...mandateFields([]), scan: mandateScanField},
    adapt: ({kinds}) => mandateFields([...kinds.keys()]),
    async widgets({units, kinds}, t, ctx) {
      const options = units.map(({id, label}) => ({value: id, label}))
      const isOther = ({id}: {id: string}) => id !== ctx.state.caller.actor.accountId
      const accounts = (await listLikelyMandateHolders(deps.db)).filter(isOther)
      return {
        unitId: {options},
        accountId: {suggestions: accounts.map(withAccountName)},
        matters: {options: [...kinds].map(([value, {label}]) => ({value, label: t(label)}))},
        agencies: {options},
      }
    },
    values: ({units}) => ({unitId: units.find(({province}) => province)?.id}),
    page: (_, t) => ({title: t('mandate.new'), lead: t('mandate.newLead'), verb: t('mandate.record')}),
    check: async (input) => [
      ...(await validateMandateAccount(deps, input.accountId)),
      ...mandateConsistency.listProblems(deps.clock.today(), input),
    ],
    questions: (_, {office, unitId, orderNumber: text, orderedOn: on}) =>
      office === 'governor'
        ? buildEnteredNumberWarnings(deps.db, {provinceId: unitId, code: orderRegisterCode}, {text, on, cited: true})
        : [],
    async run(tx, _, {scan, ...input}) {
      const {meant} = await findAccountByText(tx.db, input.accountId)
      const id = await recordMandate(tx, deps, {...input, accountId: meant?.id ?? ''})
      const owner = {subject: 'Mandate', subjectId: id, unitId: input.unitId} as const
      if (scan)
        await storeFile(tx, {name: scan.name, content: scan.content, ...owner, kinds: mandateScanKinds, field: 'scan'})
      return id
    },
    redirect: mandatePath,
    flash: 'mandate.said.recorded',
    created: true,
  })
  router.get(mandatePath(':id'), (ctx) => showMandate(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'mandate',
    flashOf: (name) => `mandate.said.${name}`,
    load: (ctx) => loadMandate(ctx, deps),
    back: ({id}) => mandatePath(id),
  })
  form('confirmed', {
    postTo: `${mandatePath(':id')}/confirmation`,
    run: (tx, {id}, _, {version}) => confirmMandate(tx, id, {version}),
  })
  form('ended', {
    path: `${mandatePath(':id')}/end`,
    requireOpen(row, ctx) {
      if (!can(ctx.state.caller.ability, 'end', 'Mandate', row)) throw forbidden()
    },
    fields: {lastDay: field.plannedDay({optional: true}), reason: field.textarea(2000, {optional: true})},
    questions: (row, {lastDay}) => checkSignaturesAfterEndDate(deps.db, {...row, mandateId: row.id}, lastDay),
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => endMandate(tx, id, {...input, version}),
  })
}

const withAccountName = ({name, accountName}: {name: string; accountName: string}) => `${name} (${accountName})`

async function validateMandateAccount({db}: Deps, name: string | undefined) {
  if (!name) return []
  const {meant, found} = await findAccountByText(db, name)
  if (meant) return []
  if (found.length === 0) return [buildFieldError('accountId', 'mandate.problem.noAccount', {name})]
  return [buildFieldError('accountId', 'mandate.problem.whichAccount', {names: found.map(withAccountName).join(', ')})]
}

async function loadPageContext(ctx: Ctx, deps: Deps): Promise<MandatePageContext> {
  const {caller, lang} = ctx.state
  const today = deps.clock.today()
  // Passing the earliest possible date also returns units that have since closed. An older order may still name them.
  const units = new Map((await listMandateUnitOptions(deps.db, '0001-01-01')).map(({id, label}) => [id, label]))
  return {caller, lang, today, units, kinds: await loadDelegableMatters(deps.modules), t: translatorFor(ctx)}
}

async function loadMandate(ctx: Ctx, deps: Deps): Promise<MandateRow> {
  return orNotFound(await visibleMandate(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

async function showMandate(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await loadMandate(ctx, deps)
  const files = await listFileViews(deps, 'Mandate', row.id, translatorFor(ctx))
  const history = await loadTimeline(deps, caller, 'Mandate', row.id, lang)
  const names = await loadOfficeNames(deps, deps.db, row.unitId)
  const page = mandatePage(
    {row, names, files, history, orderHref: await findOrderPath(deps, caller, row)},
    await loadPageContext(ctx, deps),
  )
  const stalled = (await listStalledMandates(deps, row.accountId)).filter(({href}) => href === mandatePath(row.id))
  show(ctx, deps, 'approvals/mandate/show', {
    ...page,
    stalled: buildStalledRequestsCallout(stalled, translatorFor(ctx)),
  })
}

/**
 * Returns the path of the personnel order that granted a mandate. Returns null if there is no such order or the user
 * may not read it.
 */
async function findOrderPath({db, modules}: Deps, {ability}: Ctx['state']['caller'], {orderId}: MandateRow) {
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
