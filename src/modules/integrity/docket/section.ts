import type {Caller, Deps, Translate} from '#core'
import type {Lang} from '#thai'
import type {Panel} from '#web'
import type {Opened} from './lock.ts'

export type Reading = {deps: Deps; caller: Caller; opened: Opened; lang: Lang; t: Translate}

/** Builds one feature's panel on a docket's page, or returns null if there is nothing to show. */
export type Section = (reading: Reading) => Promise<Panel | null>
