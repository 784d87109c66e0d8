import type {Caller, Deps, Translate} from '#core'
import type {Lang} from '#thai'
import type {Panel} from '#web'
import type {MatterTable} from './tables.ts'

export type Reading = {
  deps: Deps
  caller: Caller
  matter: MatterTable
  may: {keep: boolean; settle: boolean}
  lang: Lang
  t: Translate
}

/** What the reader can do with the matter now. `next`: the matter waits for it. */
export type ActionLink = {name: string; label: string; href: string; next: boolean}

/** What another noun adds to the page of a matter: above what is next, below it, beside it, and ways on. */
export type Section = (reading: Reading) => Promise<{top?: Panel; main?: Panel; aside?: Panel; ways?: ActionLink[]}>
