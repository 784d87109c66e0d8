import type {Parts} from '#core'
import {anyAccount} from './account.store.ts'
import {setupCode} from './setup.ts'

/** The one-time code for the console while there is no account; null afterwards. */
export const firstRunCode = async (parts: Pick<Parts, 'db' | 'keys'>): Promise<string | null> =>
  (await anyAccount(parts.db)) ? null : setupCode(parts.keys)
