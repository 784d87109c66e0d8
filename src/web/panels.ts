// What the modules add to the page of one record.
import {type Caller, type Deps, modulesFor} from '#core'
import type {Lang} from '#thai'

/**
 * What a higher module adds to the page of a lower one's record: `view` is the partial that shows `model`. Programs tell
 * panels apart by `view`, so a partial that was released keeps its name. `tab` is for a page with tabs, and must be one
 * that this page has; every such page has a place for panels without it.
 */
export type Panel = {view: string; model: object; tab?: string}

/**
 * Panels for one record (`subject` is its name in abilities), for this caller; none where he may see nothing of them.
 */
export type PanelsFor = (
  deps: Deps,
  caller: Caller,
  of: {subject: string; id: string; paperAct?: string | undefined},
  lang: Lang,
) => Promise<Panel[]>

/** The panels of all modules, in their order. */
export const panelsOf: PanelsFor = async (deps, caller, ...args) => {
  const panels = modulesFor(deps, caller).map((module) => module.panels?.(deps, caller, ...args) ?? [])
  return (await Promise.all(panels)).flat()
}

declare module '#core' {
  interface Module {
    panels?: PanelsFor
  }
}
