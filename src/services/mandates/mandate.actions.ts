import {type Action, can, type Deps, type Tx} from '#core'
import {conflict, invalid, invalidField, notFound, type Problem} from '#lib'
import {accountById, invalidateAbility, listOpenUnitNames, type MandateTable} from '#services/accounts'
import {orderRegisterCode, validateEnteredDocumentNumber} from '#services/registers'
import {addDays, type Day} from '#thai'
import type {NewMandate} from './mandate.fields.ts'
import {mandates} from './mandate.store.ts'
import {buildMandateEndAlert} from './mandate-by-order.ts'

/**
 * Records a mandate. It takes effect immediately if the post holder records it, and otherwise when a second person
 * confirms it.
 * @throws Refusal invalid for an unknown, closed or the user's own account, or for agencies outside the office's
 * authority; forbidden
 */
export async function recordMandate(tx: Tx, deps: Pick<Deps, 'modules'>, input: NewMandate): Promise<string> {
  await assertValidMandate(tx, deps, input)
  const {matters, agencies, limit, ...rest} = input
  const draft = {
    ...rest,
    matters: matters.length === 0 ? null : JSON.stringify(matters),
    amountLimit: limit,
    agencies: JSON.stringify(agencies.length === 0 ? [input.unitId] : agencies),
    recordedBy: tx.actor.accountId,
  }
  const own = tx.actor.kind === 'account' && can(tx.ability, 'give', 'Mandate', draft)
  const id = await mandates.add(tx, 'record', {...draft, awaitsSecond: own ? 0 : 1}, 'recorded')
  await invalidateAbility(tx.db, input.accountId)
  return id
}

async function assertValidMandate(tx: Tx, deps: Pick<Deps, 'modules'>, input: NewMandate): Promise<void> {
  const units = new Set((await listOpenUnitNames(tx.db, tx.today)).map(({id}) => id))
  const account = await accountById(tx.db, input.accountId)
  const problems: Problem[] = []
  const wrong = (field: string, key: string) => problems.push({field, message: {key}})
  if (!units.has(input.unitId)) wrong('unitId', 'form.choiceUnknown')
  if (account?.closedAt !== null) wrong('accountId', 'form.choiceUnknown')
  const reached = await loadUnitAndSubordinateIds(tx, deps, input.unitId)
  if (input.agencies.some((id) => !units.has(id) || !reached.has(id))) wrong('agencies', 'mandate.problem.beyondOffice')
  if (input.accountId === tx.actor.accountId) wrong('accountId', 'mandate.problem.oneself')
  // Validate the order number against the province's register only if the governor issued the order. A lower office may
  // number its orders in a register of its own.
  if (input.office === 'governor') {
    const typed = {text: input.orderNumber, on: input.orderedOn, cited: true} as const
    const message = await validateEnteredDocumentNumber(
      tx.db,
      {provinceId: input.unitId, code: orderRegisterCode},
      typed,
    )
    if (message) problems.push({field: 'orderNumber', message})
  }
  if (problems.length > 0) throw invalid(problems)
}

/**
 * Returns the ids of a unit and of all units that report to it. These are the units whose approval requests go to this
 * unit's office holders.
 */
export async function loadUnitAndSubordinateIds(
  {db, today}: Tx,
  {modules}: Pick<Deps, 'modules'>,
  unitId: string,
): Promise<Set<string>> {
  const resolve = modules.map(({scopes}) => scopes?.unit).find(Boolean)
  const reached = await resolve?.(db, [{id: unitId, scopeKind: 'unit', scopeId: unitId}], today)
  return new Set(reached?.get(unitId))
}

async function lockOpenMandate(tx: Tx, id: string, version: number, action: Action<'Mandate'>): Promise<MandateTable> {
  if (!(await mandates.one(tx.db, tx.ability, id))) throw notFound()
  const row = await mandates.locked(tx, id, null)
  if (row.version !== version || row.endedOn !== null) throw conflict('mandate.problem.changed')
  tx.require(action, 'Mandate', row)
  return row
}

export async function confirmMandate(tx: Tx, id: string, {version}: {version: number}): Promise<void> {
  const row = await lockOpenMandate(tx, id, version, 'confirm')
  const {accountId, name} = tx.actor
  const confirmed = {confirmedAt: tx.now, confirmedBy: accountId, confirmedByName: name}
  await mandates.change(tx, row, confirmed, 'confirmed')
  await invalidateAbility(tx.db, row.accountId)
}

/** Revokes a mandate, immediately or with an end date. Signatures made under the mandate remain valid. */
export async function endMandate(
  tx: Tx,
  id: string,
  {version, reason, lastDay}: {version: number; reason: string | null; lastDay?: Day | null},
): Promise<void> {
  const row = await lockOpenMandate(tx, id, version, 'end')
  if (row.orderId !== null) throw conflict('mandate.problem.endedByOrder')
  if (lastDay && (lastDay < row.fromDay || lastDay > (row.toDay ?? lastDay)))
    throw invalidField('lastDay', 'mandate.problem.lastDay')
  // If the last day is today or later, only shorten the mandate's period instead of marking it as ended. Until that
  // day, the mandate can then still be revoked with immediate effect.
  const end = lastDay && lastDay >= tx.today ? {toDay: lastDay} : {endedOn: lastDay ? addDays(lastDay, 1) : tx.today}
  // Ending a mandate raises an alert, unless the user is taking back their own delegated authority.
  const alert = can(tx.ability, 'give', 'Mandate', row) ? undefined : await buildMandateEndAlert(tx, row)
  await mandates.change(tx, row, end, 'ended', {alert, ...(reason !== null && {reason})})
  await invalidateAbility(tx.db, row.accountId)
}

export const canRecordMandate = (ability: Tx['ability'], unitId: string): boolean =>
  can(ability, 'record', 'Mandate', {unitId, accountId: null})
