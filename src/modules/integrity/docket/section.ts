import type {Caller, Deps, Translate} from '#core'
import type {Lang} from '#thai'
import type {Panel} from '#web'
import type {AuthorisedDossier} from './lock.ts'

export type DocketPageContext = {deps: Deps; caller: Caller; opened: AuthorisedDossier; lang: Lang; t: Translate}

/** Builds one feature's panel on a docket's page, or returns null if there is nothing to show. */
export type DocketSection = (reading: DocketPageContext) => Promise<Panel | null>
