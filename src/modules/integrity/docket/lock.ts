// A docket for a page and for a change: the only two ways to one.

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

/** The docket of the address. @throws Refusal not-found; forbidden */
export async function openDocket(ctx: Ctx, {db}: Deps, action: Action = 'read'): Promise<Opened> {
  const {docket, allowed} = await open({db, ability: ctx.state.caller.ability}, String(ctx.params.id), action)
  return {...(await dossierOf(db, docket)), allowed}
}

/** Locks a docket, so that its changes take turns. @throws Refusal not-found; forbidden */
export async function lockDocketFor(tx: Tx, id: string, action: Action): Promise<Opened> {
  const dossier = await lockDocket(tx, id)
  return {...dossier, allowed: (await open(tx, id, action)).allowed}
}

/** The same for what the program does by itself, or for somebody who was let in otherwise. @throws Refusal not-found */
export async function lockDocket(tx: Tx, id: string): Promise<Dossier> {
  const docket = await dockets.locked(tx, id, null)
  if (docket.destroyedOn !== null) throw notFound()
  return dossierOf(tx.db, docket)
}

/** Brings a docket to where its steps and accused now put it. @returns it as it is afterwards */
export async function restand(tx: Tx, id: string): Promise<Dossier> {
  const dossier = await lockDocket(tx, id)
  const standing = standingOf(dossier)
  if (!differs(dossier.docket, standing)) return dossier
  await dockets.change(tx, dossier.docket, standing, 'moved')
  return {...dossier, docket: {...dossier.docket, ...standing, version: dossier.docket.version + 1}}
}
