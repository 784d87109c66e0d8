import type {Caller, Deps} from '#core'
import type {Tile} from '#services/tasks'
import {maySome} from '../access.store.ts'
import {docketPath} from '../docket.ts'
import {accountsToAdmit} from './people.store.ts'

/** Leads to a docket of the first account that waits. */
export async function admissionTiles({db}: Deps, {ability}: Caller): Promise<Tile[]> {
  const waiting = maySome(ability, 'assign') ? await accountsToAdmit(db, ability) : []
  const href = `${docketPath(waiting[0]?.docketId ?? '')}#duties`
  return waiting.length === 0
    ? []
    : [{label: {key: 'dockets.admission.tile'}, count: waiting.length, href, tone: 'due'}]
}
