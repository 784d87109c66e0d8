// The two entry points for accessing a docket: loading it for a page, and locking it for a change.

import {type Deps, hasChangedFields, type Tx} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import type {Ctx} from '#web'
import {type DocketAction, type DocketPermissions, findReadableDocket} from './access.store.ts'
import {dockets, loadDossier} from './docket.store.ts'
import type {Dossier} from './dossier.ts'
import {deriveDocketColumns} from './state.ts'

export type AuthorisedDossier = Dossier & {allowed: DocketPermissions}

async function requireAccess(
  {db, ability}: {db: Deps['db'] | Tx['db']; ability: Tx['ability']},
  id: string,
  action: DocketAction,
) {
  const known = orNotFound(await findReadableDocket(db, ability, id))
  if (action !== 'read' && !known.allowed[action]) throw forbidden()
  return known
}

/**
 * Loads the docket whose ID is in the URL, and checks the user's permission for `action`.
 * @throws Refusal not-found; forbidden
 */
export async function requireDocket(ctx: Ctx, {db}: Deps, action: DocketAction = 'read'): Promise<AuthorisedDossier> {
  const {docket, allowed} = await requireAccess({db, ability: ctx.state.caller.ability}, String(ctx.params.id), action)
  return {...(await loadDossier(db, docket)), allowed}
}

/**
 * Locks a docket to serialise changes, and checks the user's permission for `action`.
 * @throws Refusal not-found; forbidden
 */
export async function lockDocketForAction(tx: Tx, id: string, action: DocketAction): Promise<AuthorisedDossier> {
  const dossier = await lockDocket(tx, id)
  return {...dossier, allowed: (await requireAccess(tx, id, action)).allowed}
}

/**
 * Locks a docket without checking permissions, for automatic changes or a caller that is already authorised.
 * @throws Refusal not-found
 */
export async function lockDocket(tx: Tx, id: string): Promise<Dossier> {
  const docket = await dockets.locked(tx, id, null)
  if (docket.destroyedOn !== null) throw notFound()
  return loadDossier(tx.db, docket)
}

/**
 * Recalculates a docket's state from its steps and accused.
 * @returns the updated dossier
 */
export async function refreshDocketState(tx: Tx, id: string): Promise<Dossier> {
  const dossier = await lockDocket(tx, id)
  const derived = deriveDocketColumns(dossier)
  if (!hasChangedFields(dossier.docket, derived)) return dossier
  await dockets.change(tx, dossier.docket, derived, 'moved')
  return {...dossier, docket: {...dossier.docket, ...derived, version: dossier.docket.version + 1}}
}
