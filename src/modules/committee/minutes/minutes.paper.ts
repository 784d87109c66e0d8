import type {Deps} from '#core'
import {sealImprint} from '#services/documents'
import type {MinutesTable} from '../tables.ts'
import {lastConfirmation} from './minutes.store.ts'

/** Confirmed minutes bear the seal of the trail that covers their confirmation. */
export async function sealOfMinutes(deps: Deps, {id, state}: MinutesTable) {
  const confirmation = state === 'confirmed' && (await lastConfirmation(deps.db, id))
  return confirmation ? sealImprint(deps, confirmation.id) : null
}
