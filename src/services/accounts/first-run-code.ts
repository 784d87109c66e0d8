import type {Deps} from '#core'
import {anyAccount} from './account.store.ts'
import {setupCode} from './setup.ts'

/** The one-time code for the console while there is no account; null afterwards. */
export const firstRunCode = async (deps: Pick<Deps, 'db' | 'keys'>): Promise<string | null> =>
  (await anyAccount(deps.db)) ? null : setupCode(deps.keys)
