// Checks the records of all modules against the rules of law, and stores and shows the results.

import type {Module} from '#core'
import {lazy} from '#lib'
import {exportJob} from '#services/exports'
import {planJob} from '#services/jobs'
import type {Day} from '#thai'
import {abilities, exportResultsJob} from './abilities.ts'
import {paths} from './addresses.ts'
import {followMergers, followUpHooks, followUpRecords} from './follow-up/index.ts'
import {checkJob, checkWhatChanges, secretCheckJob} from './listener.ts'
import {records} from './records.ts'
import {mayKnowResults} from './rule-subject.ts'
import {worksHere} from './works-here.ts'

export {
  breachesForFinding,
  findingFromResultsPath,
  forgetFollowUps,
  linkFinding,
  mostInFinding,
} from './follow-up/index.ts'
export type {Deadlines} from './number-in-force.ts'
export {provinceUnit} from './office-parameter.store.ts'

/** @throws CatalogueError when a file of rules that came with the program is wrong */
export const loadRules = async (deps: {modules: readonly Module[]}) =>
  (await import('./catalogue.ts')).catalogueOf(deps)
export const checkAll = lazy(async () => (await import('./check.ts')).checkAll)
export const checkSecrets = lazy(async () => (await import('./check.ts')).checkSecrets)
export const deadlines: typeof import('./number-in-force.ts').deadlines = async (...args) =>
  (await import('./number-in-force.ts')).deadlines(...args)
export const forgetResults = lazy(async () => (await import('./forget.store.ts')).forgetResults)
export const lawNumbers = lazy(async () => (await import('./number-in-force.ts')).lawNumbers)
export const numberSources = lazy(async () => (await import('./number-in-force.ts')).numberSources)

/** For a last day that is counted from a recorded day and without holidays. @throws Error when its rule gave none */
export function certain(dueOn: Day | null): Day {
  if (dueOn === null) throw new Error('the rule gives no last day')
  return dueOn
}

export const compliance: Module = {
  name: 'compliance',
  api: {
    area: 'compliance',
    closed: /^\/compliance\/results\/[^/]+\/exception/,
    lists: async () => (await import('./described.ts')).lists,
  },
  pages: {under: ['compliance'], read: async () => (await import('./routes.ts')).routes},
  abilities,
  // an official without a role finds his own results in his file
  nav: [
    {
      label: 'compliance.title',
      href: paths.overview,
      group: 'governance',
      order: 1,
      shows: (ability, actor, {modules}) => worksHere(actor) && mayKnowResults(modules, ability),
    },
  ],
  calendar: {entries: lazy(async () => (await import('./calendar.ts')).lawEntries)},
  tiles: lazy(async () => (await import('./tiles.ts')).tiles),
  overview: lazy(async () => (await import('./cards.ts')).overview),
  jobs: {
    [checkJob]: lazy(async () => (await import('./jobs.ts')).checkChanged),
    [secretCheckJob]: lazy(async () => (await import('./jobs.ts')).checkSecret),
    'compliance.check-all': lazy(async () => (await import('./jobs.ts')).checkEverything),
    [exportResultsJob]: exportJob(lazy(async () => (await import('./result-sheet.ts')).resultsSheet)),
  },
  listeners: ({modules}) => [checkWhatChanges(modules), followMergers],
  records: {...records, ...followUpRecords},
  ...followUpHooks,
  search: {sources: async (modules) => (await import('./search.ts')).sources(modules)},
  lawNumbers,
  panels: lazy(async () => (await import('./panel.ts')).resultsPanel),
  async start(deps) {
    // a new release may contain changed rules
    await planJob(deps.db, {kind: checkJob, slot: checkJob})
  },
}
