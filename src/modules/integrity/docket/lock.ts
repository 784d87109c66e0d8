// The two entry points for accessing a docket: loading it for a page, and locking it for a change.

import {type Deps, differs, type Tx} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import type {Ctx} from '#web'
import {type Action, type Allowed, knownDocket} from './access.store.ts'
import {dockets, dossierOf} from './docket.store.ts'
import type {Dossier} from './dossier.ts'
import {standingOf} from './standing.ts'

export type Opened = Dossier & {allowed: Allowed}

async function open({db, ability}: {db: Deps['db'] | Tx['db']; ability: Tx['ability']}, id: string, action: Action) {
  const known = orNotFound(await knownDocket(db, ability, id))
  if (action !== 'read' && !known.allowed[action]) throw forbidden()
  return known
}

/**
 * Loads the docket whose ID is in the URL, and checks the user's permission for `action`.
 * @throws Refusal not-found; forbidden
 */
export async function openDocket(ctx: Ctx, {db}: Deps, action: Action = 'read'): Promise<Opened> {
  const {docket, allowed} = await open({db, ability: ctx.state.caller.ability}, String(ctx.params.id), action)
  return {...(await dossierOf(db, docket)), allowed}
}

/**
 * Locks a docket to serialise changes, and checks the user's permission for `action`.
 * @throws Refusal not-found; forbidden
 */
export async function lockDocketFor(tx: Tx, id: string, action: Action): Promise<Opened> {
  const dossier = await lockDocket(tx, id)
  return {...dossier, allowed: (await open(tx, id, action)).allowed}
}

/**
 * Locks a docket without checking permissions, for automatic changes or a caller that is already authorised.
 * @throws Refusal not-found
 */
export async function lockDocket(tx: Tx, id: string): Promise<Dossier> {
  const docket = await dockets.locked(tx, id, null)
  if (docket.destroyedOn !== null) throw notFound()
  return dossierOf(tx.db, docket)
}

/**
 * Recalculates a docket's state from its steps and accused.
 * @returns the updated dossier
 */
export async function restand(tx: Tx, id: string): Promise<Dossier> {
  const dossier = await lockDocket(tx, id)
  const standing = standingOf(dossier)
  if (!differs(dossier.docket, standing)) return dossier
  await dockets.change(tx, dossier.docket, standing, 'moved')
  return {...dossier, docket: {...dossier.docket, ...standing, version: dossier.docket.version + 1}}
}
