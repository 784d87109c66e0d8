import type {Lang, Translate} from '../../platform/messages/index.ts'
import type {Panel, Parts} from '../../platform/slice.ts'
import type {Caller} from '../../platform/work.ts'
import type {Opened} from './held.ts'

export type Reading = {parts: Parts; caller: Caller; opened: Opened; lang: Lang; t: Translate}

/** What another noun adds to the page of a docket; null where it has nothing to say. */
export type Section = (reading: Reading) => Promise<Panel | null>
