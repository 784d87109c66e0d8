import {type Ability, canSome, type Translate} from '#core'
import {countsOwn, mayCount, statisticsPath} from '../statistics/statistics.ts'
import {maySome} from './access.store.ts'
import {casesPath, complaintsPath, docketSubject} from './docket.ts'

export const mayEnter = (ability: Ability): boolean => canSome(ability, 'enter', docketSubject)

/**
 * Whether the user may open the docket lists. This depends only on roles and assignments, never on whether any dockets
 * exist.
 */
export const hasLists = (ability: Ability): boolean => mayEnter(ability) || maySome(ability)

const tabs = [
  {label: 'docket.complaints', href: complaintsPath, shows: hasLists},
  {label: 'docket.cases', href: casesPath, shows: hasLists},
  {label: 'dockets.clocks', href: '/integrity/clocks', shows: hasLists},
  {
    label: 'dockets.statistics',
    href: statisticsPath,
    shows: (ability: Ability) => countsOwn(ability) || mayCount(ability),
  },
]

/** Builds the tabs for the docket lists, deadlines and statistics. `current` is the path of the active tab. */
export const docketTabs = (ability: Ability, current: string, t: Translate) => ({
  tabsLabel: t('docket.matter'),
  tabs: tabs
    .filter(({shows}) => shows(ability))
    .map(({label, href}) => ({label: t(label), href, current: href === current})),
})
