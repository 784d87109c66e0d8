import type {Caller, Deps, Translate} from '#core'
import type {Lang} from '#thai'
import type {Panel} from '#web'
import type {MatterTable} from './tables.ts'

export type MatterPageContext = {
  deps: Deps
  caller: Caller
  matter: MatterTable
  may: {keep: boolean; settle: boolean}
  lang: Lang
  t: Translate
}

/** A link to an action that the user can take on the matter. `next` marks the expected next step. */
export type ActionLink = {name: string; label: string; href: string; next: boolean}

/**
 * Builds one feature's contribution to a matter's page: panels above the next step (`top`), below it (`main`) and in
 * the sidebar (`aside`), and action links (`ways`).
 */
export type MatterSection = (
  reading: MatterPageContext,
) => Promise<{top?: Panel; main?: Panel; aside?: Panel; ways?: ActionLink[]}>
