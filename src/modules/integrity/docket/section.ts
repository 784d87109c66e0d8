import type {Caller, Deps, Translate} from '#core'
import type {Lang} from '#thai'
import type {Panel} from '#web'
import type {Opened} from './lock.ts'

export type Reading = {deps: Deps; caller: Caller; opened: Opened; lang: Lang; t: Translate}

/** What another noun adds to the page of a docket; null where it has nothing to say. */
export type Section = (reading: Reading) => Promise<Panel | null>
