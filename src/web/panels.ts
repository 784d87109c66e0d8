// Panels: sections that modules add to the page of another module's record.
import {type Caller, type Deps, listEnabledModules} from '#core'
import type {Lang} from '#thai'

/**
 * A section that one module adds to another module's record page. `view` names the partial template that renders
 * `model`. `tab` names the page's tab in which the panel appears; without it, the panel goes in the page's default
 * place. `isBookkeeping` marks a panel that a page may leave out for readers who do not keep the record.
 */
export type Panel = {view: string; model: object; tab?: string; isBookkeeping?: true}

/** Loads the panels that the caller may see for one record. `subject` is the record's permission subject. */
export type PanelLoader = (
  deps: Deps,
  caller: Caller,
  of: {subject: string; id: string; paperAct?: string | undefined; fiscalYear?: number},
  lang: Lang,
) => Promise<Panel[]>

/** Loads a record's panels from all enabled modules, in module order. */
export const loadRecordPanels: PanelLoader = async (deps, caller, ...args) => {
  const panels = listEnabledModules(deps, caller).map((module) => module.panels?.(deps, caller, ...args) ?? [])
  return (await Promise.all(panels)).flat()
}

declare module '#core' {
  interface Module {
    panels?: PanelLoader
  }
}
