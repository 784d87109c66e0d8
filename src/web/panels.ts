// Panels: sections that modules add to the page of another module's record.
import {type Caller, type Deps, listEnabledModules} from '#core'
import type {Lang} from '#thai'

/**
 * A section that one module adds to the record page of a module it depends on. `view` is the partial that renders
 * `model`; API clients identify panels by it, so a released partial must keep its name. `tab` must be one of the page's
 * tabs, and every tabbed page also has a place for panels without a `tab`.
 */
export type Panel = {view: string; model: object; tab?: string}

/** Loads the panels that the caller may see for one record. `subject` is the record's permission subject. */
export type PanelLoader = (
  deps: Deps,
  caller: Caller,
  of: {subject: string; id: string; paperAct?: string | undefined},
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
