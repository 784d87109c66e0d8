import type {Module} from '#core'
import {later} from '#lib'
import {exportJob} from '#services/exports'
import {planJob} from '#services/jobs'
import {abilities, exportResultsJob} from './abilities.ts'
import {paths} from './addresses.ts'
import {mayKnowResults} from './judged.ts'
import {checkJob, checkWhatChanges, secretCheckJob} from './listener.ts'
import {records} from './records.ts'
import {worksHere} from './works-here.ts'

export type {CheckOptions, CheckReport} from './check-steps.ts'
export {provinceUnit} from './office-parameter.store.ts'

/** @throws CatalogueError when a file of rules that came with the program is wrong */
export const loadRules = async (deps: {modules: readonly Module[]}) =>
  (await import('./catalogue.ts')).catalogueOf(deps)
export const checkAll = later(async () => (await import('./check.ts')).checkAll)
export const checkSecrets = later(async () => (await import('./check.ts')).checkSecrets)
export const forgetResults = later(async () => (await import('./forget.store.ts')).forgetResults)
export const numberInForce = later(async () => (await import('./number-in-force.ts')).numberInForce)
export const namedNumbers: typeof import('./number-in-force.ts').namedNumbers = async (...args) =>
  (await import('./number-in-force.ts')).namedNumbers(...args)
export const numbersInForce = later(async () => (await import('./number-in-force.ts')).numbersInForce)
export const numberSources = later(async () => (await import('./number-in-force.ts')).numberSources)

export const compliance: Module = {
  name: 'compliance',
  api: {area: 'compliance', lists: async () => (await import('./described.ts')).lists},
  pages: {under: ['compliance'], read: async () => (await import('./routes.ts')).routes},
  abilities,
  // an official without a role finds his own results in his file
  nav: [
    {
      label: 'compliance.title',
      href: paths.overview,
      icon: 'scale',
      shows: (ability, actor, modules) => worksHere(actor) && mayKnowResults(modules, ability),
    },
  ],
  calendar: {entries: later(async () => (await import('./calendar.ts')).lawEntries)},
  tiles: later(async () => (await import('./tiles.ts')).tiles),
  jobs: {
    [checkJob]: later(async () => (await import('./jobs.ts')).checkChanged),
    [secretCheckJob]: later(async () => (await import('./jobs.ts')).checkSecret),
    'compliance.check-all': later(async () => (await import('./jobs.ts')).checkEverything),
    [exportResultsJob]: exportJob(later(async () => (await import('./result-sheet.ts')).resultsSheet)),
  },
  listeners: ({modules}) => [checkWhatChanges(modules)],
  records,
  search: {sources: async (modules) => (await import('./search.ts')).sources(modules)},
  lawNumbers: later(async () => (await import('./number-in-force.ts')).lawNumbers),
  panels: later(async () => (await import('./panel.ts')).resultsPanel),
  async start(deps) {
    // a new release may contain changed rules
    await planJob(deps.db, {kind: checkJob, slot: checkJob})
  },
}
